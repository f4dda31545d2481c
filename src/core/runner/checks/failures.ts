import { causeOfException } from '../../base/text/causes.ts';
import { findLiveness } from '../../checkers/liveness/registry.ts';
import { ConvergesOnError } from '../../checkers/liveness/same-state.ts';
import { isBuiltIn, type Violation } from '../../checkers/property.ts';
import { NOT_SIMULATED } from '../../plugin/check-names.ts';
import { describeCurrentEvent } from '../../sim/events/describe-event.ts';
import { isUndecided } from '../facts/seed-facts.ts';
import type { ObservedRun } from '../observed-run.ts';
import { stackWithinRun } from '../stack.ts';
import { ExampleError, STEPS } from '../steps/example-error.ts';
import type { RecordedViolation } from './check-log.ts';
import type { Observers } from './observers.ts';
import type { ProgramFailure } from './program-checks.ts';

/** Records the exception that has ended a run. */
export function reportException(error: unknown, run: ObservedRun): void {
  const { checker, programs } = run.observers;
  const ofProgram = programs?.describeError(error) ?? null;
  const exception = violationFor(error, ofProgram, run);
  if (ofProgram?.isGap) {
    checker.report({ kind: 'undecided', property: NOT_SIMULATED, message: ofProgram.message });
  } else if (error instanceof ExampleError && error.field === STEPS) {
    // The script may be wrong, or may describe behaviour that has been corrected. Neither is a fault of the protocol.
    checker.report({ kind: 'undecided', subject: 'run', property: STEPS, message: error.message.replace(/\.$/, '') });
  } else if (error instanceof ExampleError) {
    checker.violations.push(impossibleState(error, run));
  } else if (!programs?.waives(exception)) {
    checker.record(exception);
    checker.cutShort('the run ended with an exception');
    return;
  }
  checker.cutShort('the run ended early');
}

/** The run has ended before it crashed the servers that are given as down. */
function impossibleState(
  { field, message }: ExampleError,
  { scenario, simulation, observers }: ObservedRun,
): RecordedViolation {
  const violation = observers.checker.withState({
    property: field,
    kind: 'safety',
    nodes: [],
    message,
    atUs: simulation.now(),
  });
  const status = violation.status.map((each) =>
    scenario.given?.down.includes(each.name) ? { ...each, status: null } : each,
  );
  return { ...violation, status };
}

function violationFor(error: unknown, ofProgram: ProgramFailure | null, run: ObservedRun): Violation {
  const { simulation } = run;
  const at = simulation.now();
  const node = simulation.active?.id;
  const event = unlistedCheck(run) ?? describeCurrentEvent(simulation);
  return {
    property: 'exception',
    kind: 'error',
    nodes: node === undefined ? [] : [node],
    // A program's error message already describes its input.
    message:
      ofProgram?.message ?? (error instanceof ConvergesOnError ? error.message : `${event}: ${stackWithinRun(error)}`),
    cause: ofProgram?.cause || causeOfException(stackWithinRun(error)),
    atUs: at,
  };
}

/** A user's property may throw in a window that the scenario does not list, because it was not written for it. */
function unlistedCheck({ scenario: { protocol }, observers }: ObservedRun): string | null {
  const entry = observers.liveness.checks.active;
  if (entry === null || entry.position !== null) return null;
  const { property } = entry;
  if (!protocol.liveness.includes(property) || isBuiltIn(findLiveness(property, protocol)!)) return null;
  return [
    `splitbrain checked ${property} after the faults, because the protocol lists it in 'liveness'.`,
    "If it makes sense only after a fault, move it to 'monitors'.",
    'The check threw',
  ].join(' ');
}

/** A server that has met a gap in the simulator is not to blame if it never serves. Returns true if that is the case. */
export function waiveStall({ checker, programs }: Observers, stall: Pick<Violation, 'nodes' | 'message'>): boolean {
  if (!programs?.waives(stall)) return false;
  for (const { record } of checker.ledger.overdue) checker.ledger.append(record, { kind: 'not-simulated' });
  return true;
}

/** Waives the missed deadlines of a run that has no other kind of failure. */
export function waiveMissedDeadlines(observers: Observers): void {
  const { standing } = observers.checker;
  const { overdue } = observers.checker.ledger;
  if (overdue.length > 0 && standing.every(({ kind }) => kind === 'liveness'))
    waiveStall(observers, overdue[0]!.violation);
}

export function isWaivedByGap({ facts }: Observers['checker']): boolean {
  return facts.some((fact) => fact.property === NOT_SIMULATED && isUndecided(fact));
}
