import type { Model } from '../../models/model.ts';
import { isBuiltIn } from '../../models/origin.ts';
import type { History } from '../../workloads/history.ts';
import { comparingResults, IgnoredResults } from '../ignored-results.ts';
import { conflictOf } from './collections/conflict.ts';
import { coreOf, eventsOf } from './explanation/core.ts';
import { explain } from './explanation/explain.ts';
import { type FailedSearch, locate, unmergeStates } from './explanation/locate.ts';
import { NOTHING, type ObjectHistory, type PreparedHistory, prepareHistory } from './object-history.ts';
import type { LinearizabilityOptions, LinearizabilityResult, Witness } from './result.ts';
import { SearchPortfolio } from './search/search-portfolio.ts';
import { Transitions } from './transitions.ts';
import { type Attempt, confirmedSearch } from './user-models/confirmed-search.ts';
import { controlHistory } from './user-models/control-history.ts';
import { sharingKeys } from './user-models/shared-keys.ts';

const DEFAULT_BUDGET = 20_000_000;
const DEFAULT_MEMORY = 160 * 2 ** 20;

const VERDICTS = { found: 'linearizable', none: 'not-linearizable', unknown: 'inconclusive' } as const;

/**
 * Checks whether a client history is linearizable: every operation must appear to take effect at one instant between
 * its call and its return, consistently with the sequential model (Herlihy & Wing 1990).
 *
 * An `ok` operation took effect and returned its value. A `fail` operation had no effect (see `refusals`). An `info` or
 * unfinished operation may have taken effect at any time after its call, or never, and such a read is ignored.
 * Linearizability is local, so each object is checked separately. The objects take turns, so that one hard key does not
 * hide a violation on another. The verdict depends only on the history and the options.
 *
 * @throws MalformedHistory if the history is not well formed
 * @throws ModelError if a user's model cannot be searched
 */
export function checkLinearizability(
  history: History,
  given: Model,
  options: LinearizabilityOptions = {},
): LinearizabilityResult {
  const model = comparingResults(given, history);
  return sharingKeys(model, (watched, sharesKeys) =>
    checkPrepared(history, prepareHistory(history, model, options, sharesKeys), watched, options),
  );
}

