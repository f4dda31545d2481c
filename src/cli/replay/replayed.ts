import type { RunResult, RunViolation, TraceRow } from '../../core/runner/result.js';
import type { Scenario } from '../../core/scenario/scenario.js';
import type { OneRun } from '../../operations/load/failing-seed.js';
import { notationOf } from '../../report/counterexample/notation.js';
import type { Diagnosis } from '../../report/diagnosis/index.js';
import { diagnose } from '../../report/index.js';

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
