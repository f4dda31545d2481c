// Groups faults into incidents, and measures what each did to the service. docs/reference/recovery.md has the rules in words.
import { groupBy } from '../../collections/maps.js';
import type { Microseconds } from '../../sim/message.js';
import type { Service } from '../availability/service.js';
import type { Disturbances } from './disturbances.js';
import { clipped, lengthOf, longestOf, merged, NEVER, overlapping, type Period, partOf, totalOf } from './periods.js';
import { type Probe, type ProbeFrom, probesOf } from './probes.js';
import { LongestSpell } from './spell.js';
import type { Fault } from './timeline.js';
import type { Vacancy } from './vacancies.js';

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
  /** @deprecated Use `longestStall`. */
  readonly longestStallUs: Microseconds;
  /** @internal Its outages, as far as they lie before the next incident. */
  readonly outages: readonly Period[];
  /** @internal The vacancies that interrupt the service during the incident. */
  readonly leaderless: readonly Period[];
  /** The total length of its outages. */
  readonly downUs: Microseconds;
  /** What was still in progress when the clients stopped. The times above are then lower limits. */
  readonly unfinished: 'nothing' | 'recovery' | 'outage';
}

/** The time from one fault to the next, or to the end of the run. */
interface Step extends Period {
  readonly fault: Fault;
  readonly probe: Probe;
  /** The first vacancy that the fault caused. */
  readonly vacancy: Vacancy | undefined;
  /** The vacancies that reach into the step and interrupt the service. */
  readonly leaderless: readonly Period[];
  /** When all faults so far end, and when those end that may still cause stalls after an answer. */
  readonly faultsEndUs: Microseconds;
  readonly degradedUntilUs: Microseconds;
  /** When the rollouts so far end. */
  readonly rolloutEndUs: Microseconds;
}

export function incidentsOf(
  faults: readonly Fault[],
  vacancies: readonly Vacancy[],
  service: Service,
  disturbances: Disturbances,
): readonly Incident[] {
  if (!service.hasOperations || faults.length === 0) return [];
  const incidents: OpenIncident[] = [];
  for (const step of stepsOf(faults, vacancies, service)) {
    if (!incidents.at(-1)?.lastsUntil(step.fromUs)) incidents.push(new OpenIncident(step, service, disturbances));
    incidents.at(-1)!.extend(step);
  }
  return incidents.flatMap((incident) => incident.finish() ?? []);
}

function stepsOf(faults: readonly Fault[], vacancies: readonly Vacancy[], service: Service): readonly Step[] {
  const probeFrom = probesOf(service);
  const vacanciesByFault = groupBy(vacancies, ({ fault }) => fault);
  const leaderlessPeriods = leaderlessPeriodsOf(vacancies, service, probeFrom);
  let faultsEndUs = 0;
  let rolloutEndUs = 0;
  let degradedUntilUs = 0;
  return faults.map((fault, index) => {
    const { fromUs } = fault;
    const probe = probeFrom(fromUs);
    const vacancy = vacanciesByFault.get(fault)?.[0];
    faultsEndUs = Math.max(faultsEndUs, fault.untilUs);
    if (fault.isRollout) rolloutEndUs = Math.max(rolloutEndUs, fault.untilUs);
    if (fault.degrades) degradedUntilUs = Math.max(degradedUntilUs, fault.untilUs);
    if (fault.mayDisrupt) degradedUntilUs = Math.max(degradedUntilUs, fromUs + service.rule.outageThresholdUs);
    // An answer from a leader that is about to be replaced does not show that the trouble is over.
    if (vacancy?.successor && !fault.isRollout && probe.answer.untilUs < vacancy.untilUs)
      degradedUntilUs = Math.max(degradedUntilUs, probeFrom(vacancy.untilUs).answer.untilUs);
    const untilUs = faults[index + 1]?.fromUs ?? service.endUs;
    const leaderless = overlapping(leaderlessPeriods, fromUs, untilUs);
    return { fromUs, untilUs, fault, probe, vacancy, leaderless, faultsEndUs, degradedUntilUs, rolloutEndUs };
  });
}

