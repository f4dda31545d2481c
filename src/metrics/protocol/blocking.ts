import type { Microseconds } from '../../sim/message.js';
import type { Sample } from '../metric.js';
import { IN_DOUBT_TIME } from './in-doubt.js';
import { BLOCKED_TIME } from './transactions.js';

/** Whether a participant had to ask for a decision in a run, or was in doubt for as long as an outage. */
export function hasBlocked(
  samples: Readonly<Record<string, readonly Sample[]>>,
  outageThresholdUs: Microseconds,
): boolean {
  const isLong = ({ value, observedUs }: Sample) => (value ?? observedUs ?? 0) > outageThresholdUs;
  return BLOCKED_TIME in samples || (samples[IN_DOUBT_TIME] ?? []).some(isLong);
}
