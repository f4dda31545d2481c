// Tests whether a minority of seeds has become much slower. Such seeds raise the variance as well as the mean, so a
// t-test overlooks them.

import type { MetricComparison } from '../../report/results/comparison.ts';
import { ALPHA, compareMetric, type MetricPlan } from './compare-metric.ts';
import { type Series, SLOW_SEEDS } from './series.ts';
import type { WorseSeed } from './worse-seeds.ts';

/** The tests of means are two-sided, so they spend only half of `ALPHA` on regressions. This test gets the rest. */
const LEVEL = ALPHA / 2;
/** The number of rates at which the probability of an outcome is evaluated. */
const GRID = 200;

/**
 * Returns a regression if more seeds are much slower than the whole baseline than chance can explain.
 *
 * @param plan `tests` counts scenarios, because one stall shows in all durations of its scenario
 */
export function slowSeeds(series: Series, worse: readonly WorseSeed[], plan: MetricPlan): MetricComparison | null {
  const { name, unit, before, after } = series;
  const slow = worse.filter(({ metrics }) =>
    metrics.some((each) => each.name === name && each.ratio > 1 + plan.tolerance),
  );
  if (unit !== 'ms' || slow.length === 0) return null;
  const pValue = chanceOfOnlyNew(slow.length, before.size, after.size) * Math.max(1, plan.tests);
  if (pValue >= LEVEL) return null;
  const seeds = new Set(slow.map(({ seed }) => seed));
  const fractions: Series = {
    name: name + SLOW_SEEDS,
    unit: 'share',
    moreIsBetter: false,
    before: new Map(before.keys().map((seed) => [seed, 0])),
    after: new Map(after.keys().map((seed) => [seed, Number(seeds.has(seed))])),
  };
  const estimate = slow.length / after.size;
  const change = { estimate, low: estimate, high: estimate };
  return { ...compareMetric(fractions, plan), change, pValue, outcome: 'regression', worstSeed: null };
}

/**
 * The probability that an event occurs in no seed of the baseline but in at least `count` new seeds, although its rate
 * is the same in both. The rate is unknown, so this is the maximum over all rates.
 */
export function chanceOfOnlyNew(count: number, baselineSeeds: number, newSeeds: number): number {
  // At a higher rate, the event would nearly always occur in the baseline too.
  const highestRate = Math.min(1, (2 * count) / baselineSeeds);
  const rates = Array.from({ length: GRID }, (_, index) => (highestRate * (index + 0.5)) / GRID);
  return Math.max(...rates.map((rate) => Math.exp(baselineSeeds * Math.log1p(-rate)) * atLeast(count, newSeeds, rate)));
}

/** The upper tail of the binomial distribution. Logarithms keep the terms from underflowing. */
function atLeast(count: number, trials: number, rate: number): number {
  let logTerm = trials * Math.log1p(-rate);
  let fewer = 0;
  for (let successes = 0; successes < count; successes += 1) {
    fewer += Math.exp(logTerm);
    logTerm += Math.log(((trials - successes) / (successes + 1)) * (rate / (1 - rate)));
  }
  return Math.max(0, 1 - fewer);
}
