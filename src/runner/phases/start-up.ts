// Real programs may need time to start. They get it before time 0, without faults or deadlines. Node classes skip this.

import type { LiveRun } from '../live-run.js';
import { announceTimeZero } from './start.js';

/** Executes one event of the start-up, or ends the start-up. Returns false if it has taken too long. */
export function continueStartUp(run: LiveRun): boolean {
  const state = run.observers.pluginRun!.startUp!.step(run, run.runawayGuard);
  if (state === 'timed-out') run.hasFailed = true;
  if (state === 'complete') {
    run.faults.prepare();
    announceTimeZero(run.observers);
  }
  return !run.hasFailed;
}
