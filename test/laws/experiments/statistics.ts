// Each test rejects a correct sample with a probability of about 0.0001. The seeds are fixed, so no test is flaky.
import { expect } from 'vitest';
import { groupBy, without } from '../model/collections.ts';
import { sum } from '../model/quantities.ts';

const KOLMOGOROV_LIMIT = 2.23;
const ONE_SIDED_Z = 3.72;
const TWO_SIDED_Z = 3.89;
const LEAST_SAMPLES = 20;

/** A cumulative distribution function. */
export type Cdf = (value: number) => number;

export function uniform(low: number, high: number): Cdf {
  return (value) => Math.min(1, Math.max(0, (value - low) / (high - low)));
}

export function exponential(mean: number, min = 0): Cdf {
  return (value) => (value < min ? 0 : 1 - Math.exp(-(value - min) / (mean - min)));
}

/** An approximation of the standard normal distribution, with an error below 0.001. */
export function standardNormal(z: number): number {
  return (1 + Math.tanh(Math.sqrt(2 / Math.PI) * (z + 0.044715 * z ** 3))) / 2;
}

/** The Kolmogorov-Smirnov test, for samples that were rounded to whole numbers. */
export function expectDistribution(samples: readonly number[], cdf: Cdf, label?: string): void {
  const { length } = samples;
  const sorted = samples.toSorted((a, b) => a - b);
  const distances = sorted.map((value, rank) =>
    Math.max((rank + 1) / length - cdf(value + 1), cdf(value - 1) - rank / length),
  );
  expect(length, label).toBeGreaterThanOrEqual(LEAST_SAMPLES);
  expect(Math.max(...distances) * Math.sqrt(length), label).toBeLessThan(KOLMOGOROV_LIMIT);
}

/** The chi-squared test. `weights` has every possible value. */
export function expectWeights(samples: readonly string[], weights: Readonly<Record<string, number>>, label = ''): void {
  const entries = Object.entries(weights);
  const groups = groupBy(samples, (sample) => sample);
  const totalWeight = sum(entries, ([, weight]) => weight);
  const statistic = sum(entries, ([value, weight]) => {
    const expected = (samples.length * weight) / totalWeight;
    return ((groups.get(value)?.length ?? 0) - expected) ** 2 / expected;
  });
  const counts = [...groups].map(([value, { length }]) => `${value}: ${length}`).join(', ');
  expect(samples.length, label).toBeGreaterThanOrEqual(LEAST_SAMPLES);
  expect(without([...groups.keys()], Object.keys(weights)), label).toEqual([]);
  expect(statistic, `${label} (${counts})`).toBeLessThan(chiSquaredLimit(Math.max(1, entries.length - 1)));
}

export function expectEven(samples: readonly string[], values: readonly string[], label?: string): void {
  expectWeights(samples, Object.fromEntries(values.map((value) => [value, 1])), label);
}

/** Checks the number of successes in independent trials. */
export function expectFraction(successes: number, trials: number, chance: number, label = ''): void {
  const tolerance = TWO_SIDED_Z * Math.sqrt(trials * chance * (1 - chance));
  expect(trials, label).toBeGreaterThanOrEqual(LEAST_SAMPLES);
  expect(Math.abs(successes - trials * chance), `${label} (${successes} of ${trials})`).toBeLessThanOrEqual(tolerance);
}

/** Checks a count that has a Poisson distribution. */
export function expectCount(count: number, mean: number): void {
  expect(Math.abs(count - mean), `${count} instead of ${mean}`).toBeLessThan(TWO_SIDED_Z * Math.sqrt(mean));
}

/** The approximation of Wilson and Hilferty. */
function chiSquaredLimit(degrees: number): number {
  const variance = 2 / (9 * degrees);
  return degrees * (1 - variance + ONE_SIDED_Z * Math.sqrt(variance)) ** 3;
}
