// The end of a fault *cuts a recovery short* if the other nodes could have recovered alone, but had not, and the node that
// came back did it for them. Their own time is then unknown. If they could not, as without a majority, the system has to
// wait for the end of the fault, and its figure is exact.
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { suspicionsDuring } from './leader-loss.ts';
import { firstStartingFrom, NEVER, type Period } from './periods.ts';
import { canTakeOver, hasQuorum, reaches } from './reach.ts';
import { type Fault, leadingTermOf, stateAt, type Term, type Timeline } from './timeline.ts';
import type { Vacancy } from './vacancies.ts';

/** Adds when the end of a fault cut a vacancy short, if one did. It need not be the fault that removed the leader. */
export function withCutShort(vacancy: Vacancy, timeline: Timeline): Vacancy {
  if (!timeline.isContested || vacancy.untilUs === NEVER) return vacancy;
  // Programs that report no suspicion and no other leader may have no failover at all, as with plain streaming replicas.
  if (!timeline.showsDetection && timeline.terms.every(({ node }) => node === vacancy.leader.node)) return vacancy;
  const ends = faultsDuring(vacancy, timeline).filter(
    (fault) => endsDuring(fault, vacancy) && endsVacancy(fault, vacancy, timeline),
  );
  return ends.length === 0 ? vacancy : { ...vacancy, cutShortUs: Math.min(...ends.map(({ untilUs }) => untilUs)) };
}

function faultsDuring({ fromUs, untilUs }: Period, timeline: Timeline): readonly Fault[] {
  const { faults } = timeline;
  const later = faults.slice(firstStartingFrom(faults, fromUs + 1), firstStartingFrom(faults, untilUs));
  return [...stateAt(timeline, fromUs).faults, ...later];
}

function endsDuring({ untilUs }: Fault, period: Period): boolean {
  return period.fromUs < untilUs && untilUs <= period.untilUs;
}

function endsVacancy(fault: Fault, vacancy: Vacancy, timeline: Timeline): boolean {
  const { leader, successor, detectedUs } = vacancy;
  const [before, after] = [stateAt(timeline, fault.untilUs - 1), stateAt(timeline, fault.untilUs)];
  if (!before.members.some((node) => canTakeOver(node, before, timeline))) return false;
  const returns = (node: NodeId) => !canTakeOver(node, before, timeline) && canTakeOver(node, after, timeline);
  if (detectedUs >= fault.untilUs) {
    // A nemesis injects faults that are too short to be noticed on purpose.
    if (fault.isRandom) return false;
    if (timeline.showsDetection && returns(leader.node)) return !timesOutAnyway(vacancy, fault, timeline);
  }
  if (successor === null) return returns(leader.node);
  return returns(successor.node) || reconnects(fault, successor.node, deciderOf(successor), timeline);
}

/** Whether the end of a fault gives a node back to another, or repairs the link between them. */
function reconnects(fault: Fault, node: NodeId, other: NodeId, timeline: Timeline): boolean {
  const [before, after] = [stateAt(timeline, fault.untilUs - 1), stateAt(timeline, fault.untilUs)];
  if (!reaches(node, other, after)) return false;
  if (!reaches(node, other, before)) return true;
  const joinsThem = ([from, to]: readonly NodeId[]) =>
    (from === node && to === other) || (from === other && to === node);
  return !fault.isRandom && (fault.degradedLinks ?? []).some(joinsThem);
}

/** The first decision of a protocol without a leader. */
export interface Decision {
  readonly timeUs: Microseconds;
  readonly learner: NodeId;
  /** For each node, when the learner had last received a message from it. */
  readonly heardUs: ReadonlyMap<NodeId, Microseconds>;
  readonly proposers: readonly NodeId[];
  /** The nodes that form the majority, if not every member does. */
  readonly acceptors: readonly NodeId[] | undefined;
}

/** Whether a proposer had a majority during a fault, but a node that came back decided, or helped to decide. */
export function isDecisionCutShort(decision: Decision, fromUs: Microseconds, timeline: Timeline): boolean {
  const { timeUs, learner, heardUs, proposers, acceptors } = decision;
  return timeline.faults.some((fault) => {
    if (fault.isRandom || !endsDuring(fault, { fromUs, untilUs: timeUs })) return false;
    const [before, after] = [stateAt(timeline, fault.untilUs - 1), stateAt(timeline, fault.untilUs)];
    if (!proposers.some((node) => hasQuorum(node, before, acceptors))) return false;
    if (!hasQuorum(learner, before, acceptors)) return hasQuorum(learner, after, acceptors);
    const hasHelped = (node: NodeId) => (heardUs.get(node) ?? 0) >= fault.untilUs;
    return (acceptors ?? after.members).some((node) => hasHelped(node) && reconnects(fault, learner, node, timeline));
  });
}

/** A leader that restarts at once has forgotten its role. The others then wait for their timeout, as if it were down. */
function timesOutAnyway(vacancy: Vacancy, fault: Fault, timeline: Timeline): boolean {
  if (vacancy.successor === null) return false;
  const suspicions = suspicionsDuring(vacancy, vacancy.leader.node, timeline);
  return vacancy.successor.followsTimeout === true || suspicions.some(({ heardUs }) => heardUs < fault.untilUs);
}

/** The node whose message, such as a vote, was the last that a leader received before it took the role. */
function deciderOf({ node, heardAtStart }: Term): NodeId {
  const heard = Array.from(heardAtStart);
  const latestUs = Math.max(...heard);
  return latestUs === Number.NEGATIVE_INFINITY ? node : (heard.indexOf(latestUs) as NodeId);
}

/**
 * A primary, or the head of a chain, waits for a synchronous replica until the supervisors remove it. Returns whether a fault gave that
 * replica back during a recovery, before they had suspected it.
 */
export function returnsAwaitedReplica(fault: Fault, recovery: Period, timeline: Timeline): boolean {
  const { supervisors = [] } = timeline;
  if (supervisors.length === 0 || fault.isRandom || !endsDuring(fault, recovery)) return false;
  const before = stateAt(timeline, fault.untilUs - 1);
  const leader = leadingTermOf(before)?.node;
  const isInTouch = (node: NodeId) => hasQuorum(node, before, supervisors);
  if (leader === undefined || !isInTouch(leader)) return false;
  const missing = fault.nodes.filter((node) => !supervisors.includes(node) && !isInTouch(node));
  const whileMissing = { fromUs: fault.fromUs, untilUs: fault.untilUs - 1 };
  return missing.some((node) => suspicionsDuring(whileMissing, node, timeline).length === 0);
}
