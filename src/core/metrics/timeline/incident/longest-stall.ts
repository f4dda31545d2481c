// Measures `unavailability`, the longest single stall of an incident. Nothing here affects `recovery-time`.

import { lengthOf, longestOf, overlapping, type Period } from '../periods.ts';
import type { OpenIncident } from './open-incident.ts';
import type { Symptoms } from './symptoms.ts';

/** Returns the longest stall of an incident whose recovery already includes the step. */
export function longestStallAfter(symptoms: Symptoms, incident: OpenIncident): Period {
  const ordinary = fromStartOfOutage(stallUntilSettled(symptoms, incident), incident);
  const candidates = [incident.longestStall, ordinary, stallOfLaterOutage(symptoms, incident)];
  return candidates.reduce((longest, each) => (lengthOf(each) > lengthOf(longest) ? each : longest));
}

/** The longest stall, however short, until the first answer, the recovery and any degradation or rollout have ended. */
function stallUntilSettled({ step, recoverySoFar }: Symptoms, { service, recovery }: OpenIncident): Period {
  const settledUs = Math.max(recovery.untilUs, step.probe.answer.untilUs, step.degradedUntilUs, step.rolloutEndUs);
  const untilUs = Math.min(step.untilUs, settledUs);
  return longestOf(overlapping(service.stalls, step.fromUs, untilUs), recoverySoFar.fromUs, untilUs);
}

/**
 * A write from 1.005 s is in flight when a second fault strikes at 1.02 s, and waits until 3 s. The outage starts with
 * that fault. So does the stall, because `unavailability` would otherwise exceed `longest-outage`.
 */
function fromStartOfOutage(stall: Period, { disturbances }: OpenIncident): Period {
  const outages = overlapping(disturbances.outages, stall.fromUs, stall.untilUs);
  return outages.length === 0 ? stall : longestOf(outages, stall.fromUs, stall.untilUs);
}

/**
 * The recovery is a failover until 3 s, during which nobody asks. A write later waits from 3.5 s to 4.8 s. That outage
 * belongs to the incident, so its stall counts although the recovery has ended.
 */
function stallOfLaterOutage({ step, recoverySoFar }: Symptoms, { disturbances, downUntilUs }: OpenIncident): Period {
  const stalls = overlapping(disturbances.outageStalls, step.fromUs, downUntilUs);
  return longestOf(stalls, recoverySoFar.fromUs, downUntilUs);
}
