import type { RunResult, RunViolation, TraceRow } from '../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { OneRun } from '../../../operations/load/failing-seed.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import type { Diagnosis } from '../../../report/diagnosis/index.ts';
import { diagnose } from '../../../report/index.ts';

const FAULTS_SHOWN_AT_MOST = 4;

/** A seed that has been run again to its end. */
export interface Replayed {
  readonly chosen: OneRun;
  readonly scenario: Scenario;
  readonly result: RunResult;
  readonly trace: readonly TraceRow[];
}

/** A violation and its explanation. */
export interface Explained {
  readonly violation: RunViolation;
  readonly diagnosis: Diagnosis;
}

export function diagnosisOf(violation: RunViolation, { scenario, result, trace }: Replayed): Diagnosis {
  // A replay does not search for the faults that the failure needs, so it shows them all if they are few.
  const faults = result.faults.length <= FAULTS_SHOWN_AT_MOST ? result.faults : [];
  return diagnose(trace, violation, faults, scenario.protocol.leaderRole, notationOf(scenario));
}

/** Explains the first violation that the scenario does not expect. Returns null if there is none. */
export function explainUnexpected(replayed: Replayed): Explained | null {
  const violation = replayed.result.violations.find(({ expected }) => !expected);
  return violation === undefined ? null : { violation, diagnosis: diagnosisOf(violation, replayed) };
}
