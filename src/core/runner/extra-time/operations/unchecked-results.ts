import type { Microseconds } from '../../../sim/message.ts';
import type { ClientOperation } from '../../../workloads/history-recorder.ts';
import type { SeedFact } from '../../facts/seed-facts.ts';
import type { ExtraTime } from '../extra-time.ts';
import { hasLaterUpdates, OF_FINAL_READS } from '../goals/final-reads.ts';
import { isSuccess, type OperationGroup } from './groups.ts';

/** Names the final checks that cannot be repeated after the retries that began at `fromUs`. */
export function uncheckedResults(
  run: ExtraTime,
  retried: readonly OperationGroup[],
  fromUs: Microseconds,
): readonly SeedFact[] {
  const { checker } = run.observers;
  const finalChecks = checker.properties.filter(
    ({ name, user, listener }) => listener.onEnd !== undefined && (user !== null || OF_FINAL_READS.includes(name)),
  );
  if (finalChecks.length === 0 || !hasRecoveredSince(run, retried, fromUs)) return [];
  const outdated = finalChecks.filter(({ user }) => user !== null || hasLaterUpdates(run));
  return outdated.map(({ name }) => {
    const message =
      `the final check of ${name} did not see the operations that were retried after the end of the run. ` +
      "To include them, increase 'run.settle'";
    return { kind: 'not-covered', property: name, message };
  });
}

/** Returns false if the extra time has only completed the operations that a healthy system had in flight. */
function hasRecoveredSince(run: ExtraTime, retried: readonly OperationGroup[], fromUs: Microseconds): boolean {
  if (run.simulation.now() - fromUs >= run.limits.recoveryPeriodUs) return true;
  return retried.some((group) => {
    const isEarlierSuccess = (each: ClientOperation) => each.endedUs! <= fromUs && isSuccess(run, group, each);
    return run.observers.history.findLast(isEarlierSuccess, run.faultsEndUs) === undefined;
  });
}
