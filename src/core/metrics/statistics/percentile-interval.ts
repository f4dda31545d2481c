// Confidence limits for a percentile, from order statistics. They assume nothing about the shape of the distribution,
// and use only operations that IEEE 754 specifies exactly.

import type { Interval } from './intervals.ts';
import { type CountedValues, type Unit, valueAtRank } from './statistics.ts';

/** A binomial probability is ignored if it is below this fraction of the largest one. */
const NEGLIGIBLE = 1e-20;

/** The number of samples that each seed has contributed to one metric. */
export class SeedSizes {
  private samples = 0;
  private squares = 0;

  add(samples: number): void {
    this.samples += samples;
    this.squares += samples * samples;
  }

  /**
   * The number of independent samples that the seeds are worth if all the samples of a seed rise and fall together
   * (Kish's effective sample size). It is the number of seeds if they have equally many samples, and otherwise less.
   */
  get effectiveSeeds(): number {
    return this.samples === 0 ? 0 : (this.samples * this.samples) / this.squares;
  }
}

/** The samples of all seeds, of which there must be at least one. */
export interface PooledSamples {
  /** Each censored sample has the lowest value that it can have. */
  readonly lowest: CountedValues;
  /** Each censored sample is infinite. */
  readonly highest: CountedValues;
  readonly count: number;
  readonly unit: Unit;
}

export interface PercentileQuestion {
  /** Above 0 and below 100. */
  readonly percent: number;
  /** The probability with which each of the two limits holds, above 0.5 and below 1. */
  readonly confidence: number;
}

/**
 * Returns the limits of a percentile in the metric's unit. A limit is infinite if the seeds are too few to give one.
 * The limits are exact if each seed has one sample. Otherwise, the pooled samples are divided in ascending order into
 * one equal group per seed, and each limit is the outer end of its group.
 *
 * @param seeds the effective number of seeds, as a whole number
 */
export function percentileInterval(
  { lowest, highest, count, unit }: PooledSamples,
  { percent, confidence }: PercentileQuestion,
  seeds: number,
): Interval {
  const { fewest, most } = plausibleCounts(seeds, percent / 100, 1 - confidence);
  const scale = unit === 'ms' ? 1000 : 1;
  const lowRank = Math.floor(((fewest - 1) * count) / seeds) + 1;
  const highRank = Math.ceil(((most + 1) * count) / seeds);
  return {
    low: fewest === 0 ? Number.NEGATIVE_INFINITY : valueAtRank(lowest, lowRank) / scale,
    high: most === seeds ? Number.POSITIVE_INFINITY : valueAtRank(highest, highRank) / scale,
  };
}

/** The narrowest range of binomial counts such that each of the two tails outside it has a probability of at most `risk`. */
function plausibleCounts(trials: number, chance: number, risk: number): { fewest: number; most: number } {
  const mode = Math.min(trials, Math.floor((trials + 1) * chance));
  const odds = chance / (1 - chance);
  // The weights are relative to that of the mode, so that they cannot underflow however many trials there are.
  const below = tailWeights(mode, (step) => (mode - step) / ((trials - mode + step + 1) * odds));
  const above = tailWeights(trials - mode, (step) => ((trials - mode - step) * odds) / (mode + step + 1));
  const weights = [...below.toReversed(), 1, ...above];
  const allowed = risk * weights.reduce((sum, weight) => sum + weight, 0);
  return {
    fewest: mode - below.length + countWithin(weights, allowed),
    most: mode + above.length - countWithin(weights.toReversed(), allowed),
  };
}

/** @param ratioAt the ratio of the next weight to the one that is `step` counts from the mode */
function tailWeights(length: number, ratioAt: (step: number) => number): readonly number[] {
  const weights: number[] = [];
  let weight = 1;
  while (weights.length < length && weight > NEGLIGIBLE) {
    weight *= ratioAt(weights.length);
    weights.push(weight);
  }
  return weights;
}

/** The number of leading weights whose sum does not exceed `allowed`. */
function countWithin(weights: readonly number[], allowed: number): number {
  let sum = 0;
  return weights.findIndex((weight) => {
    sum += weight;
    return sum > allowed;
  });
}
