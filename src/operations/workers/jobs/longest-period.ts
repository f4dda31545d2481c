import { longestPeriodOf } from '../../../core/scenario/periods/periods.js';
import type { Microseconds } from '../../../core/sim/message.js';
import type { Job } from './job.js';

/** Runs a user's nodes briefly, and returns the longest period of their timers. */
export const longestPeriodJob: Job<null, never, Microseconds> = function* ({ scenario }) {
  // Notify the watchdog that handlers run next.
  yield 'events';
  return longestPeriodOf(scenario);
};
