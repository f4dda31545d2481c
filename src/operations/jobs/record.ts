import { instant } from '../../core/base/text/quantities.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { execute, type SeedRun } from '../../core/runner/run.ts';
import type { RunViolation } from '../../core/runner/scenario-result.ts';
import { SteppedRun } from '../../core/runner/stepped-run.ts';
import { presentable } from '../../core/sim/plain-data.ts';
import { MOST_RECORDED_ROWS } from '../../report/page/recorded-run.ts';
import type { Job } from './job.ts';

export interface RecordInput {
  readonly seed: number;
  readonly strict: boolean;
  /** Makes the job throw a `UsageError` as soon as the trace is too long for a page. */
  readonly isForPage?: boolean | undefined;
}

export const SHORTEN_RUN = 'Shorten the run with --set run.for=DURATION.';

export function tooLongForPage(remedy: string, limit = 'a million events'): UsageError {
  return new UsageError(`The trace is too long for a page, which holds up to ${limit}.`, remedy);
}

/** Runs one seed and keeps its trace and history. */
export const recordJob: Job<RecordInput, never, SeedRun> = function* ({ scenario }, { seed, strict, isForPage }) {
  const run = new SteppedRun(scenario, seed, { strict, hashPayloads: strict, record: true });
  // Most rows of a run in real time are polls, which a page omits.
  const isLimited = isForPage && !scenario.protocol.keepsRealTime?.(scenario.options);
  for (const turn of execute(run)) {
    if (isLimited && run.recordedRows > MOST_RECORDED_ROWS) {
      const reached = instant(run.simulation.now(), 1);
      throw tooLongForPage(`The run reached that limit at ${reached}. ${SHORTEN_RUN}`);
    }
    yield turn;
  }
  return withPlainStates({ result: run.result(), record: run.record() });
};

/**
 * Converts the node states in violations to plain data. The states come from protocol code, and may contain functions
 * or class instances.
 */
export function withPlainStates<Ran extends SeedRun>(run: Ran): Ran {
  const violations = presentable(run.result.violations) as readonly RunViolation[];
  return { ...run, result: { ...run.result, violations } };
}