function checkPrepared(
  history: History,
  prepared: PreparedHistory,
  given: Model,
  options: LinearizabilityOptions,
): LinearizabilityResult {
  const { kinds } = prepared;
  const results = new IgnoredResults(given);
  const keepsOrder = options.witness === true || !isBuiltIn(given);
  const { attempt, confirmed, steps, caveat } = confirmedSearch(
    results.model,
    options.budget ?? DEFAULT_BUDGET,
    (searched, budget) => decide(prepared, searched, { ...options, budget, witness: keepsOrder }),
    (searched) => passesControl(history, searched, options),
  );
  const { model, failed } = failureToExplain(attempt, confirmed);
  const verdict = VERDICTS[attempt.outcome];
  const failing = failed === null ? NOTHING : ~failed.history.entries[failed.blocked.entry]!;
  const conflict = failed === null ? null : conflictOf(model, kinds.list, failed.history, failing);
  const violation = failed === null ? null : explain(history, model, kinds, failed, conflict?.why ?? null, options);
  const coreEvents =
    options.core !== true || failed === null
      ? null
      : conflict !== null
        ? eventsOf(failed.history, conflict.operations)
        : coreOf(model, kinds, failed.history, failed.blocked.entry, violation!.leftBy);
  const warnings = results.in(history).map(({ message }) => message);
  return {
    verdict,
    steps,
    violation: violation && { ...violation, message: violation.message + caveat },
    undecided: verdict === 'inconclusive' ? attempt.undecided : [],
    witness: options.witness && verdict === 'linearizable' ? attempt.found.map(witnessOf) : null,
    core: coreEvents?.map((event) => history.at(event)!) ?? null,
    coreEvents,
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Whether a search with the model's shortcuts accepts a correct history that has the same calls. */
export function passesControl(history: History, model: Model, options: LinearizabilityOptions): boolean {
  const { onTurn, ...silent } = options;
  const unconverted: Model = { ...model, observed: (_, value) => value };
  const control = prepareHistory(controlHistory(history, model, options.perKey), unconverted, options);
  return decide(control, model, silent).outcome === 'found';
}

/** A linearization of one object, as the numbers of its operations. */
interface Found {
  readonly object: ObjectHistory;
  readonly order: readonly number[];
}

interface Decision extends Attempt {
  readonly model: Model;
  /** Each locates the violation of one search. These searches failed in the same round. */
  readonly failed: readonly (() => FailedSearch)[];
  readonly undecided: LinearizabilityResult['undecided'];
  readonly found: readonly Found[];
}

function decide({ kinds, objects }: PreparedHistory, model: Model, options: LinearizabilityOptions): Decision {
  const { budget = DEFAULT_BUDGET, memory = DEFAULT_MEMORY, witness: keepOrder = false } = options;
  const transitions = new Transitions(model, kinds.list, true);
  const portfolios = objects.map((object) => new SearchPortfolio(object, transitions, keepOrder));
  const undecided: { key: string; why: 'steps' | 'memory' }[] = [];
  const found: Found[] = [];
  const failed: (() => FailedSearch)[] = [];
  let running = portfolios;
  let left = budget;
  let decided = 0;
  while (running.length > 0 && failed.length === 0 && left > 0) {
    const share = memory / running.length;
    const next: SearchPortfolio[] = [];
    for (const portfolio of running) {
      const before = portfolio.steps;
      const verdict = portfolio.turn(left, share);
      left -= portfolio.steps - before;
      if (verdict === 'running') next.push(portfolio);
      else if (verdict === 'not-linearizable') failed.push(() => lost(portfolio));
      else {
        if (verdict === 'out-of-memory') undecided.push({ key: portfolio.history.key, why: 'memory' });
        else if (keepOrder) addOrder(found, portfolio);
        portfolio.release();
      }
      if (verdict !== 'running') decided++;
      options.onTurn?.({ keys: portfolios.length, decided, steps: budget - left, budget });
    }
    running = next;
  }
  for (const { history } of running) undecided.push({ key: history.key, why: 'steps' });
  const kindsIn = ({ object, order }: Found) => order.map((operation) => kinds.list[object.kind[operation]!]!);
  return {
    outcome: failed.length > 0 ? 'none' : undecided.length > 0 ? 'unknown' : 'found',
    steps: portfolios.reduce((sum, { steps }) => sum + steps, 0),
    orders: () => (found.length === objects.length ? found.map(kindsIn) : null),
    model,
    failed,
    undecided,
    found,
  };
}

interface Located {
  readonly model: Model;
  /** The object that has the earliest violation. */
  readonly failed: FailedSearch | null;
}

/** The search with shortcuts explains the same failure better, because it lists no state in several orders. */
function failureToExplain(decisive: Decision, confirmed: Decision | null): Located {
  const exact = located(decisive);
  if (confirmed === null) return exact;
  const quick = located(confirmed);
  return failingEvent(quick.failed!) === failingEvent(exact.failed!) ? quick : exact;
}

function located({ model, failed }: Decision): Located {
  return { model, failed: failed.map((find) => find()).reduce<FailedSearch | null>(earlier, null) };
}

/** Locating a violation is costly, so it is put off until the failure is known to be reported. */
function lost(portfolio: SearchPortfolio): FailedSearch {
  const { history, transitions } = portfolio;
  return unmergeStates({
    history,
    transitions,
    blocked: locate({ history, transitions, blocked: portfolio.blocked() }),
  });
}

function earlier(left: FailedSearch | null, right: FailedSearch): FailedSearch {
  return left === null || failingEvent(right) < failingEvent(left) ? right : left;
}

/** Returns the index, in the client history, of the response that cannot be linearized. */
function failingEvent({ history, blocked }: FailedSearch): number {
  return history.completion[~history.entries[blocked.entry]!]!;
}

function addOrder(found: Found[], portfolio: SearchPortfolio): void {
  const order = portfolio.order();
  if (order !== null) found.push({ object: portfolio.history, order });
}

function witnessOf({ object, order }: Found): Witness {
  return { key: object.key, order: order.map((operation) => object.source[operation]!) };
}
