import type { Isolation, Job } from '../job.ts';
import type { RerunPlan } from './rerun-plan.ts';
import { withReruns } from './reruns.ts';
import { runOne, type SeedOptions, type SeedOutcome } from './run-one.ts';

export interface SeedsInput extends SeedOptions {
  readonly seeds: readonly number[];
  readonly reruns: RerunPlan;
  /** If true, the job also sends updates of the type `EarlyWarning`. */
  readonly warnsEarly?: boolean;
}

/** A warning about a seed that is still running. */
export interface EarlyWarning {
  readonly warning: string;
}

/**
 * Runs seeds in order and yields the outcome of each.
 *
 * @param isolation used by the reruns that detect nodes that share variables
 */
export const seedsJob = (isolation: Isolation | null): Job<SeedsInput, SeedOutcome, void> =>
  function* ({ scenario }, input, { report }) {
    const warn = input.warnsEarly ? (warning: string) => report?.({ warning } satisfies EarlyWarning) : undefined;
    for (const seed of input.seeds) {
      yield 'events';
      const outcome = yield* runOne(scenario, seed, input, warn);
      yield yield* withReruns(outcome, scenario, input.reruns[seed] ?? [], isolation);
    }
  };
