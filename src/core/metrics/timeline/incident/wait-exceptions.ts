// The cases in which clients have not simply waited from the fault to the first answer. `../incidents.ts` states what
// the histories in the comments have in common.

import type { Microseconds } from '../../../sim/message.ts';
import type { Period } from '../periods.ts';
import type { Symptoms } from './symptoms.ts';

export interface AnswerWait extends Period {
  /** The time without a request, which the wait leaves out by ending that much before its answer. */
  readonly unaskedUs?: Microseconds;
}

/** Returns the corrected wait, which must not end before it starts, or null if the exception does not apply. */
type WaitException = (wait: AnswerWait, symptoms: Symptoms) => AnswerWait | null;

/**
 * Each exception receives the result of the one before it, so the last one that applies decides. Shortening the wait
 * does not shorten a vacancy or an outage, which `interruptions.ts` counts in any case.
 */
export const WAIT_EXCEPTIONS: readonly WaitException[] = [nobodyWaited, idleAfterStall, idleBeforeStall, neverAnswered];

/**
 * A follower crashes. The next write happens to be invoked at 1.5 s, and takes the usual 10 ms. No stall is abnormal or
 * overlaps a vacancy, so the wait is 0, not 510 ms.
 */
function nobodyWaited({ fromUs }: AnswerWait, { stalledUntilUs }: Symptoms): AnswerWait | null {
  return stalledUntilUs === null ? { fromUs, untilUs: fromUs } : null;
}

/**
 * A write that was in flight at the fault is answered at 1.3 s. The first new write is invoked at 1.9 s, which is more
 * than the limit later. The wait ends with the stall, so it is 300 ms, not 910 ms.
 */
function idleAfterStall({ fromUs }: AnswerWait, { step, stalledUntilUs, limitUs }: Symptoms): AnswerWait | null {
  if (stalledUntilUs === null) return null;
  const invokedUs = step.probe.answer.fromUs;
  return invokedUs > stalledUntilUs + limitUs ? { fromUs, untilUs: stalledUntilUs } : null;
}

/**
 * A new leader is elected at 1.2 s. The first write comes at 1.5 s, and needs 100 ms to find that leader. Only the length
 * of this stall is added to the failover, so the wait is 300 ms, not 600 ms.
 *
 * If no leader is lost, nothing shows when the service worked again. A write that stalls within the outage threshold after
 * the fault is then taken to show that the service has been down since the fault.
 */
function idleBeforeStall(wait: AnswerWait, { step, stalledFromUs, outageThresholdUs }: Symptoms): AnswerWait | null {
  if (stalledFromUs === null || stalledFromUs >= wait.untilUs) return null;
  if (step.vacancy === undefined && stalledFromUs <= step.fromUs + outageThresholdUs) return null;
  // A write may wait without a stall, while other clients get answers.
  const askedUs = step.vacancy === undefined ? stalledFromUs : Math.min(stalledFromUs, step.probe.answer.fromUs);
  const unaskedUs = askedUs - (step.vacancy?.untilUs ?? step.fromUs);
  if (unaskedUs <= 0) return null;
  return { fromUs: wait.fromUs, untilUs: wait.untilUs - unaskedUs, unaskedUs };
}

/**
 * The only write after the fault is aborted at 1.11 s. Nobody has stalled, but the service has never worked again. The
 * wait lasts until the last attempt, so it is at least 110 ms, not 0.
 */
function neverAnswered({ fromUs }: AnswerWait, { step: { probe } }: Symptoms): AnswerWait | null {
  return probe.isMissed ? { fromUs, untilUs: probe.triedUntilUs! } : null;
}
