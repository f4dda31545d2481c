// Decides whether the seeds of a sweep are enough for a bound on a percentile.

import { figure, limit } from '../../base/text/quantities.ts';
import { metricNamed } from '../../metrics/metric.ts';
import { estimatedPercentOf } from '../../metrics/statistics/bounds.ts';
import type { Interval } from '../../metrics/statistics/intervals.ts';
import { percentileInterval } from '../../metrics/statistics/percentile-interval.ts';
import type { Unit } from '../../metrics/statistics/statistics.ts';
import type { MetricExpectation } from '../../scenario/scenario.ts';
import type { PercentileInterval } from '../expectation-result.ts';
import type { Evidence } from './evidence.ts';
import { seedCount } from './wording.ts';

const DEFAULT_CONFIDENCE = 0.95;
/** If this many effective seeds would not decide a bound, the report gives no number. */
const MOST_SEEDS = 1_000_000;

/**
 * Returns the interval of a `metrics` expectation that has a bound and samples, or null if it is not on a percentile.
 *
 * @param isMet whether the measured percentile meets the bound
 */
export function intervalOf(
  bound: MetricExpectation,
  index: number,
  evidence: Evidence,
  isMet: boolean,
): PercentileInterval | null {
  const percent = estimatedPercentOf(bound.stat);
  if (percent === null) return null;
  const samples = evidence.samples.of(bound.metric);
  // A censored sample without an observed part cannot confirm a lower bound, but it does miss an upper one.
  const unobserved = isMet ? 0 : Number.POSITIVE_INFINITY;
  const pooled = {
    lowest: evidence.samples.lowerLimitsOf(bound.metric, unobserved).counted(),
    highest: samples.counted(),
    count: samples.count,
    unit: metricNamed(bound.metric, evidence.metrics).unit,
  };
  const confidence = bound.confidence ?? DEFAULT_CONFIDENCE;
  const intervalWith = (seeds: number) => percentileInterval(pooled, { percent, confidence }, seeds);
  const effective = evidence.effectiveSeeds(index);
  const effectiveSeeds = Math.floor(effective);
  const interval = intervalWith(effectiveSeeds);
  const isDecisive = decides(interval, bound);
  const needed = isDecisive ? null : enoughSeeds(effectiveSeeds, (seeds) => decides(intervalWith(seeds), bound));
  return {
    confidence,
    low: Number.isFinite(interval.low) ? interval.low : null,
    high: Number.isFinite(interval.high) ? interval.high : null,
    effectiveSeeds,
    isDecisive,
    seedsNeeded: needed === null ? null : Math.ceil(needed * (evidence.runs / effective)),
  };
}

/** Whether all the values of an interval meet the bound, or all miss it. */
function decides({ low, high }: Interval, { atLeast, atMost }: MetricExpectation): boolean {
  const least = atLeast ?? Number.NEGATIVE_INFINITY;
  const most = atMost ?? Number.POSITIVE_INFINITY;
  return (low >= least && high <= most) || low > most || high < least;
}

/** Counts are discrete, so a few more seeds may decide less. The bisection therefore finds only about the fewest. */
function enoughSeeds(tooFew: number, areEnough: (seeds: number) => boolean): number | null {
  if (tooFew >= MOST_SEEDS || !areEnough(MOST_SEEDS)) return null;
  let low = tooFew;
  let high = MOST_SEEDS;
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (areEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** Such as `20 seeds are too few for 95 % confidence`. */
export function tooFewSeeds(runs: number, confidence: number): string {
  return `${seedCount(runs)} ${runs === 1 ? 'is' : 'are'} too few for ${limit(confidence, 'share')} confidence`;
}

/** Such as `anywhere from 472 ms to 571 ms`. */
export function possibleValues({ low, high }: PercentileInterval, bound: MetricExpectation, unit: Unit): string {
  const say = (value: number) => figure(value, unit, [bound]);
  if (low === null) return high === null ? 'any value' : `anywhere up to ${say(high)}`;
  return `anywhere from ${say(low)} ${high === null ? 'upwards' : `to ${say(high)}`}`;
}

export function howToDecide(intervals: readonly PercentileInterval[]): string {
  const needed = intervals.map(({ seedsNeeded }) => seedsNeeded ?? Number.POSITIVE_INFINITY);
  const most = Math.max(...needed);
  if (Number.isFinite(most)) return `Run about ${seedCount(most)}`;
  return 'These samples do not show how many seeds are needed. Run more seeds, or leave a margin in the bound';
}
