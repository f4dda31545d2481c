import {
  intervalOf,
  mean,
  pairedDifference,
  pooledDifference,
  pValueOf,
  unpairedDifference,
} from '../../core/metrics/statistics/difference.ts';
import { histogramOf } from '../../core/metrics/statistics/histogram.ts';
import { toleranceOfWhole } from '../../report/baseline/dictated-time.ts';
import type { MetricComparison } from '../../report/results/comparison.ts';
import type { Series } from './series.ts';
import { exceedsTolerance } from './tolerance.ts';

/**
 * The significance level, which is the probability that chance alone makes a comparison report a significant change in
 * at least one metric.
 */
export const ALPHA = 0.01;
/** Chance hardly ever moves an estimate by more than this many standard errors. */
const NOISE = 3;
const BINS = 30;

export interface MetricPlan {
  /** The number of tests that share `ALPHA` (Bonferroni's correction). */
  readonly tests: number;
  readonly tolerance: number;
  readonly replayOf: (seed: number) => string;
}

export function compareMetric(series: Series, plan: MetricPlan): MetricComparison {
  const { tests, replayOf } = plan;
  const { name, unit, moreIsBetter, dictated = 0 } = series;
  const tolerance = toleranceOfWhole(plan.tolerance, dictated);
  const { isPaired, isGeometric, before, after, base, centreAfter, difference, relative } = testOf(series);
  const { low, high } = intervalOf(difference, ALPHA / Math.max(1, tests));
  // The interval is symmetric, but a count cannot fall below 0, and a fraction cannot rise above 100 %.
  const values = [...before, ...after];
  const least = !isGeometric && values.every((value) => value >= 0) ? -base : Number.NEGATIVE_INFINITY;
  const most = unit === 'share' && values.every((value) => value <= 1) ? 1 - base : Number.POSITIVE_INFINITY;
  const possible = (end: number) => Math.min(most, Math.max(least, end));
  const change = {
    estimate: relative(difference.estimate),
    low: relative(possible(low)),
    high: relative(possible(high)),
  };
  const pValue = Math.min(1, pValueOf(difference) * Math.max(1, tests));
  const worsening = moreIsBetter ? -change.estimate : change.estimate;
  const isTolerated = !exceedsTolerance({ unit, moreIsBetter, before: base, change, tolerance });
  const isUnchanged = pValue >= ALPHA || (series.isRedefined === true && worsening < 0);
  const outcome = isUnchanged ? 'unchanged' : worsening < 0 ? 'better' : isTolerated ? 'worse' : 'regression';
  return {
    name,
    unit,
    moreIsBetter,
    mean: isGeometric ? 'geometric' : 'arithmetic',
    before: base,
    after: centreAfter,
    isPaired,
    change,
    pValue,
    tolerance,
    outcome,
    worstSeed: outcome === 'worse' || outcome === 'regression' ? worstSeedOf(series, isPaired, replayOf) : null,
    histogram: histogramsOf(before, after),
  };
}

/** Chooses the scale and the statistical test that fit a series, and applies them. */
function testOf(series: Series) {
  const isPaired = hasPairs(series);
  const before = [...series.before.values()];
  const after = isPaired
    ? [...series.before.keys()].map((seed) => series.after.get(seed)!)
    : [...series.after.values()];
  const isGeometric = series.unit === 'ms' && [...before, ...after].every((value) => value > 0);
  const [scaledBefore, scaledAfter] = isGeometric ? [before.map(Math.log), after.map(Math.log)] : [before, after];
  const centre = (values: readonly number[]) => (isGeometric ? Math.exp(mean(values)) : mean(values));
  const unpaired = series.isPooled ? pooledDifference : unpairedDifference;
  const difference = (isPaired ? pairedDifference : unpaired)(scaledBefore, scaledAfter);
  const [base, centreAfter] = [centre(scaledBefore), centre(scaledAfter)];
  const relative = (value: number) => (isGeometric ? Math.expm1(value) : value / (Math.abs(base) || 1));
  return { isPaired, isGeometric, before, after, base, centreAfter, difference, relative };
}

/** The standard error of a change, as a fraction of the baseline's value. If that is 0, it is in the metric's unit. */
export function relativeErrorOf(series: Series): number {
  const { isGeometric, base, difference } = testOf(series);
  return difference.standardError / (isGeometric ? 1 : Math.abs(base) || 1);
}

/** Whether the estimate of a change is worse than the tolerance allows. */
export function seemsWorse(series: Series, tolerance: number): boolean {
  const { base, difference, relative } = testOf(series);
  return isTooLarge(series, base, relative(difference.estimate), tolerance);
}

/** Whether chance alone could move the estimate beyond the tolerance. */
export function isNoisy(series: Series, tolerance: number): boolean {
  const { base, difference, relative } = testOf(series);
  const noise = NOISE * difference.standardError;
  return isTooLarge(series, base, relative(series.moreIsBetter ? -noise : noise), tolerance);
}

function isTooLarge({ unit, moreIsBetter, dictated = 0 }: Series, before: number, estimate: number, allowed: number) {
  const change = { estimate, low: estimate, high: estimate };
  return exceedsTolerance({ unit, moreIsBetter, before, change, tolerance: toleranceOfWhole(allowed, dictated) });
}

/** The one-sided p-value of a change, without a correction for other tests. */
export function chanceOfChange(series: Series): number {
  return pValueOf(testOf(series).difference) / 2;
}

/**
 * Returns true if a statistical test could detect a change. Runs are deterministic, so most metrics of an unchanged
 * scenario are identical in both reports.
 */
export function isTestable(series: Series): boolean {
  const { before, after } = series;
  if (hasPairs(series)) return [...before].some(([seed, value]) => after.get(seed) !== value);
  return new Set([...before.values(), ...after.values()]).size > 1;
}

export function hasPairs({ before, after }: Series): boolean {
  return before.size === after.size && before.keys().every((seed) => after.has(seed));
}

function worstSeedOf({ before, after, moreIsBetter }: Series, isPaired: boolean, replayOf: MetricPlan['replayOf']) {
  const seeds = [...after].map(([seed, value]) => ({
    seed,
    before: isPaired ? before.get(seed)! : null,
    after: value,
  }));
  const badness = (each: (typeof seeds)[number]) => (moreIsBetter ? -1 : 1) * (each.after - (each.before ?? 0));
  const worst = seeds.reduce((most, each) => (badness(each) > badness(most) ? each : most));
  return { ...worst, replay: replayOf(worst.seed) };
}

function histogramsOf(before: readonly number[], after: readonly number[]): MetricComparison['histogram'] {
  // Both histograms receive the values of both reports so that they get the same bins. Each histogram counts only the
  // values of its own report.
  const all = [...before.map((value) => [value, 0] as const), ...after.map((value) => [value, 1] as const)];
  all.sort(([a], [b]) => a - b);
  const values = Float64Array.from(all, ([value]) => value);
  const binsOf = (side: number) =>
    histogramOf({ values, counts: Float64Array.from(all, ([, of]) => Number(of === side)) }, BINS).bins;
  const [first, second] = [binsOf(0), binsOf(1)];
  return {
    from: first[0]!.from,
    to: values[0] === values.at(-1) ? values[0]! : first.at(-1)!.to,
    before: first.map(({ count }) => count),
    after: second.map(({ count }) => count),
  };
}
