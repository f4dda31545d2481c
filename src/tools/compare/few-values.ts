// Decides when values that are too few for a statistical test need not make a comparison inconclusive.

import { mean } from '../../core/metrics/statistics/difference.ts';
import { dictatedFraction, toleranceOfWhole } from '../../report/baseline/dictated-time.ts';
import { summaryIn } from '../../report/baseline/reported-run.ts';
import type { ReportedRun, ReportedScenario } from '../../report/results/reported-scenario.ts';
import { exceedsTolerance } from './tolerance.ts';

/** A steady metric's frequency changes by less than this factor. */
const FACTOR = 2;
/** The tolerance if only one seed waits for the end of a fault. Its remaining time depends on the phase of a timer. */
const TOLERANCE_OF_ONE_WAIT = 0.5;

/**
 * Whether a metric shows no sign of a regression: it occurs about as often as before, no more of its samples are
 * unfinished, and both its mean and its worst sample are within the tolerance.
 */
export function isSteady(name: string, before: ReportedScenario, after: ReportedScenario, allowed: number): boolean {
  const [unit, moreIsBetter] = [after.units[name], after.moreIsBetter[name]];
  if (unit === undefined || moreIsBetter === undefined) return false;
  const [old, now] = [figuresOf(name, before, moreIsBetter), figuresOf(name, after, moreIsBetter)];
  if (old === null || now === null || now.unfinished > old.unfinished) return false;
  if (!isSimilar(old.seeds, now.seeds) || !isSimilar(old.samples, now.samples)) return false;
  const usual = toleranceOfWhole(allowed, before.dictated?.[name] ?? dictatedFraction(name, before));
  const tolerance = Math.min(usual, toleranceOfWaits(name, after, allowed, now.worst / (old.worst || 1)));
  return (['mean', 'worst'] as const).every((figure) => {
    const estimate = (now[figure] - old[figure]) / (Math.abs(old[figure]) || 1);
    const change = { estimate, low: estimate, high: estimate };
    return !exceedsTolerance({ unit, moreIsBetter, before: old[figure], change, tolerance });
  });
}

function isSimilar(one: number, other: number): boolean {
  return Math.max(one, other) < FACTOR * Math.min(one, other);
}

/**
 * Returns the tolerance of the seeds that wait for the end of a fault. The usual one is an average, which the seeds with
 * a short wait widen.
 *
 * @param growth the factor by which the worst sample has grown
 */
function toleranceOfWaits(name: string, after: ReportedScenario, allowed: number, growth: number): number {
  // A baseline file has only the mean of its seeds, so one of them may be wholly dictated.
  if (after.dictated?.[name] !== undefined) return toleranceOfWhole(allowed, 1);
  const fractions = after.runs.map((run) => dictatedFraction(name, { runs: [run] })).filter((each) => each > 0);
  const dictatedBefore = growth * fractions.reduce((most, each) => Math.max(most, each), 0);
  const tolerance = fractions.length === 1 ? Math.max(allowed, TOLERANCE_OF_ONE_WAIT) : allowed;
  return toleranceOfWhole(tolerance, dictatedBefore);
}

/** The counts are averages over all seeds, because the reports may differ in their numbers of seeds. */
function figuresOf(name: string, { runs }: ReportedScenario, moreIsBetter: boolean) {
  const all = runs.map((run) => summaryIn(run, name));
  const means = all.flatMap((each) => each.mean ?? []);
  if (means.length === 0) return null;
  const extremes = all.flatMap(({ min, max }) => (moreIsBetter ? min : max) ?? []);
  return {
    seeds: means.length / runs.length,
    samples: all.reduce((sum, { count }) => sum + count, 0) / runs.length,
    unfinished: all.reduce((sum, { censored }) => sum + censored, 0) / runs.length,
    mean: mean(means),
    worst: extremes.reduce((worst, value) => (moreIsBetter ? Math.min : Math.max)(worst, value)),
  };
}

/** Whether both reports have the same seeds and trace hashes, and the same values of each metric that kept its definition. */
export function isRepeated(before: ReportedScenario, after: ReportedScenario): boolean {
  const names = Object.keys(before.units).filter(
    (name) => before.metricRevisions[name] === after.metricRevisions[name],
  );
  const keyOf = (run: ReportedRun) => JSON.stringify([run.seed, run.hash, names.map((name) => summaryIn(run, name))]);
  const keys = new Set(before.runs.map(keyOf));
  return keys.size === after.runs.length && after.runs.every((run) => run.hash !== undefined && keys.has(keyOf(run)));
}
