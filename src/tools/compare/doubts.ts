// Decides about important figures that seem worse than their tolerance allows, although the change is not significant.

import { metricsOf } from '../../core/metrics/registry.ts';
import type { SeedRange } from '../../core/scenario/scenario.ts';
import type { MetricComparison } from '../../report/results/comparison.ts';
import type { ReportedScenario } from '../../report/results/reported-scenario.ts';
import { chanceOfChange, relativeErrorOf } from './compare-metric.ts';
import { isListed, type Series, seriesOf } from './series.ts';
import { exceedsTolerance } from './tolerance.ts';

/** At most this fraction of the comparisons of an unchanged system has an undecided figure. */
const DOUBT_LEVEL = 0.02;
/** A baseline with fewer seeds is so noisy that `DOUBT_LEVEL` would excuse a large change. Each figure then gets this level. */
const SMALL_BASELINE = { seeds: 20, level: 0.05 } as const;
/** The further seeds for each seed of a sweep. More would add little, because the baseline's own noise remains. */
const FURTHER_SEEDS = 3;

const IMPORTANT: ReadonlySet<string> = new Set(
  metricsOf({}).flatMap(({ name, mainFigure, furtherFigure }) => ((mainFigure ?? furtherFigure) ? [name] : [])),
);

/** Whether a metric is one of the figures that sum up a scenario, or one that the scenario lists. */
export function isImportant(metric: string, scenario: ReportedScenario): boolean {
  return IMPORTANT.has(metric) || isListed(metric, scenario);
}

/**
 * Returns the p-value below which a change is not put down to chance.
 *
 * @param figures the number of important figures in the whole comparison that chance could move beyond their tolerance
 */
export function doubtLevelOf({ runs }: ReportedScenario, figures: number): number {
  return runs.length < SMALL_BASELINE.seeds ? SMALL_BASELINE.level : DOUBT_LEVEL / Math.max(1, figures);
}

/** Marks an important figure whose estimate exceeds the tolerance without being significant. */
export function withDoubt(metric: MetricComparison, series: Series, level: number): MetricComparison {
  if (metric.outcome !== 'unchanged' || !exceedsTolerance(metric)) return metric;
  return { ...metric, doubt: chanceOfChange(series) < level ? 'undecided' : 'within-noise' };
}

/** Returns the seeds that follow those of a scenario. */
export function furtherSeedsOf({ runs }: ReportedScenario): SeedRange {
  const count = FURTHER_SEEDS * runs.length;
  const highest = runs.reduce((most, { seed }) => Math.max(most, seed), 0);
  const first = Number.isSafeInteger(highest + count) ? highest + 1 : 1;
  return { first, last: first + count - 1 };
}

/** Returns a scenario whose runs include its further seeds. */
export function withAllRuns(scenario: ReportedScenario): ReportedScenario {
  return { ...scenario, runs: [...scenario.runs, ...(scenario.furtherRuns ?? [])] };
}

/** Adds the further seeds to each series that they make more precise. Paired seeds can be more precise alone. */
export function withFurtherSeeds(
  own: readonly Series[],
  before: ReportedScenario,
  after: ReportedScenario,
): readonly Series[] {
  if (after.furtherRuns === undefined) return own;
  const all = seriesOf(before, withAllRuns(after)).series;
  return own.map((series) => {
    const longer = all.find(({ name }) => name === series.name);
    const extended = longer && { ...longer, isPooled: true };
    return extended && relativeErrorOf(extended) < relativeErrorOf(series) ? extended : series;
  });
}
