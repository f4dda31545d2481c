import type { Microseconds } from '../../sim/message.ts';
import { waiveMissedDeadlines } from '../checks/failures.ts';
import type { LiveRun } from '../live-run.ts';

/** Sets the clock to the end of the settle phase, and runs the checks that need the whole run. The nodes stay up. */
export function finish(run: LiveRun): void {
  const { simulation, observers } = run;
  announceEnd(run, run.hasStoppedAtViolation ? simulation.now() : run.endUs);
  if (!run.hasEndedEarly) observers.programs?.checkPrograms();
  // A loss that is found after the end gets no further time for a repair.
  observers.checker.repairable = [];
  if (!run.hasFailed) waiveMissedDeadlines(observers);
  observers.programs?.onFinished();
}

/** Calls every listener's `onEnd`, in which properties such as `linearizable` check the history. */
export function announceEnd(run: LiveRun, atUs: Microseconds): void {
  run.guarded(() => run.simulation.end(atUs));
}