/** The vacancies after faults in which no write shows that the service works without a leader. */
function leaderlessPeriodsOf(vacancies: readonly Vacancy[], service: Service, probeFrom: ProbeFrom): readonly Period[] {
  // Without a later answer, either no client tested the service, or the recovery is unfinished anyway.
  const lastAnswerUs = service.usefulAnswers.at(-1)?.endedUs ?? 0;
  return vacancies
    .filter(({ fault, untilUs }) => fault !== null && untilUs <= lastAnswerUs)
    .filter(({ fromUs, untilUs }) => probeFrom(fromUs, service.endUs).answer.untilUs >= untilUs);
}

/** Joins the periods that overlap, and returns the longest result, or the earliest of several. */
function longestJoined(periods: readonly Period[]): Period {
  const joined = merged(periods.toSorted((a, b) => a.fromUs - b.fromUs));
  return longestOf(joined, joined[0]!.fromUs);
}

/** Looks at each step once, so that a long chain of faults takes linear time. */
class OpenIncident {
  private readonly service: Service;
  private readonly disturbances: Disturbances;
  private readonly steps: Step[] = [];
  private readonly spell: LongestSpell;
  private recovery: Period;
  private longestStall: Period;
  /** For each end that `resumedAt` has moved, the time that it left out. */
  private readonly unaskedByEnd = new Map<Microseconds, Microseconds>();
  private readonly outages: Period[] = [];
  /** The end of the last abnormal stall before the first answer, and that of the last outage. */
  private stalledUntilUs: Microseconds | null = null;
  private downUntilUs: Microseconds = 0;

  constructor({ fromUs }: Step, service: Service, disturbances: Disturbances) {
    this.service = service;
    this.disturbances = disturbances;
    this.spell = new LongestSpell(fromUs);
    this.recovery = { fromUs, untilUs: fromUs };
    this.longestStall = this.recovery;
  }

  lastsUntil(timeUs: Microseconds): boolean {
    const { vacancy, probe } = this.steps.at(-1)!;
    // Clients that rarely ask may not have noticed yet that the leader is gone.
    const isLeaderless = vacancy !== undefined && vacancy.fromUs <= timeUs && timeUs < vacancy.untilUs;
    if (isLeaderless && timeUs < probe.answer.untilUs) return true;
    return timeUs <= this.recovery.untilUs + this.disturbances.limitUs;
  }

  extend(step: Step): void {
    this.steps.push(step);
    const { outageThresholdUs } = this.service.rule;
    const { fromUs } = this.recovery;
    const abnormal = this.partsOf(this.disturbances.abnormal, step);
    const outages = this.partsOf(this.disturbances.outages, step).filter(
      (outage) => outage.fromUs <= step.faultsEndUs + outageThresholdUs,
    );
    for (const part of clipped(outages, step.fromUs, step.untilUs)) this.outages.push(part);
    this.downUntilUs = outages.at(-1)?.untilUs ?? this.downUntilUs;
    const leaderless = step.leaderless.map((period) => partOf(period, fromUs, step.untilUs));
    const stalls = abnormal.some((stall) => stall.fromUs < step.probe.answer.untilUs)
      ? abnormal
      : this.stallsForLeader(step);
    const lastStall = stalls.findLast((stall) => stall.fromUs < step.probe.answer.untilUs);
    this.stalledUntilUs = lastStall?.untilUs ?? this.stalledUntilUs;

    const untilUs = Math.max(this.resumedAt(step, stalls[0]), this.recovery.untilUs);
    // Each restart of a rollout may interrupt the service, long after the first answer and for less than the threshold.
    const restarts = abnormal.filter((stall) => stall.fromUs < step.rolloutEndUs);
    const plain = longestJoined([{ fromUs, untilUs }, ...leaderless, ...outages, ...restarts]);
    for (const stall of abnormal) if (stall.fromUs < step.degradedUntilUs) this.spell.add(stall);
    this.recovery = lengthOf(this.spell.longest) > lengthOf(plain) ? this.spell.longest : plain;

    const settledUs = Math.max(
      this.recovery.untilUs,
      step.probe.answer.untilUs,
      step.degradedUntilUs,
      step.rolloutEndUs,
    );
    const watchedUntilUs = Math.min(step.untilUs, settledUs);
    const stall = longestOf(overlapping(this.service.stalls, step.fromUs, watchedUntilUs), fromUs, watchedUntilUs);
    // An outage may start with a later fault than its stall does.
    const asOutages = overlapping(this.disturbances.outages, stall.fromUs, stall.untilUs);
    const counted = asOutages.length === 0 ? stall : longestOf(asOutages, stall.fromUs, stall.untilUs);
    const inOutages = overlapping(this.disturbances.outageStalls, step.fromUs, this.downUntilUs);
    const outageStall = longestOf(inOutages, fromUs, this.downUntilUs);
    for (const each of [counted, outageStall])
      if (lengthOf(each) > lengthOf(this.longestStall)) this.longestStall = each;
  }

