// Arithmetic on lists of periods. A list is *ordered* if both its starts and its ends ascend.
import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';

/** The time of an event that had not occurred by the end of the run. */
export const NEVER: Microseconds = Number.POSITIVE_INFINITY;

export interface Period {
  readonly fromUs: Microseconds;
  readonly untilUs: Microseconds;
}

/** The time between two events of a run. The measured length is `untilUs - fromUs - excludedUs`. */
export interface MeasuredPeriod {
  readonly fromUs: Microseconds;
  readonly untilUs: Microseconds;
  /** The time within the period that does not count, such as the time in which no client asked. The default is 0. */
  readonly excludedUs?: Microseconds;
  /** The client that waited, if the period belongs to one client. */
  readonly client?: string;
}

export const lengthOf = ({ fromUs, untilUs }: Period): Microseconds => untilUs - fromUs;

export function totalOf(periods: readonly Period[]): Microseconds {
  return periods.reduce((sum, period) => sum + lengthOf(period), 0);
}

/** Joins overlapping periods, which must be sorted by their start. The result is ordered. */
export function merged(periods: readonly Period[]): readonly Period[] {
  const result: { fromUs: Microseconds; untilUs: Microseconds }[] = [];
  for (const { fromUs, untilUs } of periods) {
    const last = result.at(-1);
    if (last !== undefined && fromUs < last.untilUs) last.untilUs = Math.max(last.untilUs, untilUs);
    else result.push({ fromUs, untilUs });
  }
  return result;
}

/** The position of the first period that ends after a time, or the length of the list. */
export function firstEndingAfter(ordered: readonly Period[], timeUs: Microseconds): number {
  return firstIndex(ordered.length, (index) => ordered[index]!.untilUs > timeUs);
}

/**
 * The position of the first period that starts at or after a time, or the length of the list. Several figures call this
 * for each operation, which is why it avoids the callback of `firstIndex`.
 */
export function firstStartingFrom(sorted: readonly Pick<Period, 'fromUs'>[], timeUs: Microseconds): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]!.fromUs >= timeUs) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function overlapping<Each extends Period>(
  ordered: readonly Each[],
  fromUs: Microseconds,
  untilUs: Microseconds,
): readonly Each[] {
  return ordered.slice(firstEndingAfter(ordered, fromUs), firstStartingFrom(ordered, untilUs));
}

/** Like `overlapping(…).at(-1)`, but faster. */
export function lastOverlapping<Each extends Period>(
  ordered: readonly Each[],
  fromUs: Microseconds,
  untilUs: Microseconds,
): Each | undefined {
  const index = firstStartingFrom(ordered, untilUs) - 1;
  return index >= 0 && ordered[index]!.untilUs > fromUs ? ordered[index] : undefined;
}

/** The part of a period that lies in an interval which it overlaps. */
export function partOf(period: Period, fromUs: Microseconds, untilUs: Microseconds): Period {
  return { fromUs: Math.max(period.fromUs, fromUs), untilUs: Math.min(period.untilUs, untilUs) };
}

export function clipped(ordered: readonly Period[], fromUs: Microseconds, untilUs: Microseconds): readonly Period[] {
  return overlapping(ordered, fromUs, untilUs).map((period) => partOf(period, fromUs, untilUs));
}

/** The longest part of any period that lies in an interval. It is empty if no period overlaps the interval. */
export function longestOf(periods: readonly Period[], fromUs: Microseconds, untilUs = NEVER): Period {
  let longest: Period = { fromUs, untilUs: fromUs };
  let longestUs = 0;
  for (let index = 0; index < periods.length; index += 1) {
    const period = periods[index]!;
    const lengthUs = Math.min(period.untilUs, untilUs) - Math.max(period.fromUs, fromUs);
    if (lengthUs > longestUs) {
      longest = partOf(period, fromUs, untilUs);
      longestUs = lengthUs;
    }
  }
  return longest;
}

/** Returns a function that sums the weighted time that disjoint, ordered periods cover in an interval. */
export function coverageOf<Each extends Period>(
  periods: readonly Each[],
  weightOf: (period: Each) => number = () => 1,
): (fromUs: Microseconds, untilUs: Microseconds) => number {
  const sums = [0];
  for (const period of periods) sums.push(sums.at(-1)! + weightOf(period) * lengthOf(period));
  const coveredBefore = (timeUs: Microseconds): number => {
    const index = firstEndingAfter(periods, timeUs);
    const current = periods[index];
    const begun = current === undefined ? 0 : weightOf(current) * Math.max(0, timeUs - current.fromUs);
    return sums[index]! + begun;
  };
  return (fromUs, untilUs) => coveredBefore(untilUs) - coveredBefore(fromUs);
}
