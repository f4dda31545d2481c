import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';
import { lengthOf, type Period } from './periods.ts';

/**
 * Finds the longest period that stalls at least half fill. It starts at the given time or with a stall, and ends with a stall.
 *
 * The *balance* at a time is the stalled time so far minus all other time. A period qualifies if the balance at its end is
 * at least that at its start, so only starts with a new lowest balance matter.
 */
export class LongestDegradedPeriod {
  longest: Period;
  private readonly starts: { readonly timeUs: Microseconds; readonly balanceUs: number }[];
  private balanceUs = 0;
  private reachedUs: Microseconds;

  constructor(fromUs: Microseconds) {
    this.longest = { fromUs, untilUs: fromUs };
    this.starts = [{ timeUs: fromUs, balanceUs: 0 }];
    this.reachedUs = fromUs;
  }

  /** Stalls must be added in order. A part that was added before is ignored. */
  add(stall: Period): void {
    const { starts } = this;
    const fromUs = Math.max(stall.fromUs, this.reachedUs);
    this.balanceUs -= fromUs - this.reachedUs;
    if (this.balanceUs < starts.at(-1)!.balanceUs) starts.push({ timeUs: fromUs, balanceUs: this.balanceUs });
    this.balanceUs += stall.untilUs - fromUs;
    this.reachedUs = stall.untilUs;
    const earliest = firstIndex(starts.length, (index) => starts[index]!.balanceUs <= this.balanceUs);
    const degraded = { fromUs: starts[earliest]!.timeUs, untilUs: stall.untilUs };
    if (lengthOf(degraded) > lengthOf(this.longest)) this.longest = degraded;
  }
}
