// Real programs may need time to start. They get it before time 0, without faults or deadlines. Node classes skip this.

import type { Injector } from '../../faults/injector.ts';
import type { Observers } from '../checks/observers.ts';
import type { RunawayGuard } from '../checks/runaway-guard.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { StartUpPhase } from '../plugin.ts';

/** Executes one event of the start-up, or ends the start-up. Returns false if it has taken too long. */
export function continueStartUp(phase: StartUpPhase, run: ObservedRun, faults: Injector, guard: RunawayGuard): boolean {
  const state = phase.step(run, guard);
  if (state === 'complete') {
    faults.prepare();
    announceTimeZero(run.observers);
  }
  return state !== 'timed-out';
}

/** Starts the deadlines and the timeline, both of which count from time 0. */
export function announceTimeZero({ liveness, recorder }: Observers): void {
  liveness.runStarts();
  // An initial leader enters its role before the other nodes are up.
  recorder?.noteState();
}
