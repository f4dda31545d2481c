// Tests a metric that few seeds have. Other random draws alone often move such a metric by more than its tolerance.

import { dictatedFraction } from '../../report/baseline/dictated-time.ts';
import { summaryIn } from '../../report/baseline/reported-run.ts';
import type { ReportedScenario, SampleSummary } from '../../report/results/reported-scenario.ts';
import { chanceOfChange, hasPairs, seemsWorse } from './compare-metric.ts';
import { withAllRuns } from './doubts.ts';
import { type Series, seriesOf, valuesOf } from './series.ts';

/** About this fraction of the comparisons of an unchanged system is inconclusive because of a rare metric. */
export const RARE_LEVEL = 0.01;
/** Fewer values than these say nothing about their variance. */
const LEAST = { pairs: 3, inBothReports: 4 } as const;
/** Values that are too few for a test may double. */
const TOLERANCE_WITHOUT_TEST = 1;

/** The results of one scenario in two reports. */
export interface Reports {
  readonly before: ReportedScenario;
  readonly after: ReportedScenario;
}

/** Returns the metrics that have changed, but that too few seeds have for the usual test. */
export function rareMetricsOf({ before, after }: Reports): readonly string[] {
  const { unmeasured, rare } = seriesOf(before, after);
  return [...unmeasured, ...rare];
}

/**
 * Whether chance explains how a rare metric has changed: in its number of samples, in that of its unfinished samples,
 * and in its mean.
 *
 * @param level the metric's part of `RARE_LEVEL`. The mean gets half of it, and the two counts share the rest.
 */
export function isWithinChance(name: string, reports: Reports, tolerance: number, level: number): boolean {
  const { before, after } = reports;
  const unit = after.units[name] ?? before.units[name];
  const moreIsBetter = after.moreIsBetter[name] ?? before.moreIsBetter[name];
  if (unit === undefined || moreIsBetter === undefined || !areOtherSeedsChanged(name, reports)) return false;
  const seriesFrom = (field: keyof SampleSummary, current = withAllRuns(after)): Series => ({
    name,
    unit: field === 'mean' ? unit : 'count',
    moreIsBetter,
    isPooled: true,
    dictated: before.dictated?.[name] ?? dictatedFraction(name, before),
    before: valuesOf(before, (run) => summaryIn(run, name)[field]),
    after: valuesOf(current, (run) => summaryIn(run, name)[field]),
  });
  if ([seriesFrom('count'), seriesFrom('censored')].some((counts) => chanceOfChange(counts) < level / 4)) return false;
  const own = seriesFrom('mean', after);
  const isPaired = hasPairs(own) && own.before.size >= LEAST.pairs;
  const means = isPaired ? own : seriesFrom('mean');
  if (means.before.size === 0 || means.after.size === 0) return true;
  const isTestable = hasPairs(means) ? isPaired : means.before.size + means.after.size >= LEAST.inBothReports;
  if (!isTestable) return !seemsWorse(means, Math.max(tolerance, TOLERANCE_WITHOUT_TEST));
  return !seemsWorse(means, tolerance) || chanceOfChange(means) >= level / 2;
}

/** If the seeds without the metric run as before, the change is confined to the rare case, and is no accident. */
function areOtherSeedsChanged(name: string, { before, after }: Reports): boolean {
  const hashes = new Map(before.runs.map(({ seed, hash }) => [seed, hash]));
  const others = after.runs.filter((run) => summaryIn(run, name).count === 0);
  const changed = others.filter(({ seed, hash }) => hash !== hashes.get(seed));
  return 2 * changed.length > others.length;
}
