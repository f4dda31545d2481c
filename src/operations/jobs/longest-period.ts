import { longestPeriodOf } from '../../core/scenario/periods/periods.ts';
import type { Microseconds } from '../../core/sim/message.ts';
import type { Job } from './job.ts';

/** Runs a user's nodes briefly, and returns the longest period of their timers. */
export const longestPeriodJob: Job<null, never, Microseconds> = function* ({ scenario }) {
  // Notify the watchdog that handlers run next.
  yield 'events';
  return longestPeriodOf(scenario);
};