  /** The stalls that reach into a step, as far as they belong to this incident and are still abnormal then. */
  private partsOf(stalls: readonly Period[], step: Step): readonly Period[] {
    return overlapping(stalls, step.fromUs, step.untilUs)
      .map((stall) => partOf(stall, this.recovery.fromUs, step.untilUs))
      .filter((part) => lengthOf(part) > this.disturbances.limitUs);
  }

  /** A wait for a new leader is an interruption even if operations often take as long, as they do on a lossy network. */
  private stallsForLeader({ leaderless: [first], probe, untilUs }: Step): readonly Period[] {
    if (first === undefined || first.fromUs >= probe.answer.untilUs) return [];
    const stalls = overlapping(this.service.stalls, first.fromUs, first.untilUs);
    return stalls.map((stall) => partOf(stall, this.recovery.fromUs, untilUs));
  }

  /** The first answer, without the time in which nobody asked for it. */
  private resumedAt({ probe, vacancy, fromUs }: Step, firstStall: Period | undefined): Microseconds {
    const { answer, triedUntilUs, isMissed } = probe;
    const { stalledUntilUs } = this;
    if (isMissed) return triedUntilUs!;
    if (stalledUntilUs === null) return this.recovery.fromUs;
    const untilUs = answer.fromUs <= stalledUntilUs + this.disturbances.limitUs ? answer.untilUs : stalledUntilUs;
    // A client that asks only after the failover still has to find the new leader, but has not waited since the fault.
    const { outageThresholdUs } = this.service.rule;
    const repairedUs = vacancy?.untilUs ?? fromUs;
    const askedUs = firstStall?.fromUs ?? fromUs;
    const asksLate = askedUs > Math.max(repairedUs, fromUs + outageThresholdUs) && askedUs < untilUs;
    if (!asksLate) return untilUs;
    const unaskedUs = askedUs - repairedUs;
    this.unaskedByEnd.set(untilUs - unaskedUs, unaskedUs);
    return untilUs - unaskedUs;
  }

  /** Returns null if no client tested the service after the fault. */
  finish(): Incident | null {
    const { steps, recovery, longestStall, outages } = this;
    if (steps[0]!.probe.answer.untilUs === NEVER && lengthOf(recovery) === 0) return null;
    const faults = steps.map(({ fault }) => fault);
    const simultaneous = faults.filter(({ fromUs }) => fromUs <= faults[0]!.fromUs + this.disturbances.limitUs);
    const onLeader = steps.find(({ vacancy }) => vacancy?.isDisabled)?.fault;
    const mainFault = onLeader ?? simultaneous.find(({ disrupts }) => disrupts) ?? faults[0]!;
    const losesLeader = steps.some(({ vacancy }) => vacancy !== undefined);
    const downUs = totalOf(outages);
    const unaskedUs = this.unaskedByEnd.get(recovery.untilUs) ?? 0;
    const longestStallUs = lengthOf(longestStall);
    return {
      faults,
      mainFault,
      losesLeader,
      recovery,
      unaskedUs,
      longestStall,
      longestStallUs,
      outages,
      leaderless: steps.flatMap((step) => step.leaderless),
      downUs,
      unfinished: this.unfinished(),
    };
  }

  private unfinished(): Incident['unfinished'] {
    const { service, recovery } = this;
    const { answer, triedUntilUs } = this.steps.at(-1)!.probe;
    const lastAnswerUs = service.usefulAnswers.at(-1)?.endedUs ?? 0;
    if (this.downUntilUs > lastAnswerUs) return 'outage';
    if (lengthOf(recovery) === 0 || recovery.untilUs === answer.untilUs) return 'nothing';
    const reachesEnd = recovery.untilUs > lastAnswerUs || this.lastsUntil(service.endUs);
    return reachesEnd || triedUntilUs !== null ? 'recovery' : 'nothing';
  }
}
