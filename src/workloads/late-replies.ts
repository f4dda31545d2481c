import type { Microseconds } from '../sim/message.js';

/** The number of late responses that triggers the warning. A few late responses are normal while a cluster starts. */
const MANY = 10;
const ADVICE = "Set 'clients.timeout' above the round-trip time";

/** Returns true if a run's warning was produced by `LateReplies`. */
export function isAboutLateReplies(warning: string): boolean {
  return warning.endsWith(ADVICE);
}

/** Detects a client timeout that is shorter than the round trip, which makes a correct server look unresponsive. */
export class LateReplies {
  /** The number of late responses, or null once a response has arrived in time. */
  private late: number | null = 0;

  /** Counts a response. Returns a warning if many responses have been late and none has been in time. */
  count(isInTime: boolean, timeoutUs: Microseconds): string | null {
    this.late = isInTime || this.late === null ? null : this.late + 1;
    if (this.late !== MANY) return null;
    return `the first ${MANY} responses to a client all arrived after its timeout of ${timeoutUs / 1000} ms. ${ADVICE}`;
  }
}
