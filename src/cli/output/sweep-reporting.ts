import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { commandVerdict, gateVerdict } from '../../core/verdicts/verdicts.ts';
import type { Changes, Subject } from '../../operations/jobs/subject.ts';
import type { Selection } from '../../operations/load/select.ts';
import type { Corpus } from '../../operations/store/corpus/corpus.ts';
import type { Rerun } from '../../operations/store/corpus/rerun.ts';
import type { ArtifactKeeper } from '../../operations/store/formats/artifact-keeper.ts';
import type { Origin } from '../../operations/store/formats/identity.ts';
import { furtherSeeds } from '../../operations/sweeps/further-seeds.ts';
import type { WorkerPool } from '../../operations/workers/pool.ts';
import { Stop } from '../../operations/workers/stop.ts';
import type { Provenance } from '../../report/reporters/json-report.ts';
import type { CommandOutcome } from '../exit-code.ts';
import { Reporting, type ReportingPlan } from './reporting.ts';
import { columnsOf, warn } from './terminal.ts';

// Code shared by `run` and `merge`: writing reports and handling `--keep`.

export interface SweepContext {
  readonly selection: Selection;
  readonly changes: Changes;
  readonly strict: boolean;
  readonly pool: WorkerPool;
}

/** @param kept the regressions of `--keep`, which are reported together with the sweep */
export function sweepReporting(
  { selection, changes, strict, pool }: SweepContext,
  kept: Rerun,
  artifacts: ArtifactKeeper,
  {
    origin,
    ...plan
  }: Pick<ReportingPlan, 'reporters' | 'painter' | 'quiet' | 'shard' | 'compare' | 'baselines' | 'hunt'> & {
    readonly origin: Origin | null;
  },
): Reporting {
  const subjects = [...selection.subjects, ...kept.subjects];
  return new Reporting({
    ...plan,
    columns: columnsOf(process.stdout),
    regressions: kept.results,
    skipped: selection.skipped ?? [],
    unmatched: selection.emptyPaths,
    provenance: origin === null ? undefined : provenanceOf(origin, kept),
    furtherSeeds: (results, stop) =>
      furtherSeeds(results, { subjects, identities: origin?.identities, strict, pool, stop }),
    explanations: async (failed, stop) => {
      const { explainFailures } = await import('../../operations/sweeps/explain-failures.ts');
      const artifactOf = (result: ScenarioResult) => artifacts.pathOf(result);
      return explainFailures(failed, { subjects, strict, jobs: pool.size, stop, pool, artifactOf, onWarning: warn });
    },
    player: async (results, { signal }) =>
      (await import('../../operations/load/player.ts')).playerFor(selectionOf(subjects), changes, results, {
        strict,
        signal,
        onWarning: warn,
      }),
  });
}

function provenanceOf({ build, runId, isSelection, identities }: Origin, kept: Rerun): Provenance {
  return {
    ofReport: { ...(build && { build }), ...(runId && { runId }), ...(isSelection && { isSelection }) },
    ofScenario: (result) => {
      const identity = identities.get(result.scenario);
      return { ...(identity && { identity }), ...(kept.results.includes(result) && { kept: true }) };
    },
  };
}

function selectionOf(subjects: readonly Subject[]): Selection {
  const sources = [...new Set(subjects.map(({ source }) => source))];
  return { subjects, scenarios: subjects.map(({ scenario }) => scenario), sources, emptyPaths: [] };
}

export async function corpusOf(keep: string | undefined): Promise<Corpus | null> {
  return keep === undefined
    ? null
    : new (await import('../../operations/store/corpus/corpus.ts')).Corpus(keep, '--keep');
}

/** Runs the stored regression scenarios, and logs one line for each. */
export async function runKept(
  corpus: Corpus | null,
  { strict, pool }: SweepContext,
  signal: AbortSignal,
): Promise<Rerun> {
  if (corpus === null) return { subjects: [], results: [] };
  const { regressionLines } = await import('../../operations/store/corpus/keep.ts');
  const kept = await corpus.run({ strict, pool, stop: new Stop(signal) });
  for (const line of regressionLines(kept)) warn(line);
  return kept;
}

/** Stores new failures as regression scenarios. */
export async function keepNew(
  corpus: Corpus | null,
  results: readonly ScenarioResult[],
  { selection, strict, pool }: SweepContext,
  signal: AbortSignal,
): Promise<void> {
  if (corpus === null) return;
  const { keepFailures } = await import('../../operations/store/corpus/keep.ts');
  await keepFailures(corpus, results, { ...selection, strict, pool, stop: new Stop(signal), onWarning: warn });
}

/** Returns the outcome of a sweep and of its comparison with a baseline. */
export function sweepOutcome(
  results: readonly ScenarioResult[],
  reporting: Reporting,
  { emptyPaths }: Selection,
): CommandOutcome {
  const isUnreliable = commandVerdict(results).isUnreliable || reporting.hunt?.isUnreliable === true;
  return { verdict: gateVerdict(results, reporting), isUnreliable, hasUnmatched: emptyPaths.length > 0 };
}
