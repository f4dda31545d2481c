import { whoIs } from '../../base/text/process-names.ts';
import { canonicalText } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import { type History, momentOf } from '../../workloads/history.ts';
import { say } from './by-key.ts';
import { type Condition, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, ofKey, operationsByKey, withInitialUpdates } from './operations.ts';

/**
 * Tracks every value in a queue, regardless of order. A value is lost if it was enqueued but never dequeued, and the
 * queue is later found empty, for example after a drain. Each dequeue with an unknown outcome can account for one
 * missing value.
 */
export const everyElement: Condition = {
  name: 'every-element',
  about: 'Every enqueued value is dequeued exactly once, in any order, before the queue is reported as empty.',
  source: 'Jepsen, checker/total-queue',
  refusal: ({ firstInFirstOut }) => (firstInFirstOut === undefined ? 'it applies only to queue' : null),
  judge(history, model, options) {
    const { puts } = model.firstInFirstOut!;
    const counts = { taken: 0, left: 0, empty: 0 };
    const conflicts: Conflict[] = [];
    for (const operations of operationsByKey(history, model, options).values()) {
      const values = valuesOf(withInitialUpdates(operations, model), puts);
      const takes = operations.filter(({ f }) => f !== puts);
      const empty = takes.filter(({ returned }) => returned === null);
      counts.empty += empty.length;
      for (const value of values.values()) conflicts.push(...conflictsOf(value));
      conflicts.push(...lostValues([...values.values()], empty, takes.filter(({ ok }) => !ok).length));
      for (const { put, taken } of values.values()) {
        counts.taken += taken.length;
        counts.left += Math.max(0, put.filter(({ ok }) => ok).length - taken.length);
      }
    }
    const first = conflicts.sort((one, other) => one.last.end - other.last.end)[0];
    if (first !== undefined) return describe(history, first, conflicts);
    if (counts.taken + counts.empty === 0) return undecided('nothing was dequeued');
    return passes(`${counts.taken} dequeued, ${counts.left} remaining`);
  },
};

/**
 * A queue value, together with the operations that enqueued and dequeued it. The operations are listed in invocation
 * order.
 */
interface QueuedValue {
  readonly value: Json;
  readonly put: ClientOperation[];
  readonly taken: ClientOperation[];
}

interface Conflict {
  readonly what: 'lost' | 'duplicated' | 'unexpected';
  readonly value: QueuedValue;
  /** The operation that reveals the violation. */
  readonly last: ClientOperation;
}

function valuesOf(operations: readonly ClientOperation[], puts: string): ReadonlyMap<string, QueuedValue> {
  const values = new Map<string, QueuedValue>();
  for (const operation of operations) {
    const isPut = operation.f === puts;
    const value = isPut ? operation.asked : operation.returned;
    if (value === undefined || value === null) continue;
    const text = canonicalText(value);
    const known = values.getOrInsertComputed(text, () => ({ value, put: [], taken: [] }));
    (isPut ? known.put : known.taken).push(operation);
  }
  return values;
}

/** Detects a value that was dequeued more often than it had been enqueued. */
function conflictsOf(value: QueuedValue): readonly Conflict[] {
  const { put, taken } = value;
  const byEnd = taken.length < 2 ? taken : [...taken].sort((one, other) => one.end - other.end);
  const last = byEnd.find((take, before) => put.filter(({ call }) => call < take.end).length <= before);
  if (last === undefined) return [];
  return [{ what: put.some(({ call }) => call < last.end) ? 'duplicated' : 'unexpected', value, last }];
}

/** @param unknown the number of dequeues whose outcome is unknown */
function lostValues(
  values: readonly QueuedValue[],
  empty: readonly ClientOperation[],
  unknown: number,
): readonly Conflict[] {
  const last = empty.reduce<ClientOperation | null>(
    (late, each) => (late === null || each.call > late.call ? each : late),
    null,
  );
  if (last === null) return [];
  const lost = values.filter(({ put, taken }) => {
    const before = put.filter(({ ok, end }) => ok && end < last.call).length;
    return before > taken.filter(({ call }) => call < last.end).length;
  });
  return lost.length <= unknown ? [] : lost.map((value) => ({ what: 'lost', value, last }));
}

function describe(history: History, { what, value, last }: Conflict, conflicts: readonly Conflict[]): ConditionResult {
  const [put] = value.put;
  const who = `${whoIs(history, last.process)}'s ${last.f}${ofKey(last.key)}`;
  const how = {
    lost: `${who} found the queue empty ${momentOf(history, last.end)}, but the value had not been dequeued`,
    duplicated: `${who} returned it ${momentOf(history, last.end)}, so it was dequeued more often than enqueued`,
    unexpected: `${who} returned it ${momentOf(history, last.end)}, but it had not been enqueued`,
  }[what];
  const sums = (['lost', 'duplicated', 'unexpected'] as const)
    .map((kind) => [kind, conflicts.filter((conflict) => conflict.what === kind).length] as const)
    .filter(([, count]) => count > 0);
  const events = [
    ...(put === undefined ? [] : [put.call, put.end]),
    ...value.taken.flatMap(({ call, end }) => [call, end]),
  ];
  return fails(`${sums.map(([kind, count]) => `${count} ${kind}`).join(', ')}; ${what} ${say(value.value)}: ${how}`, [
    ...events,
    last.call,
    last.end,
  ]);
}
