import type { CountedValues } from './statistics.ts';

/** The samples in [from, to). The last bin includes its upper limit. */
export interface Bin {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

export interface Histogram {
  readonly bins: readonly Bin[];
  /** The number of censored samples, which are in no bin. */
  readonly censored: number;
}

/**
 * Counts samples in bins of equal width. Bin widths are round numbers (1, 2 or 5 times a power of ten), so that
 * histograms of different runs are easy to compare.
 * @param atMost the maximum number of bins, at least 1
 * @param including further values that the bins must cover, such as a bound
 */
export function histogramOf(
  { values, counts }: CountedValues,
  atMost: number,
  including: readonly number[] = [],
): Histogram {
  const infinite = values.indexOf(Number.POSITIVE_INFINITY);
  const length = infinite < 0 ? values.length : infinite;
  const finite = { values: values.subarray(0, length), counts: counts.subarray(0, length) };
  const censored = counts.subarray(length).reduce((sum, count) => sum + count, 0);
  if (length === 0) return { bins: [], censored };
  const grid = binsBetween(Math.min(values[0]!, ...including), Math.max(values[length - 1]!, ...including), atMost);
  return { bins: countInto(grid, finite), censored };
}

interface Grid {
  readonly first: number;
  readonly step: number;
  readonly count: number;
}

function binsBetween(smallest: number, largest: number, atMost: number): Grid {
  if (!Number.isInteger(atMost) || atMost < 1) throw new RangeError(`expected at least 1 bin, got ${atMost}`);
  if (smallest === largest) return { first: smallest, step: 1, count: 1 };
  for (const step of roundSteps((largest - smallest) / atMost)) {
    const first = Math.floor(smallest / step);
    const count = Math.max(1, Math.ceil(largest / step) - first);
    if (count <= atMost) return { first: first * step, step, count };
  }
  // Because bin widths are round numbers, zero is always a bin boundary. A single bin for both negative and positive samples therefore
  // needs a custom width.
  return { first: smallest, step: largest - smallest, count: 1 };
}

/**
 * Returns candidate bin widths, which are round numbers that start at or above `least` and span three orders of
 * magnitude.
 */
function roundSteps(least: number): readonly number[] {
  const exponent = Math.floor(Math.log10(least));
  const steps: number[] = [];
  for (let power = exponent; power <= exponent + 3; power++) {
    for (const digit of [1, 2, 5]) {
      const step = power < 0 ? digit / 10 ** -power : digit * 10 ** power;
      if (step >= least) steps.push(step);
    }
  }
  return steps;
}

function countInto({ first, step, count }: Grid, { values, counts }: CountedValues): readonly Bin[] {
  const sums = new Array<number>(count).fill(0);
  for (const [sample, value] of values.entries()) {
    const index = Math.min(count - 1, Math.max(0, Math.floor((value - first) / step)));
    sums[index]! += counts[sample]!;
  }
  return sums.map((samples, index) => ({
    from: first + index * step,
    to: first + (index + 1) * step,
    count: samples,
  }));
}
