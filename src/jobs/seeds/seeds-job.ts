import type { Job } from '../job.js';
import { runOne, type SeedOptions, type SeedOutcome } from './run-one.js';

export interface SeedsInput extends SeedOptions {
  readonly seeds: readonly number[];
  /** A seed that is run repeatedly, to detect state that a user's protocol keeps between runs. */
  readonly sample: number | null;
}

/** Runs seeds in order and yields the outcome of each. */
export const seedsJob: Job<SeedsInput, SeedOutcome, void> = function* ({ scenario, isUserCode }, input) {
  for (const seed of input.seeds) {
    yield 'events';
    yield yield* runOne(scenario, seed, isUserCode ? { ...input, userCode: true } : input, seed === input.sample);
  }
};
