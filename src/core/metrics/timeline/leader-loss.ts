// Dates the loss of a leader, and its detection.
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { firstStartingFrom, NEVER, overlapping, type Period } from './periods.ts';
import { areLinked, canLead, hears } from './reach.ts';
import { type ClusterState, type Fault, type Suspicion, stateAt, type Term, type Timeline } from './timeline.ts';
import type { LeaderLoss, Vacancy } from './vacancies.ts';

/**
 * A suspicion can have deposed a leader if that followed within this many timeouts, which allows for split votes. The
 * silence before the suspicion stands for the timeout.
 */
const TIMEOUTS_TO_DEPOSE = 3;

/** When a disabled leader was first suspected or stepped down during a period, or `NEVER`. */
export function detectionOf(leader: Term, period: Period, timeline: Timeline): Microseconds {
  const suspected = suspicionsDuring(period, leader.node, timeline)
    .filter((suspicion) => !isRetractedEarly(suspicion, leader.node, period, timeline))
    .map(({ observer, fromUs }) => ({ observer, timeUs: Math.max(fromUs, period.fromUs) }))
    .find(({ observer, timeUs }) => isWitness(observer, leader.node, stateAt(timeline, timeUs), timeline));
  const timeUs = Math.min(suspected?.timeUs ?? NEVER, leader.resignation?.timeUs ?? NEVER);
  return timeUs <= period.untilUs ? timeUs : NEVER;
}

/** If a suspicion is retracted while the leader is still disabled, the leader's last message was only late. */
function isRetractedEarly(
  { endedBy, untilUs }: Suspicion,
  leader: NodeId,
  period: Period,
  timeline: Timeline,
): boolean {
  const isEarly = timeline.retractsSuspicions && endedBy === 'retraction' && untilUs < period.untilUs;
  return isEarly && !canLead(leader, stateAt(timeline, untilUs), timeline);
}

export function suspicionsDuring(
  { fromUs, untilUs }: Period,
  suspect: NodeId,
  timeline: Timeline,
): readonly Suspicion[] {
  const all = timeline.suspicions.get(suspect) ?? [];
  // Only the latest earlier suspicions, one for each member, are searched for those that still stand.
  const first = Math.max(0, firstStartingFrom(all, fromUs) - stateAt(timeline, fromUs).members.length);
  return all
    .slice(first, firstStartingFrom(all, untilUs + 1))
    .map((each) => (timeline.retractsSuspicions ? each : { ...each, untilUs: each.fromUs }))
    .filter((each) => each.untilUs >= fromUs);
}

/** A node that is isolated, or in the same minority as a running leader, has noticed only its own trouble. */
function isWitness(observer: NodeId, leader: NodeId, state: ClusterState, timeline: Timeline): boolean {
  if (state.stopped.has(leader)) return true;
  if (hears(observer, leader, state) && !canLead(observer, state, timeline)) return false;
  return hasContact(observer, state);
}

function hasContact(node: NodeId, state: ClusterState): boolean {
  return state.members.some((other) => other !== node && areLinked(node, other, state));
}

interface Deposition {
  readonly leader: Term;
  readonly successor: Term | null;
  /** The first state in which the leader has lost its role, or has been replaced. */
  readonly state: ClusterState;
  readonly previous: Vacancy | undefined;
  readonly outageThresholdUs: Microseconds;
  readonly outages: readonly Period[];
}

/**
 * A leader that is neither stopped nor cut off has no instant of failure. Its loss dates from the silence that cost it its
 * role. Returns the previous vacancy if that was the cause, as when a paused leader resumes too late.
 */
export function depositionOf(deposition: Deposition, timeline: Timeline): LeaderLoss {
  const { leader, state, previous } = deposition;
  const reign = { fromUs: previous?.untilUs ?? timeline.terms[0]!.fromUs, untilUs: state.fromUs };
  const suspected = suspectedSilence(deposition, reign, timeline);
  const transfer = suspected === null ? requestedTransfer(deposition, timeline) : undefined;
  if (transfer !== undefined)
    return { leader, isDisabled: false, fault: transfer, fromUs: state.fromUs, detectedUs: NEVER };
  const fault = faultAround(deposition);
  const silence = suspected ?? (fault && unreportedSilence(deposition, timeline));
  if (previous?.leader === leader && previous.successor === null) {
    const isCause = silence ? silence.fromUs < previous.untilUs : wasSuspectedIn(previous, reign, timeline);
    if (isCause) return previous;
  }
  const loss = { leader, isDisabled: false, fault };
  if (silence === null)
    return { ...loss, fromUs: state.fromUs, detectedUs: NEVER, isHandover: isHandover(deposition, fault) };
  const faultUs = fault !== null && fault.fromUs < silence.untilUs ? fault.fromUs : 0;
  return { ...loss, fromUs: Math.max(silence.fromUs, reign.fromUs, faultUs), detectedUs: silence.untilUs };
}

