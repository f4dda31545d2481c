import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { TraceWindow } from '../../../core/runner/recording/trace-window.ts';
import { runSeedInterruptibly, type SeedRun } from '../../../core/runner/run.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { World } from '../../../core/sim/world.ts';
import { ChatterWatch } from '../programs/chatter-watch.ts';

/** How each seed of a sweep is run. */
export interface SeedOptions {
  readonly strict: boolean;
  readonly record?: boolean | TraceWindow;
  readonly withoutMetrics?: boolean;
  /** See `RunOptions`. */
  readonly awaitsRepairs?: boolean | undefined;
}

/** The outcome of one seed. Node states are removed from its violations; a recorded rerun provides them if needed. */
export interface SeedOutcome extends SeedRun {
  /** Describes where two runs of the seed diverged, if determinism is required. The sweep then ends. */
  readonly divergence: string | null;
}

/** Runs one seed once. */
export function* runOne(
  scenario: Scenario,
  seed: number,
  { strict, record = false, withoutMetrics = false, awaitsRepairs }: SeedOptions,
  warn?: (message: string) => void,
): Interruptible<SeedOutcome> {
  const observer =
    warn && capabilitiesOf(scenario.protocol).runsExecutables
      ? (world: World) => new ChatterWatch(world, warn)
      : undefined;
  const options = { strict, hashPayloads: strict, record, withoutMetrics, awaitsRepairs, observer };
  const { result: ran, record: recorded } = yield* runSeedInterruptibly(scenario, seed, options);
  const result = { ...ran, violations: ran.violations.map((violation) => ({ ...violation, status: {} })) };
  return { result, record: recorded, divergence: null };
}
