import type { Microseconds } from '../../../sim/message.ts';
import type { Service } from '../../availability/service.ts';
import { LongestDegradedPeriod } from '../degraded-period.ts';
import type { Disturbances } from '../disturbances.ts';
import { clipped, type Period } from '../periods.ts';
import type { Step } from './steps.ts';
import type { Symptoms } from './symptoms.ts';

/** An incident that further faults may join. Its figures cover the steps so far. */
export interface OpenIncident {
  readonly service: Service;
  readonly disturbances: Disturbances;
  readonly steps: Step[];
  readonly outages: Period[];
  /** Receives the abnormal stalls that begin while the service is degraded. */
  readonly degraded: LongestDegradedPeriod;
  /** For the end of each wait, the time that it leaves out. This matters only if the recovery has the same end. */
  readonly unaskedByEnd: Map<Microseconds, Microseconds>;
  /** The basis of the sample. Through `lastsUntil`, it also decides which later faults join the incident. */
  recovery: Period;
  longestStall: Period;
  /** The end of the last stall that has delayed a first answer. */
  stalledUntilUs: Microseconds | null;
  /** The end of the last outage, or 0. */
  downUntilUs: Microseconds;
}

export function openIncident(fromUs: Microseconds, service: Service, disturbances: Disturbances): OpenIncident {
  const empty = { fromUs, untilUs: fromUs };
  return {
    service,
    disturbances,
    steps: [],
    outages: [],
    degraded: new LongestDegradedPeriod(fromUs),
    unaskedByEnd: new Map(),
    recovery: empty,
    longestStall: empty,
    stalledUntilUs: null,
    downUntilUs: 0,
  };
}

export function addStep(incident: OpenIncident, { step, abnormal, outages, stalledUntilUs }: Symptoms): void {
  incident.steps.push(step);
  for (const part of clipped(outages, step.fromUs, step.untilUs)) incident.outages.push(part);
  for (const stall of abnormal) if (stall.fromUs < step.degradedUntilUs) incident.degraded.add(stall);
  incident.stalledUntilUs = stalledUntilUs;
  incident.downUntilUs = outages.at(-1)?.untilUs ?? incident.downUntilUs;
}

/** An incident lasts until its recovery has ended, and for the limit after that. */
export function lastsUntil({ steps, recovery, disturbances }: OpenIncident, timeUs: Microseconds): boolean {
  return timeUs <= recovery.untilUs + disturbances.limitUs || isLeaderlessUnnoticed(steps.at(-1)!, timeUs);
}

/**
 * The leader is lost for good, a second fault follows at 2 s, and the first request is a local read at 3 s. Nobody has
 * waited by 2 s, but the service has not recovered either, so both faults form one incident.
 */
function isLeaderlessUnnoticed({ vacancy, probe }: Step, timeUs: Microseconds): boolean {
  const isLeaderless = vacancy !== undefined && vacancy.fromUs <= timeUs && timeUs < vacancy.untilUs;
  return isLeaderless && timeUs < probe.answer.untilUs;
}
