// Finds single seeds that became much worse. A comparison of means overlooks a rare stall.

import { summaryIn } from '../../report/baseline/reported-run.ts';
import type { MetricComparison } from '../../report/results/comparison.ts';
import type { ReportedRun, ReportedScenario } from '../../report/results/reported-scenario.ts';

/** A seed is much worse if its worst sample is more than this many times the worst sample of the whole baseline. */
const FACTOR = 2;
/** A duration must also grow by more than this, because one more message or sync can double a short one. */
const LEAST_GROWTH_MS = 10;

export interface WorseSeed {
  readonly seed: number;
  /** The metrics in which the seed is much worse, starting with the one that moved most. */
  readonly metrics: readonly WorseSample[];
}

interface WorseSample extends Pick<MetricComparison, 'name' | 'unit'> {
  /** The seed's worst sample, and the worst of any seed in the baseline. */
  readonly value: number;
  readonly worstBefore: number;
  readonly ratio: number;
}

/** Returns the seeds that are much worse in a metric whose mean is not a regression, starting with the worst. */
export function worseSeeds(
  before: ReportedScenario,
  after: ReportedScenario,
  metrics: readonly MetricComparison[],
): readonly WorseSeed[] {
  const bySeed = new Map<number, WorseSample[]>();
  for (const metric of metrics.filter(({ outcome }) => outcome !== 'regression')) {
    const { name, unit } = metric;
    const worstBefore = worstOf(before.runs, metric);
    if (worstBefore === null) continue;
    for (const run of after.runs) {
      const value = worstOf([run], metric);
      if (value === null || (unit === 'ms' && Math.abs(value - worstBefore) <= LEAST_GROWTH_MS)) continue;
      const ratio = badness(value, metric) / badness(worstBefore, metric);
      if (ratio > FACTOR) bySeed.getOrInsert(run.seed, []).push({ name, unit, value, worstBefore, ratio });
    }
  }
  const byRatio = (a: WorseSample, b: WorseSample) => Number(b.ratio > a.ratio) - Number(b.ratio < a.ratio);
  return [...bySeed]
    .map(([seed, samples]) => ({ seed, metrics: samples.sort(byRatio) }))
    .sort((a, b) => byRatio(a.metrics[0]!, b.metrics[0]!));
}

/** A success rate is measured by its error rate, and a rate of work by its inverse. */
function badness(value: number, { unit, moreIsBetter }: MetricComparison): number {
  if (!moreIsBetter) return value;
  return unit === 'share' ? 1 - value : 1 / value;
}

function worstOf(runs: readonly ReportedRun[], { name, moreIsBetter }: MetricComparison): number | null {
  const values = runs.flatMap((run) => summaryIn(run, name)[moreIsBetter ? 'min' : 'max'] ?? []);
  return values.length === 0
    ? null
    : values.reduce((worst, value) => (moreIsBetter ? Math.min : Math.max)(worst, value));
}
