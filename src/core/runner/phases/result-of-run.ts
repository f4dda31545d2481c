import { seedVerdict } from '../../verdicts/verdicts.ts';
import { examinedIn } from '../checks/examined.ts';
import { isExpected } from '../checks/findings.ts';
import { asksFor } from '../checks/observers.ts';
import { factsOfRun } from '../facts/run-facts.ts';
import { violationsOf } from '../facts/run-violations.ts';
import { published } from '../facts/seed-facts.ts';
import type { LiveRun } from '../live-run.ts';
import { ledgerTotalsOf } from '../liveness/ledger-totals.ts';
import type { ObservedRun } from '../observed-run.ts';
import { explanationOf } from '../outages/explanation.ts';
import { resumptionOf } from '../recording/resumption.ts';
import type { RunResult, RunViolation } from '../run-result.ts';
import type { SealedResult } from '../sealed-result.ts';
import { sealedResultOf } from './seal.ts';

/** Judges a run by what its checks and experiments have reported. The result is plain data. */
export function resultOfRun(run: LiveRun): RunResult {
  const { scenario, observers } = run;
  // A run that has not been continued is measured only now. That comes first, because a metric that throws is a violation.
  const sealed = run.sealed ?? sealedResultOf(run);
  observers.checker.ledger.closeGuesses(
    observers.checker.violations.some((each) => !isExpected(each, scenario.expect)),
  );
  return resultSoFar(run, sealed);
}

/** Unlike `resultOfRun`, this leaves the overdue checks open, so that the run can go on. */
export function resultSoFar(run: LiveRun, sealed = run.sealed ?? sealedResultOf(run)): RunResult {
  const { scenario, simulation, observers } = run;
  const violations = violationsOf(run);
  const { idle, ...examined } = examinedIn(scenario, simulation, observers, run.faults);
  const explanation = explanationOf(run, sealed, violations);
  const facts = published(factsOfRun(run, violations, idle));
  const verdict = seedVerdict({ violations, inconclusive: facts.inconclusive });
  const result: RunResult = {
    ...sealed,
    verdict,
    violations,
    ...facts,
    ...examined,
    marks: marksOf(run),
    ...(verdict !== 'pass' && detailsForRerun(run)),
    ...ledgerTotalsOf(observers.checker.ledger, scenario, violations),
    ...(explanation !== null && { explanation }),
    ...detailsForReport(run, sealed, violations),
  };
  const withPrograms = observers.programs?.addTo(result) ?? result;
  return { ...withPrograms, work: run.work };
}

/** The coverage marks that the run has reached. */
function marksOf({ scenario, observers }: ObservedRun): readonly string[] {
  // Marks that faults reach are listed only if the scenario asks for them.
  const worldMarks = [...observers.worldMarks.names].filter((name) => asksFor(scenario, name));
  return [...observers.marks.names, ...worldMarks].sort();
}

/** What shows whether a later run of this seed has the same values and the same code. */
function detailsForRerun({ simulation, observers }: ObservedRun): Pick<RunResult, 'digest' | 'loadedCode'> {
  const { loadedCode } = simulation.programs;
  return {
    digest: observers.digest.of(observers.history.eventsInTime),
    ...(loadedCode.size > 0 && { loadedCode: [...loadedCode] }),
  };
}

/** The optional fields that explain a result. None of them affects the seed's verdict. */
function detailsForReport(
  run: ObservedRun,
  sealed: SealedResult,
  violations: readonly RunViolation[],
): Pick<RunResult, 'resumedUs' | 'recoveries' | 'mayStop'> {
  const resumedUs = violations.length === 0 ? resumptionOf(run, sealed) : null;
  const recoveries = run.observers.recoveries?.counts ?? {};
  // A scenario that expects its service to stop needs no suggestion for `expect.mayStop`.
  const hasExpectedStop = violations.some(({ kind, expected }) => kind === 'liveness' && expected);
  const mayStop = hasExpectedStop ? null : run.observers.liveness.waivers.suggested;
  return {
    ...(resumedUs !== null && { resumedUs }),
    ...(Object.keys(recoveries).length > 0 && { recoveries }),
    ...(mayStop !== null && { mayStop }),
  };
}
