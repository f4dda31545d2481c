import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';
import type { FirstFailure } from '../../../core/runner/sweep/evidence.ts';
import type { FailureDetail } from '../../../report/index.ts';
import { type Missed, whatWasMissed } from './missed-bound.ts';

/** A description of a scenario's failure, as plain data. */
export interface Failure {
  /** Null if every individual run passed, but an expectation about the whole sweep failed. */
  readonly first: FirstFailure | null;
  readonly missed: readonly Missed[];
}

/** The explanation of a failure. */
export type Explanation = Omit<FailureDetail, 'artifact'>;

export function failureOf(result: ScenarioResult): Failure {
  const first = result.evidence.firstFailure;
  if (first === null) return { first, missed: whatWasMissed(result) };
  // Node states are omitted here, because the recorded rerun reproduces them.
  return { first: { ...first, violation: { ...first.violation, status: {} } }, missed: [] };
}
