import { whoIs } from '../../base/text/process-names.ts';
import { valueText } from '../../models/exact-json.ts';
import { type History, type HistoryEvent, momentOf } from '../../workloads/history.ts';
import { type Condition, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, ofKey, operationsByKey, withInitialUpdates } from './operations.ts';

/**
 * The result of a read must lie between two bounds: the sum of the increments that had definitely taken effect at its
 * invocation, and the sum of those that may have taken effect by its completion. A duplicated increment is detected
 * once all other increments are known to have succeeded.
 */
export const counterBounds: Condition = {
  name: 'counter-bounds',
  about:
    'Every read of a counter returns a value between the sum of the acknowledged increments and the sum of the attempted increments.',
  source: 'Jepsen, checker/counter',
  refusal: ({ name }) => (name === 'counter' ? null : 'it applies only to counter'),
  judge(history, model, options) {
    let checked = 0;
    for (const operations of operationsByKey(history, model, options).values()) {
      for (const { read, low, high } of bounds(withInitialUpdates(operations, model))) {
        checked++;
        const returned = read.returned as number;
        if (!(returned >= low && returned <= high)) return outside(history, read, low, high);
      }
    }
    return checked === 0 ? undecided('the counter was never read') : passes(`${checked} reads within their bounds`);
  },
};

interface Bounds {
  readonly read: ClientOperation;
  readonly low: number;
  readonly high: number;
}

/**
 * An invocation or a completion. An increment may be visible once it is invoked, and must be visible once it completes.
 */
interface Moment {
  readonly event: number;
  readonly operation: ClientOperation;
  readonly begins: boolean;
}

function* bounds(operations: readonly ClientOperation[]): Generator<Bounds> {
  /**
   * The running sums of the increments that may have taken effect and of those that definitely have. Positive and
   * negative amounts are summed separately.
   */
  const possible = { up: 0, down: 0 };
  const certain = { up: 0, down: 0 };
  const atCall = new Map<ClientOperation, { readonly up: number; readonly down: number }>();
  for (const { operation, begins } of momentsOf(operations)) {
    if (!operation.readOnly) add(begins ? possible : certain, operation);
    else if (begins) atCall.set(operation, { ...certain });
    else {
      const { up, down } = atCall.get(operation)!;
      atCall.delete(operation);
      yield { read: operation, low: up + possible.down, high: possible.up + down };
    }
  }
}

function add(sums: { up: number; down: number }, { asked }: ClientOperation): void {
  const amount = (asked ?? 1) as number;
  if (amount > 0) sums.up += amount;
  else sums.down += amount;
}

/** Returns the invocations and successful completions in history order. */
function momentsOf(operations: readonly ClientOperation[]): Moment[] {
  const relevant = operations.filter(({ readOnly, ok, returned }) => !readOnly || (ok && returned !== undefined));
  return relevant
    .flatMap((operation): Moment[] => {
      const begins = { event: operation.call, operation, begins: true };
      return operation.ok ? [begins, { event: operation.end, operation, begins: false }] : [begins];
    })
    .sort((left, right) => left.event - right.event);
}

function outside(history: History, read: ClientOperation, low: number, high: number): ConditionResult {
  const { value } = history.at(read.end) as HistoryEvent;
  const wrong = `${whoIs(history, read.process)}'s read${ofKey(read.key)} returned ${valueText(value)} ${momentOf(history, read.end)}`;
  return fails(`${wrong}, but the counter must have been between ${low} and ${high}`, [read.call, read.end]);
}
