import type { Microseconds } from '../../../sim/message.ts';
import { lengthOf, NEVER, type Period, totalOf } from '../periods.ts';
import type { Fault } from '../timeline.ts';
import type { Vacancy } from '../vacancies.ts';
import { lastsUntil, type OpenIncident } from './open-incident.ts';
import { lastAnswerUsOf } from './steps.ts';

/** A fault, and those that began before the service had recovered from it. */
export interface Incident {
  readonly faults: readonly Fault[];
  /** The fault under which reports list the incident. */
  readonly mainFault: Fault;
  readonly losesLeader: boolean;
  /** It is empty if the service was not interrupted. */
  readonly recovery: Period;
  /** The time without a request, which `recovery` leaves out by ending that much earlier. */
  readonly unaskedUs: Microseconds;
  readonly longestStall: Period;
  /** @internal Its outages, as far as they lie before the next incident. */
  readonly outages: readonly Period[];
  /** @internal The vacancies that interrupt the service during the incident. */
  readonly leaderless: readonly Vacancy[];
  /** The total length of its outages. */
  readonly downUs: Microseconds;
  /** What was still in progress when the clients stopped. The times above are then lower limits. */
  readonly unfinished: 'nothing' | 'recovery' | 'outage';
}

/** The clients stop before the fault. A sample of 0 would claim that the fault was harmless, so there is no sample. */
export function isUntested({ steps, recovery }: OpenIncident): boolean {
  return steps[0]!.probe.answer.untilUs === NEVER && lengthOf(recovery) === 0;
}

export function closed(incident: OpenIncident): Incident {
  const { steps, recovery, longestStall, outages } = incident;
  return {
    faults: steps.map(({ fault }) => fault),
    mainFault: faultOnLeader(incident) ?? firstDisruptiveFault(incident) ?? steps[0]!.fault,
    losesLeader: steps.some(({ vacancy }) => vacancy !== undefined),
    recovery,
    unaskedUs: incident.unaskedByEnd.get(recovery.untilUs) ?? 0,
    longestStall,
    outages,
    leaderless: steps.flatMap(({ leaderless }) => leaderless),
    downUs: totalOf(outages),
    unfinished: unfinishedPartOf(incident),
  };
}

/** A follower crashes at 1 s, and the leader at 1.02 s. Reports list the incident under the crash of the leader. */
function faultOnLeader({ steps }: OpenIncident): Fault | undefined {
  return steps.find(({ vacancy }) => vacancy?.isDisabled)?.fault;
}

/** A clock jumps and a node crashes, both at 1 s. The crash is the main fault, whichever the scenario lists first. */
function firstDisruptiveFault({ steps, disturbances }: OpenIncident): Fault | undefined {
  const simultaneous = steps.filter(({ fromUs }) => fromUs <= steps[0]!.fromUs + disturbances.limitUs);
  return simultaneous.find(({ fault }) => fault.disrupts)?.fault;
}

function unfinishedPartOf(incident: OpenIncident): Incident['unfinished'] {
  const { service, recovery, steps, downUntilUs } = incident;
  const { answer, triedUntilUs } = steps.at(-1)!.probe;
  const lastAnswerUs = lastAnswerUsOf(service);
  if (downUntilUs > lastAnswerUs) return 'outage';
  if (lengthOf(recovery) === 0 || recovery.untilUs === answer.untilUs) return 'nothing';
  // The recovery does not end with the first answer, so something else has to show that it is over.
  const reachesEnd = recovery.untilUs > lastAnswerUs || lastsUntil(incident, service.endUs);
  const hasTriedInVain = triedUntilUs !== null;
  return reachesEnd || hasTriedInVain ? 'recovery' : 'nothing';
}