/** The transfer that made the successor lead. Its request is repeated until then, so other faults may have begun since. */
function requestedTransfer({ successor }: Deposition, timeline: Timeline): Fault | undefined {
  if (successor === null || successor.followsTimeout) return undefined;
  const { node, fromUs } = successor;
  const transfer = timeline.faults.findLast((fault) => fault.transfersTo === node && fault.fromUs <= fromUs);
  if (transfer === undefined) return undefined;
  const hasLed = stateAt(timeline, transfer.fromUs - 1).terms.some((term) => term.node === node);
  const first = timeline.terms.find((term) => term.node === node && term.fromUs >= transfer.fromUs);
  return !hasLed && first === successor ? transfer : undefined;
}

/** A node that returns with a later epoch also deposes a healthy leader, but then the cluster waits for a timeout. */
function isHandover({ leader, successor, state }: Deposition, fault: Fault | null): boolean {
  if (successor === null || (successor.followsTimeout && successor.fromUs > state.fromUs)) return false;
  if (fault === null) return true;
  const isOnLeader = fault.untilUs > state.fromUs && fault.nodes.includes(leader.node);
  return (fault.disrupts || fault.degrades) && !isOnLeader;
}

function couldDepose({ heardUs, fromUs, untilUs }: Suspicion, reign: Period): boolean {
  const timeoutUs = fromUs - Math.max(0, heardUs);
  return reign.untilUs - Math.max(untilUs, reign.fromUs) <= TIMEOUTS_TO_DEPOSE * timeoutUs;
}

function wasSuspectedIn(vacancy: Vacancy, reign: Period, timeline: Timeline): boolean {
  const [first] = suspicionsDuring(vacancy, vacancy.leader.node, timeline);
  return first !== undefined && couldDepose(first, reign);
}

/** The silence that made the successor suspect the leader, or else the last node that did. */
function suspectedSilence({ leader, successor }: Deposition, reign: Period, timeline: Timeline): Period | null {
  const latest = new Map<NodeId, Suspicion>();
  for (const suspicion of suspicionsDuring(reign, leader.node, timeline)) {
    const isRepeated = latest.get(suspicion.observer)?.heardUs === suspicion.heardUs;
    if (!isRepeated && suspicion.fromUs > reign.fromUs) latest.set(suspicion.observer, suspicion);
  }
  const causes = [...latest.values()]
    .filter((suspicion) => couldDepose(suspicion, reign))
    .filter(({ observer, heardUs, fromUs }) =>
      [heardUs, fromUs - 1]
        .map((timeUs) => stateAt(timeline, timeUs))
        .every((state) => canLead(observer, state, timeline) && hasContact(observer, state)),
    )
    .sort((a, b) => a.fromUs - b.fromUs);
  const cause = causes.find(({ observer }) => observer === successor?.node) ?? causes.at(-1);
  return cause === undefined ? null : { fromUs: cause.heardUs, untilUs: cause.fromUs };
}

/**
 * Under a degrading fault or a new release, the silence after which a leader gave up, or another node took over without
 * a report.
 */
function unreportedSilence({ leader, successor, state }: Deposition, timeline: Timeline): Period | null {
  if (!state.faults.some(({ degrades, isRollout, disrupts }) => (degrades || isRollout) && !disrupts)) return null;
  const nowUs = state.fromUs;
  if (successor?.fromUs === nowUs) return { fromUs: successor.heardAtStart[leader.node]!, untilUs: NEVER };
  if (leader.resignation?.timeUs !== nowUs) return null;
  const { heard } = leader.resignation;
  const peers = state.members.filter((member) => member !== leader.node);
  const latestFirst = peers.map((peer) => heard[peer]!).sort((a, b) => b - a);
  // A leader that steps down as it receives a message was told to, and has noticed nothing itself.
  if (peers.length === 0 || latestFirst[0] === nowUs) return null;
  const neededPeers = Math.ceil(peers.length / 2);
  // Followers may keep sending to a leader that they no longer hear. Their next suspicion shows since when.
  const [next] = suspicionsDuring({ fromUs: nowUs, untilUs: successor?.fromUs ?? nowUs }, leader.node, timeline);
  return { fromUs: Math.min(latestFirst[neededPeers - 1]!, next?.heardUs ?? nowUs), untilUs: nowUs };
}

/** The latest fault that acts on the leader, or else one whose effect has just ended, or else the latest active one. */
function faultAround({ leader, state, outageThresholdUs, outages }: Deposition): Fault | null {
  const { faults, endedFault, fromUs } = state;
  const onLeader = faults.findLast(({ nodes, disrupts }) => !disrupts && nodes.includes(leader.node));
  const isRecent = endedFault !== null && fromUs - endOfEffect(endedFault, outages) <= outageThresholdUs;
  return onLeader ?? (isRecent ? endedFault : faults.at(-1)) ?? null;
}

/** An outage that outlasts a fault, as the backlog of a flood does, is still the effect of that fault. */
function endOfEffect({ untilUs }: Fault, outages: readonly Period[]): Microseconds {
  return overlapping(outages, untilUs, untilUs + 1)[0]?.untilUs ?? untilUs;
}
