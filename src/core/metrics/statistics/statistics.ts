import { countBelow } from '../../base/collections/sorted.ts';
import type { Unit } from '../../base/text/quantities.ts';

export type { Unit } from '../../base/text/quantities.ts';

/**
 * The text that reports show for a statistic whose value is unknown because the run ended before the measured event.
 */
export const NOT_REACHED = 'not observed by the end of the run';

/** The statistics of the samples of one metric. */
export interface Statistics {
  readonly unit: Unit;
  readonly count: number;
  readonly censored: number;
  /**
   * The statistics are in the metric's unit. A value is Infinity if it falls on a censored sample, and null if there
   * are no samples.
   */
  readonly min: number | null;
  readonly mean: number | null;
  readonly p50: number | null;
  readonly p90: number | null;
  readonly p99: number | null;
  readonly max: number | null;
  /**
   * Set if samples are censored: the least that each statistic can be, given the observed parts of those samples. A
   * limit is Infinity if no longer run would have seen the event, as for a failure that ended undetected.
   */
  readonly lowerLimits?: Readonly<Record<StatisticName, number>>;
  /** @internal How many of the censored samples were cut short by the end of a fault, if any were. */
  readonly cutShort?: number;
}

/** @internal Says why samples are censored. */
export function whyCensored({ censored, cutShort }: Statistics): string {
  const unfinished = 'unfinished at the end of the run';
  if (cutShort === undefined) return unfinished;
  return `${cutShort < censored ? `${unfinished}, or ` : ''}cut short by the end of a fault`;
}

export type StatisticName = 'min' | 'mean' | 'p50' | 'p90' | 'p99' | 'max';

/** Distinct sample values in ascending order, with their counts. Infinity represents censored samples. */
export interface CountedValues {
  readonly values: Float64Array;
  readonly counts: Float64Array;
}

/**
 * Computes the statistics. The result is bit-identical regardless of the order in which the samples were collected. The
 * input may have adjacent entries with equal values.
 */
export function statisticsOf(counted: CountedValues, unit: Unit): Statistics {
  const { values, counts } = counted;
  const count = sumOf(counts, values.length);
  const finite = firstInfinite(values);
  const censored = count - sumOf(counts, finite);
  if (count === 0) {
    return { unit, count: 0, censored, min: null, mean: null, p50: null, p90: null, p99: null, max: null };
  }
  const scale = unit === 'ms' ? 1000 : 1;
  const percentile = (percent: number) => percentileOf(counted, percent, unit);
  return {
    unit,
    count,
    censored,
    min: values[0]! / scale,
    mean: censored > 0 ? Number.POSITIVE_INFINITY : meanOf(counted, count, unit),
    p50: percentile(50),
    p90: percentile(90),
    p99: percentile(99),
    max: values[values.length - 1]! / scale,
  };
}

function sumOf(counts: Float64Array, length: number): number {
  let sum = 0;
  for (let index = 0; index < length; index += 1) sum += counts[index]!;
  return sum;
}

/** The value of the sample with this 1-based rank. */
export function valueAtRank({ values, counts }: CountedValues, rank: number): number {
  let passed = 0;
  for (let index = 0; index < values.length; index += 1) {
    passed += counts[index]!;
    if (passed >= rank) return values[index]!;
  }
  throw new RangeError(`rank ${rank} is out of range for ${passed} samples`);
}

/**
 * Returns the 1-based rank of a percentile by the nearest-rank method. At least `percent` % of all samples are less
 * than or equal to the sample with that rank.
 */
export function rankOf(percent: number, count: number): number {
  // Use integer arithmetic, because 99.9 × 1000 / 100 is slightly above 999 in floating point.
  const rank = (BigInt(Math.round(percent * 1e6)) * BigInt(count) + 99_999_999n) / 100_000_000n;
  return Math.max(1, Number(rank));
}

/** The spellings of a percentile: `p1`, `p95`, `p99.9`, `p100`, and `p999` for 99.9. */
export const PERCENTILE_PATTERN = 'p(?:100|9{3,8}|[0-9]{1,2}(?:\\.[0-9]{1,6})?)';

/** The percentage that a statistic such as `p99.9` names; null if it is not a percentile. */
export function percentOf(statistic: string): number | null {
  if (!new RegExp(`^${PERCENTILE_PATTERN}$`).test(statistic)) return null;
  return Number(statistic.slice(1).replace(/^99(?=9)/, '99.'));
}

/** A percentile in the metric's unit. There must be at least one sample. */
export function percentileOf(counted: CountedValues, percent: number, unit: Unit): number {
  const count = sumOf(counted.counts, counted.values.length);
  return valueAtRank(counted, rankOf(percent, count)) / (unit === 'ms' ? 1000 : 1);
}

function firstInfinite(sorted: Float64Array): number {
  return countBelow(sorted, Number.POSITIVE_INFINITY);
}

function meanOf(counted: CountedValues, count: number, unit: Unit): number {
  return unit === 'ms' ? meanMilliseconds(counted, count) : compensatedSum(counted) / count;
}

/**
 * Returns the mean, rounded half up to the nearest microsecond. The sum switches to a BigInt before it would lose
 * precision.
 */
function meanMilliseconds({ values, counts }: CountedValues, samples: number): number {
  let spilled = 0n;
  let sum = 0;
  for (let index = 0; index < values.length; index += 1) {
    const product = values[index]! * counts[index]!;
    if (Number.isSafeInteger(sum + product)) sum += product;
    else spilled += BigInt(values[index]!) * BigInt(counts[index]!);
  }
  const total = spilled + BigInt(sum);
  const count = BigInt(samples);
  return Number(floorDivide(2n * total + count, 2n * count)) / 1000;
}

function floorDivide(numerator: bigint, denominator: bigint): bigint {
  const quotient = numerator / denominator;
  return numerator % denominator < 0n ? quotient - 1n : quotient;
}

/**
 * Neumaier's compensated summation (ZAMM 54, 1974). The values are sorted, so arrival order does not affect the result.
 */
function compensatedSum({ values, counts }: CountedValues): number {
  let sum = 0;
  let compensation = 0;
  for (let index = 0; index < values.length; index += 1) {
    const value = values[index]!;
    for (let again = counts[index]!; again > 0; again -= 1) {
      const next = sum + value;
      compensation += Math.abs(sum) >= Math.abs(value) ? sum - next + value : value - next + sum;
      sum = next;
    }
  }
  return sum + compensation;
}

/** Returns the sum of the samples of a count. */
export function totalOf({ mean, count }: Statistics): number {
  return Math.round((mean ?? 0) * count);
}
