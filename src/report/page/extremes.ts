// Finds the runs behind the maxima and minima of a sweep, so that the HTML report can open them.
import { latencyRangesOf } from '../../core/metrics/availability/operation-latency.ts';
import { NO_FAULT } from '../../core/metrics/metric.ts';
import type { RunResult, ScenarioResult } from '../../core/runner/scenario-result.ts';

/** The seed of a figure, and the start of the measured period if it has one. */
export interface Sighting {
  readonly seed: number;
  readonly atUs?: number | undefined;
}

export type Extreme = 'min' | 'max';

interface Seen extends Sighting {
  readonly metric: string;
  /** The fault entry to which the sample belongs. */
  readonly entry: string;
  readonly value: number;
}

/** Returns the run with the lowest or highest sample of a metric, optionally among those of some fault entries. */
export type FindExtreme = (metric: string, extreme: Extreme, entries?: ReadonlySet<string>) => Sighting | undefined;

export function isExtreme(statistic: unknown): statistic is Extreme {
  return statistic === 'min' || statistic === 'max';
}

/** Reads the runs once, because a large sweep keeps them on disk. */
export function extremesOf({
  runs,
  evidence,
}: Pick<ScenarioResult, 'evidence'> & { readonly runs: Iterable<RunResult> }): FindExtreme {
  const extremes = new Map<string, Record<Extreme, Seen>>();
  for (const run of runs) {
    for (const seen of samplesOf(run)) {
      const known = extremes.getOrInsertComputed(`${seen.metric} ${seen.entry}`, () => ({ min: seen, max: seen }));
      if (seen.value < known.min.value) known.min = seen;
      if (seen.value > known.max.value) known.max = seen;
    }
  }
  return (name, extreme, entries) => {
    const ascending = [...extremes.values()]
      .map((each) => each[extreme])
      .filter(({ metric, entry }) => metric === evidence.samples.meaningOf(name) && (entries?.has(entry) ?? true))
      .sort((a, b) => a.value - b.value);
    const found = ascending.at(extreme === 'min' ? 0 : -1);
    return found && { seed: found.seed, atUs: found.atUs };
  };
}

function* samplesOf(run: RunResult): Iterable<Seen> {
  const { seed, faults, metrics } = run;
  const entries = new Map<number | null, string>(faults.map(({ id, entry }) => [id, entry]));
  for (const [metric, samples] of Object.entries(metrics)) {
    for (const { value, observedUs, fault, period } of samples) {
      // Reports print an unfinished sample as the time that it had lasted.
      const known = value ?? observedUs ?? Number.POSITIVE_INFINITY;
      yield { seed, atUs: period?.fromUs, metric, entry: entries.get(fault) ?? NO_FAULT, value: known };
    }
  }
  for (const [metric, { minUs, maxUs }] of Object.entries(latencyRangesOf(run)))
    for (const value of [minUs, maxUs]) yield { seed, metric, entry: NO_FAULT, value };
}
