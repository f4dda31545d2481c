import { UsageError } from '../../core/options/usage-error.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { withoutPause } from '../../core/runner/turns.ts';
import type { LayersInput } from '../../core/scenario/layers/layers.ts';
import { countSeeds } from '../../core/scenario/sections/seeds.ts';
import { Collector } from '../../operations/jobs/seeds/collector.ts';
import { planReruns } from '../../operations/jobs/seeds/rerun-plan.ts';
import { withReruns } from '../../operations/jobs/seeds/reruns.ts';
import { runOne } from '../../operations/jobs/seeds/run-one.ts';
import { eachSeed, selectSeeds } from '../../operations/jobs/seeds/seeds.ts';
import { scenariosIn } from './witness.ts';

/** The maximum number of seeds per variant. A page keeps the result of every run in memory. */
const MOST_SEEDS = 500;

export interface SweepOptions {
  readonly onProgress?: (fraction: number) => void;
  /** The number of failing seeds after which the sweep stops. */
  readonly maxFailures?: number;
}

/**
 * Runs all seeds of all variants in this thread, with the reruns and the collector that `splitbrain run` uses.
 *
 * @throws InvalidScenario, or UsageError if only the command line can run the scenario
 */
export function sweep(
  input: LayersInput,
  custom?: ProtocolDefinition,
  { onProgress, maxFailures = Number.POSITIVE_INFINITY }: SweepOptions = {},
): readonly ScenarioResult[] {
  const scenarios = scenariosIn(input, custom);
  if (scenarios.some(({ find }) => find !== undefined))
    throw new UsageError("A search cannot run here. Remove 'find', or use splitbrain run.");
  const counts = scenarios.map(({ run }) => countSeeds(run.seeds));
  const most = Math.max(...counts);
  if (most > MOST_SEEDS)
    throw new UsageError(`The scenario has ${most} seeds. Choose at most ${MOST_SEEDS}, or use splitbrain run.`);
  const total = counts.reduce((sum, count) => sum + count, 0);
  const jobs = scenarios.map((scenario) => ({ scenario, seeds: selectSeeds(scenario.run.seeds, {}) }));
  const collector = new Collector(jobs, { maxFailures, fewerWillDo: () => false });
  for (const [index, { scenario, seeds }] of jobs.entries()) {
    const planned = { scenario, seeds, isUserCode: custom !== undefined, strict: false, checkDeterminism: false };
    for (const seed of eachSeed(seeds.ranges)) {
      if (collector.isDone) break;
      const outcome = withoutPause(runOne(scenario, seed, planned));
      collector.take(index, withoutPause(withReruns(outcome, scenario, planReruns([seed], planned)[seed]!)));
      onProgress?.(collector.seedsRun / total);
    }
  }
  collector.end();
  return collector.results;
}
