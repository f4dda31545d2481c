import type { Microseconds } from '../../../sim/message.ts';
import type { Service } from '../../availability/service.ts';
import { overlapping, type Period } from '../periods.ts';
import { type Probe, type ProbeFrom, probesOf } from '../probes.ts';
import type { Fault } from '../timeline.ts';
import type { Vacancy } from '../vacancies.ts';

/** The time from the start of one fault to the start of the next, or to the end of the run. */
export interface Step extends Period {
  readonly fault: Fault;
  /** The first answer to an operation that was invoked after the start of the fault. It may lie in a later step. */
  readonly probe: Probe;
  /** The first vacancy, or time without a leader, that the fault caused. */
  readonly vacancy: Vacancy | undefined;
  /** The vacancies that reach into the step and interrupt the service. */
  readonly leaderless: readonly Vacancy[];
  /** When all faults so far end. */
  readonly faultsEndUs: Microseconds;
  /** Until when the service is *degraded*: it may answer, and then stall again. */
  readonly degradedUntilUs: Microseconds;
  /** When the rollouts so far end. */
  readonly rolloutEndUs: Microseconds;
}

export function stepsOf(faults: readonly Fault[], vacancies: readonly Vacancy[], service: Service): readonly Step[] {
  const probeFrom = probesOf(service);
  const vacanciesByFault = Map.groupBy(vacancies, ({ fault }) => fault);
  const interrupting = vacancies
    .filter(({ fault }) => fault !== null)
    .filter((vacancy) => !outlastsAnswers(vacancy, service) && !worksWithoutLeader(vacancy, service, probeFrom));
  let faultsEndUs = 0;
  let rolloutEndUs = 0;
  let degradedUntilUs = 0;
  return faults.map((fault, index) => {
    const { fromUs } = fault;
    const untilUs = faults[index + 1]?.fromUs ?? service.endUs;
    const probe = probeFrom(fromUs);
    const vacancy = vacanciesByFault.get(fault)?.[0];
    const leaderless = overlapping(interrupting, fromUs, untilUs);
    faultsEndUs = Math.max(faultsEndUs, fault.untilUs);
    if (fault.isRollout) rolloutEndUs = Math.max(rolloutEndUs, fault.untilUs);
    degradedUntilUs = Math.max(
      degradedUntilUs,
      fault.degrades ? fault.untilUs : 0,
      degradedByCommandUntil(fault, service),
      degradedByFailoverUntil(fault, vacancy, probeFrom),
    );
    return { fromUs, untilUs, fault, probe, vacancy, leaderless, faultsEndUs, degradedUntilUs, rolloutEndUs };
  });
}

/**
 * The last write is answered at 1.11 s, and the leader is lost at 2 s. No client has tested the service since, so that
 * vacancy does not count. If one had tried in vain, the recovery would be unfinished anyway.
 */
function outlastsAnswers({ untilUs }: Vacancy, service: Service): boolean {
  return untilUs > lastAnswerUsOf(service);
}

/** There is no leader until 1.2 s, but a write from 1.05 s succeeds at once. This service needs no leader to work. */
function worksWithoutLeader({ fromUs, untilUs }: Vacancy, { endUs }: Service, probeFrom: ProbeFrom): boolean {
  return probeFrom(fromUs, endUs).answer.untilUs < untilUs;
}

/**
 * An `exec` asks for a switchover. The next write still succeeds, and the command stalls another one at 1.5 s. The
 * simulator cannot see when a command takes effect, so it allows one outage threshold for that.
 */
function degradedByCommandUntil({ mayDisrupt, fromUs }: Fault, { rule }: Service): Microseconds {
  return mayDisrupt ? fromUs + rule.outageThresholdUs : 0;
}

/**
 * A leader that will be replaced at 1.6 s still answers the first write, and another write waits from 1.5 s to 1.7 s.
 * The trouble is over only when the successor answers. A rollout has its own rule, `restartsOfRollout`.
 */
function degradedByFailoverUntil(fault: Fault, vacancy: Vacancy | undefined, probeFrom: ProbeFrom): Microseconds {
  if (!vacancy?.successor || fault.isRollout) return 0;
  const isAnsweredByOldLeader = probeFrom(fault.fromUs).answer.untilUs < vacancy.untilUs;
  return isAnsweredByOldLeader ? probeFrom(vacancy.untilUs).answer.untilUs : 0;
}

export function lastAnswerUsOf({ usefulAnswers }: Service): Microseconds {
  return usefulAnswers.at(-1)?.endedUs ?? 0;
}
