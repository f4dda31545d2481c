// A bound on recovery-time claims that the service is back after that time. One lucky operation ends an outage, so a
// service that half works can meet the bound. This file checks the claim by counting the operations that follow.
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { invokedIn } from '../availability/invoked-in.ts';
import type { MeasuredRun } from '../metric.ts';
import type { Incident } from '../timeline/incidents.ts';
import { merged, overlapping, type Period } from '../timeline/periods.ts';
import type { Caveat } from './caveat.ts';

/** If a fault ends just after the bound, the few operations in between may all fail by chance. */
const FEWEST_OPERATIONS = 10;

/** If one of two clients is cut off, half of the operations fail although the service is back. */
const TOLERATED_FRACTION = 1 / 2;

/** If contention always aborts a third of the transactions, a fault is to blame only above two thirds. */
const ABOVE_USUAL_FACTOR = 2;

type Check = (incident: Incident, boundUs: Microseconds) => readonly Caveat[];

/** Returns at most one caveat for each incident, which is that of the highest bound in doubt. */
export function stillFailing(run: MeasuredRun, boundsUs: readonly Microseconds[]): readonly Caveat[] {
  if (boundsUs.length === 0) return [];
  const { operations, writes } = run.service;
  // Successful reads may outnumber the writes that fail.
  const checks = [operations, writes].map((some) => checkOf(some, run));
  const descending = boundsUs.toSorted((a, b) => b - a);
  return run.incidents.flatMap((incident) => {
    const caveats = descending.flatMap((boundUs) => checks.flatMap((check) => check(incident, boundUs)));
    return caveats.slice(0, 1);
  });
}

function checkOf(operations: readonly ClientOperation[], run: MeasuredRun): Check {
  const { service, incidents } = run;
  const hasFailed = (operation: ClientOperation) => isFinished(operation) && !service.rule.isAnswer(operation);
  const recoveries = incidents.map(({ recovery }) => recovery);
  let usualFraction: number | undefined;

  return ({ faults, mainFault, recovery }, boundUs) => {
    const { fromUs } = faults[0]!;
    // The recovery from a later fault has a sample of its own.
    const isOwn = (operation: ClientOperation) =>
      isFinished(operation) && met(recoveries, operation).every((each) => each === recovery);
    return faults.flatMap(({ untilUs }): Caveat[] => {
      const invoked = invokedIn({ fromUs: fromUs + boundUs, untilUs }, operations);
      const failed = invoked.filter(hasFailed).filter(isOwn);
      if (failed.length === 0) return [];
      const later = invoked.filter(isOwn);
      if (later.length < FEWEST_OPERATIONS || failed.length <= TOLERATED_FRACTION * later.length) return [];
      usualFraction ??= usualFractionOf(operations, hasFailed, run);
      if (failed.length <= ABOVE_USUAL_FACTOR * usualFraction * later.length) return [];
      const lengthUs = failed.at(-1)!.endedUs! - fromUs;
      const counts = { count: failed.length, outOf: later.length };
      return [
        { kind: 'still-failing', fault: mainFault.id, fromUs, lengthUs, partUs: boundUs, ...counts, isEvident: true },
      ];
    });
  };
}

/** The fraction of the operations outside the faults that fail. */
function usualFractionOf(
  operations: readonly ClientOperation[],
  hasFailed: (operation: ClientOperation) => boolean,
  { timeline, disturbances }: MeasuredRun,
): number {
  const faulty = merged(timeline.faults);
  const calm = operations.filter(
    (each) => isFinished(each) && each.invokedUs >= disturbances.measuredFromUs && met(faulty, each).length === 0,
  );
  return calm.filter(hasFailed).length / Math.max(1, calm.length);
}

function isFinished({ outcome }: ClientOperation): boolean {
  return outcome !== null;
}

/** The periods in which an operation was in flight. */
function met(periods: readonly Period[], { invokedUs, endedUs }: ClientOperation): readonly Period[] {
  return overlapping(periods, invokedUs, endedUs!);
}
