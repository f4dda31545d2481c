import { version } from '../../core/base/version.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { MemoryStore } from '../../core/runner/sweep/sweep.ts';
import type { SeedRange } from '../../core/scenario/scenario.ts';
import { type JsonObject, reportDocument } from '../../report/reporters/json-report.ts';
import type { Subject } from '../jobs/subject.ts';
import type { Origin } from '../store/formats/identity.ts';
import type { WorkerPool } from '../workers/pool.ts';
import type { Stop } from '../workers/stop.ts';
import { runScenarios } from './run-scenarios.ts';

/**
 * Runs more seeds of the scenario at a position in a report, and returns their JSON report. Returns null if the command
 * was stopped before any of them had run, or if the report comes from other code.
 */
export type FurtherSeeds = (position: number, seeds: SeedRange) => Promise<JsonObject | null>;

interface FurtherPlan {
  readonly subjects: readonly Subject[];
  readonly identities: Origin['identities'] | undefined;
  readonly strict: boolean;
  readonly pool: WorkerPool;
  readonly stop: Stop;
}

export function furtherSeeds(
  results: readonly ScenarioResult[],
  { subjects, identities, ...plan }: FurtherPlan,
): FurtherSeeds {
  return async (position, range) => {
    const { scenario, ranBy } = results[position]!;
    const subject = subjects.find((each) => each.scenario === scenario)!;
    // Shards may have run other code than this machine has.
    const { protocol } = await (await import('../store/formats/identity.ts')).identityOf(subject);
    if (ranBy !== undefined || protocol !== identities?.get(scenario)?.protocol) return null;
    const further = await runScenarios([{ subject, seeds: { ranges: [range], partial: true } }], {
      ...plan,
      jobs: plan.pool.size,
      record: false,
      checkDeterminism: false,
      maxFailures: 1,
      createStore: () => new MemoryStore(),
    });
    return further.seedsRun === 0 ? null : reportDocument(further.results, { version });
  };
}
