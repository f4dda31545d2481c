import type { RunViolation } from '../runner/result.js';
import { runSeedInterruptibly, type SeedRun } from '../runner/run.js';
import { presentable } from '../sim/plain-data.js';
import type { Job } from './job.js';

/** Runs one seed and keeps its trace and history. */
export const recordJob: Job<{ readonly seed: number; readonly strict: boolean }, never, SeedRun> = function* (
  { scenario },
  { seed, strict },
) {
  const options = { strict, hashPayloads: strict, record: true };
  return withPlainStates(yield* runSeedInterruptibly(scenario, seed, options));
};

/**
 * Converts the node states in violations to plain data. The states come from protocol code, and may contain functions
 * or class instances.
 */
export function withPlainStates<Run extends SeedRun>(run: Run): Run {
  const violations = presentable(run.result.violations) as readonly RunViolation[];
  return { ...run, result: { ...run.result, violations } };
}
