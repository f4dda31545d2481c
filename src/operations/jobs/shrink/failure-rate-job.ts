import type { Job } from '../job.ts';
import { Trial, type Wanted } from './trial.ts';

export interface FailureRateInput {
  readonly wanted: Wanted;
  /** This seed is left out, because it was chosen for its failure. */
  readonly failingSeed: number;
  readonly strict: boolean;
  readonly maxRuns: number;
}

export interface FailureRate {
  readonly failed: number;
  readonly runs: number;
}

/** This many failures give the order of magnitude of the rate. */
const ENOUGH_FAILURES = 3;

/** Measures how often other seeds of a scenario have the same violation. */
export const failureRateJob: Job<FailureRateInput, never, FailureRate> = function* (
  { scenario, document, registry },
  { wanted, failingSeed, strict, maxRuns },
) {
  const trial = new Trial({ wanted, strict, registry, file: scenario.file });
  let failed = 0;
  for (let seed = 1; seed <= maxRuns && failed < ENOUGH_FAILURES; seed += 1) {
    if (seed !== failingSeed && (yield* trial.attempt(document, [seed]))) failed += 1;
  }
  return { failed, runs: trial.runs };
};
