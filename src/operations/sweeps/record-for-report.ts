import { UsageError } from '../../core/options/usage-error.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { labelOf } from '../../report/label.ts';
import { seedsToWatch } from '../../report/page/sweep-page.ts';
import type { Subject } from '../jobs/subject.ts';
import type { OnWarning } from '../options.ts';
import { recordingOf } from '../store/formats/recording.ts';
import { basicJobs } from '../workers/jobs.ts';
import { withPool } from '../workers/pool.ts';

/** Each recording costs a rerun and adds to the size of the report. */
export const MOST_RECORDINGS = 10;

export interface RecordingPlan {
  readonly subjects: readonly Subject[];
  readonly strict: boolean;
  readonly signal: AbortSignal;
  readonly onWarning?: OnWarning | undefined;
}

/** Records one seed of each result whose runs a browser cannot simulate, with failures first. */
export async function recordForReport(
  results: readonly ScenarioResult[],
  { subjects, strict, signal, onWarning }: RecordingPlan,
): Promise<ReadonlyMap<ScenarioResult, { readonly seed: number; readonly recording: string }>> {
  const recordings = new Map<ScenarioResult, { readonly seed: number; readonly recording: string }>();
  const ordered = results.toSorted((a, b) => Number(a.verdict === 'pass') - Number(b.verdict === 'pass'));
  await withPool(undefined, { size: 1 }, async (pool) => {
    for (const result of ordered) {
      const { scenario } = result;
      const seed = seedsToWatch(result)[0]?.seed;
      if (seed === undefined || signal.aborted || recordings.size === MOST_RECORDINGS) continue;
      const skip = (why: string) =>
        onWarning?.(`note: ${labelOf(scenario)}: the report cannot play seed ${seed}. ${why}`);
      if (scenario.protocol.keepsRealTime?.(scenario.options) === true) {
        skip('A run in real time cannot be repeated. Record one with run --seed N --trace FILE, then use view FILE.');
        continue;
      }
      const subject = subjects.find((each) => each.scenario === scenario)!;
      try {
        const end = await pool.run(
          basicJobs.record,
          subject,
          { seed, strict, isForPage: true },
          { signal, graceMs: 0 },
        );
        if (end.kind !== 'done')
          skip(`The rerun of that seed did not finish${end.kind === 'lost' ? `: ${end.reason}` : ''}.`);
        else if (end.result.result.hash !== hashOf(result, seed))
          skip('Rerunning that seed produced a different trace.');
        else recordings.set(result, { seed, recording: recordingOf(scenario, end.result, strict) });
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        skip(error.message);
      }
    }
  });
  return recordings;
}

function hashOf({ runs }: ScenarioResult, seed: number): string | undefined {
  for (const run of runs) if (run.seed === seed) return run.hash;
  return undefined;
}
