import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LongestDegradedPeriod } from '../../../src/core/metrics/timeline/degraded-period.ts';
import {
  clipped,
  coverageOf,
  lengthOf,
  merged,
  type Period,
  totalOf,
} from '../../../src/core/metrics/timeline/periods.ts';

const period = fc
  .tuple(fc.nat(100), fc.integer({ min: 1, max: 12 }))
  .map(([fromUs, length]) => ({ fromUs, untilUs: fromUs + length }));
const sortedPeriods = fc.array(period, { maxLength: 12 }).map((all) => all.toSorted((a, b) => a.fromUs - b.fromUs));

/** Counts the covered microseconds one by one. */
function covered(periods: readonly Period[], window: Period): number {
  const times = Array.from({ length: lengthOf(window) }, (_, index) => window.fromUs + index);
  return times.filter((time) => periods.some(({ fromUs, untilUs }) => fromUs <= time && time < untilUs)).length;
}

it('merged periods cover each instant of the original ones exactly once', async () => {
  const property = fc.property(sortedPeriods, period, (periods, window) => {
    expect(totalOf(clipped(merged(periods), window.fromUs, window.untilUs))).toBe(covered(periods, window));
    expect(coverageOf(merged(periods))(window.fromUs, window.untilUs)).toBe(covered(periods, window));
  });
  await fc.assert(property, { seed: 1 });
});

it('the longest degraded period is the one that a search of all starts and ends finds', async () => {
  const property = fc.property(sortedPeriods.map(merged), (stalls) => {
    const degraded = new LongestDegradedPeriod(0);
    for (const stall of stalls) degraded.add(stall);
    const halfFilled = [0, ...stalls.map(({ fromUs }) => fromUs)]
      .flatMap((fromUs) => stalls.map(({ untilUs }) => ({ fromUs, untilUs })))
      .filter((each) => 2 * covered(stalls, each) >= lengthOf(each));
    expect(lengthOf(degraded.longest)).toBe(Math.max(0, ...halfFilled.map(lengthOf)));
  });
  await fc.assert(property, { seed: 1 });
});
