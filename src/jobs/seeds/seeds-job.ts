import type { Job } from '../job.js';
import { runOne, type SeedOptions, type SeedOutcome } from './run-one.js';

export interface SeedsInput extends SeedOptions {
  readonly seeds: readonly number[];
  /** A seed that is run repeatedly, to detect state that a user's protocol keeps between runs. */
  readonly sample: number | null;
  /** If true, the job also sends updates of the type `EarlyWarning`. */
  readonly warnsEarly?: boolean;
}

/** A warning about a seed that is still running. */
export interface EarlyWarning {
  readonly warning: string;
}

/** Runs seeds in order and yields the outcome of each. */
export const seedsJob: Job<SeedsInput, SeedOutcome, void> = function* ({ scenario }, input, { report }) {
  const warn = input.warnsEarly ? (warning: string) => report?.({ warning } satisfies EarlyWarning) : undefined;
  for (const seed of input.seeds) {
    yield 'events';
    yield yield* runOne(scenario, seed, input, seed === input.sample, warn);
  }
};
