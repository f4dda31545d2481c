import type { Verdict } from '../verdicts/verdicts.ts';
import type { Counts } from './run-result.ts';

/** The result of one expectation over all seeds. */
export interface ExpectationResult {
  readonly kind: 'always' | 'eventually' | 'sometimes' | 'never' | 'violated' | 'metric';
  readonly name: string;
  readonly verdict: Verdict | 'not-judged';
  /** One line that gives the measured value, or what was missing. */
  readonly detail: string;
  /** The seed to look at first. For a metric, this is the seed whose sample lies furthest outside the bounds. */
  readonly firstSeed: number | null;
  /** @internal Set if `detail` is about a single seed, so that a report need not add which seed comes first. */
  readonly isAboutOneSeed?: true;
  /** @internal Set if the figure of a metric is censored. */
  readonly isCensored?: true;
  /** @internal The figure of a metric on its own, if `detail` goes on to qualify it. */
  readonly figure?: string;
  readonly line: number | null;
  /** For a property, what it examined in all seeds, such as `{ events: 120 }` or `{ read: 40, write: 38 }`. */
  readonly examined?: Counts;
  /** For a bound on a percentile, the values that the percentile may have over all possible seeds. */
  readonly interval?: PercentileInterval;
}

/** The confidence limits of a percentile, in the metric's unit. */
export interface PercentileInterval {
  /** The probability with which each limit holds, such as 0.95. */
  readonly confidence: number;
  /** A limit is null if the seeds are too few to give one, or if it falls on a censored sample. */
  readonly low: number | null;
  readonly high: number | null;
  /** The number of independent samples that the seeds are worth. */
  readonly effectiveSeeds: number;
  /** True if all values between the limits meet the bound, or all miss it. */
  readonly isDecisive: boolean;
  /**
   * About how many seeds in all would decide, if they resemble those that ran. It is null if the interval is decisive,
   * or if a million seeds would not do.
   */
  readonly seedsNeeded: number | null;
}
