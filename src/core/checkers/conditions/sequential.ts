import { whoIs } from '../../base/text/process-names.ts';
import type { History } from '../../workloads/history.ts';
import { checkLinearizability, passesControl } from '../linearizability/check.ts';
import { confirmedSearch } from '../linearizability/user-models/confirmed-search.ts';
import { say } from './by-key.ts';
import { type Condition, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, ofKey, operationsOf } from './operations.ts';
import { ProgramOrderSearch } from './program-order.ts';

const DEFAULT_BUDGET = 20_000_000;

/**
 * Linearizability implies sequential consistency, so linearizability is checked first. Checking sequential consistency
 * is NP-complete in general (Gibbons & Korach 1997) and cannot be done one key at a time, so the search may exhaust its
 * budget.
 */
export const sequential: Condition = {
  name: 'sequential',
  about:
    "There is a total order of all operations that respects each process's program order and explains every response.",
  source: 'Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs", 1979',
  refusal: () => null,
  judge(history, model, options) {
    const budget = options.budget ?? DEFAULT_BUDGET;
    const { verdict, steps } = checkLinearizability(history, model, { ...options, budget: Math.ceil(budget / 2) });
    if (verdict === 'linearizable') return passes('the history is linearizable, which implies sequential consistency');
    const operations = [...operationsOf(history, model, options, options.refusals)];
    const { attempt, caveat } = confirmedSearch(
      model,
      budget - steps,
      (searched, left, isRepeated) => {
        const search = new ProgramOrderSearch(operations, searched);
        const outcome = search.run(left, isRepeated);
        return { search, outcome, steps: search.steps, orders: () => search.orders() };
      },
      (searched) => passesControl(history, searched, options),
    );
    const { search, outcome } = attempt;
    if (outcome === 'unknown') return undecided(`the budget of ${budget} steps ran out`);
    return outcome === 'found' ? passes('a valid order exists') : describe(history, search, caveat);
  },
};

function describe(history: History, search: ProgramOrderSearch, caveat: string): ConditionResult {
  const stuck = search.stuck();
  const heads = stuck
    .slice(0, 3)
    .map(
      ({ operation, state }) =>
        `${whoIs(history, operation.process)}'s ${describeOperation(operation)} conflicts with state ${say(state)}`,
    );
  const more = stuck.length > 3 ? ` and ${stuck.length - 3} more` : '';
  const events = stuck.flatMap(({ operation: { call, end } }) => (end < history.length ? [call, end] : [call]));
  return fails(
    `no order explains more than ${search.deepest} operations; at that point, ${heads.join(', ')}${more}${caveat}`,
    events,
  );
}

function describeOperation({ f, key, asked, readOnly, refused, returned }: ClientOperation): string {
  if (readOnly) return `${f}${ofKey(key)} → ${say(returned)}`;
  return `${refused ? 'refused ' : ''}${f}${asked === null ? '' : ` ${say(asked)}`}${ofKey(key)}`;
}
