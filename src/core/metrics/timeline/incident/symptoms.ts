import type { Microseconds } from '../../../sim/message.ts';
import type { Service } from '../../availability/service.ts';
import type { Disturbances } from '../disturbances.ts';
import { lengthOf, overlapping, type Period, partOf } from '../periods.ts';
import type { Step } from './steps.ts';

/** What the clients saw in one step of an incident. The exceptions read only this. */
export interface Symptoms {
  readonly step: Step;
  /** The recovery before this step. For the first fault of an incident, it is an empty period at that fault. */
  readonly recoverySoFar: Period;
  /** The longest stall that is not abnormal. */
  readonly limitUs: Microseconds;
  readonly outageThresholdUs: Microseconds;
  /** All stalls of the run. Unlike in `abnormal`, those that overlap are not joined. */
  readonly stalls: readonly Period[];
  /** The abnormal stalls and the outages that reach into the step, as far as they belong to the incident. */
  readonly abnormal: readonly Period[];
  readonly outages: readonly Period[];
  /** The start of the first stall that delays this step's first answer, or null if none does. */
  readonly stalledFromUs: Microseconds | null;
  /** The end of the last such stall, in this step or an earlier one of the incident. */
  readonly stalledUntilUs: Microseconds | null;
}

/** What the earlier steps of an incident contribute to the symptoms of the next. */
interface IncidentSoFar {
  readonly service: Service;
  readonly disturbances: Disturbances;
  readonly recovery: Period;
  readonly stalledUntilUs: Microseconds | null;
}

export function symptomsOf(step: Step, incident: IncidentSoFar): Symptoms {
  const { disturbances } = incident;
  const { outageThresholdUs } = incident.service.rule;
  const precedesAnswer = (stall: Period) => stall.fromUs < step.probe.answer.untilUs;
  const abnormal = ownPartsOf(disturbances.abnormal, step, incident);
  const outages = ownPartsOf(disturbances.outages, step, incident);
  const delaying = abnormal.some(precedesAnswer) ? abnormal : stallsForLeader(step, incident);
  return {
    step,
    recoverySoFar: incident.recovery,
    limitUs: disturbances.limitUs,
    outageThresholdUs,
    stalls: incident.service.stalls,
    abnormal,
    outages: outages.filter((outage) => !beginsLongAfterFaults(outage, step, outageThresholdUs)),
    stalledFromUs: delaying[0]?.fromUs ?? null,
    stalledUntilUs: delaying.findLast(precedesAnswer)?.untilUs ?? incident.stalledUntilUs,
  };
}

/**
 * Cuts stalls down to the incident, and keeps those that are still abnormal. A write that waits from 0.8 s to 1.01 s is
 * slow, but not because of the fault at 1 s.
 */
function ownPartsOf(
  stalls: readonly Period[],
  step: Step,
  { recovery, disturbances }: IncidentSoFar,
): readonly Period[] {
  return overlapping(stalls, step.fromUs, step.untilUs)
    .map((stall) => partOf(stall, recovery.fromUs, step.untilUs))
    .filter((part) => lengthOf(part) > disturbances.limitUs);
}

/**
 * A wait for a new leader counts even if operations often take as long, as they do on a lossy network. If a failover
 * ends at 1.015 s, and the write that waited for it ends at 1.025 s, the recovery is 25 ms, not 15 ms.
 */
function stallsForLeader(step: Step, { service, recovery }: IncidentSoFar): readonly Period[] {
  const [vacancy] = step.leaderless;
  if (vacancy === undefined || vacancy.fromUs >= step.probe.answer.untilUs) return [];
  const stalls = overlapping(service.stalls, vacancy.fromUs, vacancy.untilUs);
  return stalls.map((stall) => partOf(stall, recovery.fromUs, step.untilUs));
}

/** The fault ends at 5 s, and an outage begins at 6.5 s. It may have another cause, so it gets only a caveat. */
function beginsLongAfterFaults(outage: Period, step: Step, outageThresholdUs: Microseconds): boolean {
  return outage.fromUs > step.faultsEndUs + outageThresholdUs;
}
