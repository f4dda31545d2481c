import type { Job } from '../job.js';
import { runOne, type SeedOptions, type SeedOutcome } from './run-one.js';

export interface SeedsInput extends SeedOptions {
  readonly seeds: readonly number[];
  /** A seed that is run repeatedly, to detect state that a user's protocol keeps between runs. */
  readonly sample: number | null;
}

/** Runs seeds in order and yields the outcome of each. */
export const seedsJob: Job<SeedsInput, SeedOutcome, void> = function* ({ scenario }, input) {
  for (const seed of input.seeds) {
    yield 'events';
    yield yield* runOne(scenario, seed, input, seed === input.sample);
  }
};
