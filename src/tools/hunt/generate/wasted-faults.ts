import { faultOf } from '../../../core/faults/traits.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';

/** Counts the faults that the settle phase ends in their first half, so that a seed would hardly test them. */
export function countWastedFaults({ faults, run }: Scenario): number {
  // With a `heal`, `for` is only an upper limit.
  if (faults.some((entry) => faultOf(entry).endsOthers)) return 0;
  return faults.filter(({ timing, lasts }) => {
    if (timing.kind !== 'at' || lasts === null || lasts === 'forever') return false;
    return run.forUs - timing.at.min < lasts.min / 2;
  }).length;
}
