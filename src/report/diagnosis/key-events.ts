import type { TraceRow } from '../../runner/result.js';
import type { Microseconds } from '../../sim/message.js';
import { describeTrace } from '../counterexample/counterexample.js';
import { Senders } from './senders.js';
import { sliceRowsAtMost } from './slice.js';
import { describeStep, type SliceRow } from './slice-row.js';
import { type Step, stepsOf, triggerOf } from './step.js';

/**
 * Returns the significant events of a run between two times. If there are more than 20, only the first event and the
 * most recent events are kept.
 * @param leaderRole the leader role from the protocol's definition
 */
export function keyEventsBetween(
  trace: readonly TraceRow[],
  fromUs: Microseconds,
  untilUs: Microseconds,
  leaderRole: string | null,
): readonly SliceRow[] {
  const steps = stepsOf(describeTrace(trace, leaderRole, untilUs));
  const senders = new Senders(steps);
  const [first, ...others] = steps.filter((step) => step.timeUs >= fromUs && isSignificant(step, untilUs));
  if (first === undefined) return [];
  return [first, ...others.slice(1 - sliceRowsAtMost)].map((step, at, { length }) =>
    describeStep(step, [], senders.sendOf(triggerOf(step)), at === length - 1),
  );
}

/**
 * Returns true if a step is significant. Coverage marks do not count, because they only record which code was reached.
 */
function isSignificant({ rows, timeUs }: Step, untilUs: Microseconds): boolean {
  return rows.some(({ row, weight }) => {
    return (weight === 'event' && row.kind !== 'mark') || (weight === 'routine' && timeUs === untilUs);
  });
}
