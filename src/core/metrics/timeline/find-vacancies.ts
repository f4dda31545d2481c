// Finds the periods in which a cluster that has had a leader lacks a working one.
import type { Microseconds } from '../../sim/message.ts';
import { withCutShort } from './cut-short.ts';
import { depositionOf, detectionOf } from './leader-loss.ts';
import { NEVER, type Period } from './periods.ts';
import { canLead } from './reach.ts';
import { type ClusterState, faultThatDisables, type Term, type Timeline } from './timeline.ts';
import type { LeaderLoss, Vacancy } from './vacancies.ts';

/**
 * Returns the vacancies in order. They do not overlap.
 * @param outages the outages of the service, which help to find the fault that deposed a leader
 */
export function vacanciesOf(
  timeline: Timeline,
  outageThresholdUs: Microseconds,
  outages: readonly Period[] = [],
): readonly Vacancy[] {
  const vacancies: Vacancy[] = [];
  const changes = changesOfLeader(timeline);
  for (const [index, { state, leader: next, isElected }] of changes.entries()) {
    const leader = changes[index - 1]?.leader ?? null;
    // A leader that only enters a new epoch remains the leader.
    if (leader === null || next?.node === leader.node) continue;
    const end = next === null ? changes[index + 1] : { state, leader: next, isElected };
    const untilUs = end?.state.fromUs ?? NEVER;
    const successor = end?.isElected ? end.leader : null;
    const previous = vacancies.at(-1);
    const loss = canLead(leader.node, state, timeline)
      ? depositionOf({ leader, successor, state, previous, outageThresholdUs, outages }, timeline)
      : disablementOf(leader, state, untilUs, timeline);
    if (loss === previous) vacancies.pop();
    vacancies.push({ ...loss, untilUs, successor });
  }
  return vacancies.map((vacancy) => withCutShort(vacancy, timeline));
}

function disablementOf(leader: Term, state: ClusterState, untilUs: Microseconds, timeline: Timeline): LeaderLoss {
  const { fromUs } = state;
  const fault = faultThatDisables(leader.node, state);
  // Other coordinators go on working, but do not take over the transactions of this one.
  const neededUntilUs = timeline.isContested ? untilUs : Math.max(untilUs, fault?.untilUs ?? untilUs);
  const detectedUs = detectionOf(leader, { fromUs, untilUs: neededUntilUs }, timeline);
  return { fromUs, leader, isDisabled: true, fault, detectedUs };
}

interface Change {
  readonly state: ClusterState;
  /** The working leader from then on. */
  readonly leader: Term | null;
  readonly isElected: boolean;
}

function changesOfLeader(timeline: Timeline): readonly Change[] {
  const changes: Change[] = [];
  const begun = new Set<Term>();
  // A leader that was elected without a majority, as in a pair of servers, does not lack one until it has had one.
  const hadQuorum = new Set<Term>();
  let latestEpoch = Number.NEGATIVE_INFINITY;
  let leader: Term | null = null;
  for (const state of timeline.states) {
    const newest = state.terms.at(-1);
    const isElected = timeline.isContested && newest !== undefined && !begun.has(newest) && newest.epoch >= latestEpoch;
    if (isElected) latestEpoch = newest.epoch;
    const working: Term[] = [];
    for (const term of state.terms) {
      begun.add(term);
      if (term.epoch < latestEpoch || state.stopped.has(term.node)) continue;
      const isAble = canLead(term.node, state, timeline);
      if (isAble) hadQuorum.add(term);
      if (isAble || !hadQuorum.has(term)) working.push(term);
    }
    const incumbent: Term | undefined = working.find((term) => term === leader);
    const next: Term | null = isElected ? newest : (incumbent ?? working.at(-1) ?? null);
    if (next !== leader) changes.push({ state, leader: next, isElected });
    leader = next;
  }
  return changes;
}
