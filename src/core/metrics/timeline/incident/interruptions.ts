// The recovery is an incident's longest interruption, which need not be the wait for the first answer. `../incidents.ts`
// states what the histories in the comments have in common.

import type { LongestDegradedPeriod } from '../degraded-period.ts';
import { lengthOf, longestOf, merged, overlapping, type Period, partOf } from '../periods.ts';
import type { Symptoms } from './symptoms.ts';

/** Returns periods in which the service was interrupted. None of them may start before `recoverySoFar` does. */
type Interruptions = (symptoms: Symptoms) => readonly Period[];

/** Each entry can only lengthen the recovery. */
const OTHER_INTERRUPTIONS: readonly Interruptions[] = [
  earlierRecovery,
  timeWithoutLeader,
  laterOutages,
  restartsOfRollout,
  handoversOfRollout,
];

/** Interruptions that overlap count as one. If several are equally long, the result is the earliest. */
export function longestInterruption(wait: Period, symptoms: Symptoms): Period {
  const all = [wait, ...OTHER_INTERRUPTIONS.flatMap((interruptionsOf) => interruptionsOf(symptoms))];
  const joined = merged(all.toSorted((a, b) => a.fromUs - b.fromUs));
  return longestOf(joined, joined[0]!.fromUs);
}

/** A failover ends at 1.2 s, and a harmless fault joins the incident at 1.21 s. The recovery is still 200 ms, not 0. */
function earlierRecovery({ recoverySoFar }: Symptoms): readonly Period[] {
  return [recoverySoFar];
}

/**
 * The cluster has no leader until 1.2 s, but no client asks before 1.9 s. A write would have waited, so the recovery is
 * 200 ms, not 0.
 */
function timeWithoutLeader({ step, recoverySoFar }: Symptoms): readonly Period[] {
  return step.leaderless.map((period) => partOf(period, recoverySoFar.fromUs, step.untilUs));
}

/** The first write succeeds at once, but another waits from 2 s to 4 s. The recovery is those 2 s, not 0. */
function laterOutages({ outages }: Symptoms): readonly Period[] {
  return outages;
}

/**
 * A `deploy` restarts a follower first, and reaches the leader at 3 s. A write then waits for 300 ms, which is long
 * after the first answer and too short for an outage. The recovery is those 300 ms, not 0.
 *
 * If the new leader is farther away, the writes of several clients then take 70 ms each, and overlap for seconds. They
 * interrupt nothing, so only the longest single stall among them counts.
 */
function restartsOfRollout({ step, abnormal, stalls }: Symptoms): readonly Period[] {
  return abnormal
    .filter(({ fromUs }) => fromUs < step.rolloutEndUs)
    .map(({ fromUs, untilUs }) => longestOf(overlapping(stalls, fromUs, untilUs), fromUs, untilUs));
}

/**
 * A `deploy` reaches the leader at 3 s, which hands over in 10 ms. A write waits for the successor for 25 ms, which is not
 * abnormal. The recovery is still those 25 ms, not 10 ms.
 */
function handoversOfRollout({ step, stalls, recoverySoFar }: Symptoms): readonly Period[] {
  return step.leaderless
    .filter(({ fromUs }) => fromUs < step.rolloutEndUs)
    .map(({ fromUs, untilUs }) => longestOf(overlapping(stalls, fromUs, untilUs), recoverySoFar.fromUs, step.untilUs));
}

/**
 * A lossy link lets the first write pass, and stalls others from 2 s to 2.2 s and from 2.3 s to 2.5 s. The recovery is
 * the longest period that such stalls fill by half or more, here 500 ms. That period includes times at which the service
 * works, so it is compared with the interruptions, and not joined to them.
 */
export function withDegradation(interruption: Period, degraded: LongestDegradedPeriod): Period {
  return lengthOf(degraded.longest) > lengthOf(interruption) ? degraded.longest : interruption;
}
