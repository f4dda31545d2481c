import {
  intervalOf,
  mean,
  pairedDifference,
  pValueOf,
  unpairedDifference,
} from '../../metrics/statistics/difference.js';
import { histogramOf } from '../../metrics/statistics/histogram.js';
import { toleranceOfWhole } from '../../report/baseline/dictated-time.js';
import type { MetricComparison } from '../../report/results/comparison.js';
import type { Series } from './series.js';
import { exceedsTolerance } from './tolerance.js';

/**
 * The significance level, which is the probability that chance alone makes a comparison report a significant change in
 * at least one metric.
 */
export const ALPHA = 0.01;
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
  const isPaired = hasPairs(series);
  const before = [...series.before.values()];
  const after = isPaired
    ? [...series.before.keys()].map((seed) => series.after.get(seed)!)
    : [...series.after.values()];
  const isGeometric = unit === 'ms' && [...before, ...after].every((value) => value > 0);
  const [scaledBefore, scaledAfter] = isGeometric ? [before.map(Math.log), after.map(Math.log)] : [before, after];
  const centre = (values: readonly number[]) => (isGeometric ? Math.exp(mean(values)) : mean(values));
  const base = centre(scaledBefore);
  const relative = (value: number) => (isGeometric ? Math.expm1(value) : value / (Math.abs(base) || 1));
  const difference = (isPaired ? pairedDifference : unpairedDifference)(scaledBefore, scaledAfter);
  const { low, high } = intervalOf(difference, ALPHA / Math.max(1, tests));
  // The interval is symmetric, but two fractions cannot differ by more than 100 %.
  const isFraction = unit === 'share' && [...before, ...after].every((value) => value >= 0 && value <= 1);
  const possible = (end: number) => (isFraction ? Math.min(1, Math.max(-1, end)) : end);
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
    after: centre(scaledAfter),
    isPaired,
    change,
    pValue,
    tolerance,
    outcome,
    worstSeed: outcome === 'worse' || outcome === 'regression' ? worstSeedOf(series, isPaired, replayOf) : null,
    histogram: histogramsOf(before, after),
  };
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

function hasPairs({ before, after }: Series): boolean {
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
