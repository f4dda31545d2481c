// What a run records for its recovery figures. The record holds only facts; the other files of this folder interpret them.
import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Status } from '../../sim/world.ts';
import type { MeasuredEpisode } from '../measured-episode.ts';
import { NEVER, type Period } from './periods.ts';

export interface Fault extends Period, Pick<MeasuredEpisode, 'id' | 'nodes' | 'members' | 'impact'> {
  /** True if the fault stops nodes or cuts links. */
  readonly disrupts: boolean;
  /** True if the fault may hinder the service at any time while it lasts. */
  readonly degrades: boolean;
  /** @internal True if the fault restarts nodes one by one, so that it may interrupt the service several times. */
  readonly isRollout?: boolean;
  /** @internal For a rollout that only restarts nodes and is never rolled back: when its last node was back. */
  readonly completedUs?: Microseconds;
  /** True for a command, whose effects follow with a delay that the simulator cannot see. */
  readonly mayDisrupt: boolean;
  /** The servers that the fault stops and that report their own operations, as an embedded store does. */
  readonly stoppedReporters?: readonly NodeId[];
  /** @internal True for a repair, such as `heal`. */
  readonly endsOthers?: boolean;
  /** @internal True for a scripted fault that has no length of its own, so that it lasts as long as the run lets it. */
  readonly isOpenEnded?: boolean;
  /** @internal True if the fault cuts or degrades links. */
  readonly isOnNetwork?: boolean;
  /** @internal The links that the fault slows or makes lossy, by sender and receiver. */
  readonly degradedLinks?: readonly (readonly [NodeId, NodeId])[];
  /** @internal True if the same entry of the scenario has started an earlier fault. */
  readonly isRepeat?: boolean;
  /** @internal For a leadership transfer, the node that is to lead. */
  readonly transfersTo?: NodeId;
  /** True if a nemesis chose the fault. */
  readonly isRandom: boolean;
}

/** For each server, when a node last received a message from it, or `-Infinity` if it never has. */
export type LastHeard = ArrayLike<Microseconds>;

/** One node's time in the leader role. */
export interface Term {
  readonly node: NodeId;
  readonly epoch: number;
  readonly fromUs: Microseconds;
  readonly heardAtStart: LastHeard;
  /** @internal True if the node stood for election because a timer expired. */
  readonly followsTimeout?: boolean;
  /** Set if the node left the role in its own epoch, and so not because it had seen a later one. */
  resignation?: { readonly timeUs: Microseconds; readonly heard: LastHeard };
}

/** A suspicion lasts until its observer retracts it, repeats it or crashes. */
export interface Suspicion extends Period {
  readonly observer: NodeId;
  /** When the observer had last heard from the suspect. */
  readonly heardUs: Microseconds;
  /** @internal */
  readonly endedBy?: 'retraction' | 'repetition' | 'loss-of-state';
}

/** The cluster after a change. Several changes may have the same time. */
export interface ClusterState {
  readonly fromUs: Microseconds;
  readonly members: readonly NodeId[];
  /** The servers that are down, paused or waiting for a stalled disk. */
  readonly stopped: ReadonlySet<NodeId>;
  /** For each node, the nodes from which no message can arrive. */
  readonly unheard: ReadonlyMap<NodeId, ReadonlySet<NodeId>>;
  /** The terms in progress, oldest first. */
  readonly terms: readonly Term[];
  /** The active faults, oldest first. */
  readonly faults: readonly Fault[];
  /** The fault that ended last. */
  readonly endedFault: Fault | null;
}

/** A mark that a node reached while deciding who leads, and the node's state at that time. */
export interface AppointerMark {
  readonly name: string;
  readonly fromUs: Microseconds;
  readonly status: Status;
}

export interface Timeline {
  /** In the order of their starts, which is that of their IDs. */
  readonly faults: readonly Fault[];
  readonly states: readonly ClusterState[];
  readonly terms: readonly Term[];
  /** By suspect, in the order of their starts. */
  readonly suspicions: ReadonlyMap<NodeId, readonly Suspicion[]>;
  /** The nodes that appoint the leader, or null if the members elect it. */
  readonly appointers: readonly NodeId[] | null;
  /** @internal The nodes that remove a failed replica, such as the masters of a chain. */
  readonly supervisors?: readonly NodeId[];
  /** @internal */
  readonly appointerMarks?: readonly AppointerMark[];
  /** Whether nodes compete for the leader role. Otherwise, several may hold it for good, as coordinators do. */
  readonly isContested: boolean;
  /** Whether a suspicion of the leader is known to stand until it is retracted. Programs may never report trust. */
  readonly retractsSuspicions: boolean;
  /** False if the nodes are programs that have reported neither a suspicion nor a candidate. */
  readonly showsDetection: boolean;
}

/** The cluster after all changes up to and including a time. */
export function stateAt({ states }: Timeline, timeUs: Microseconds): ClusterState {
  const next = firstIndex(states.length, (index) => states[index]!.fromUs > timeUs);
  return states[Math.max(0, next - 1)]!;
}

/** The term with the highest epoch among those in progress. */
export function leadingTermOf({ terms }: ClusterState): Term | undefined {
  return terms.length === 0
    ? undefined
    : terms.reduce((leading, term) => (term.epoch > leading.epoch ? term : leading));
}

/** The periods in which a condition holds. Only the last state of an instant counts. */
export function periodsIn({ states }: Timeline, holds: (state: ClusterState) => boolean): readonly Period[] {
  const periods: { fromUs: Microseconds; untilUs: Microseconds }[] = [];
  let isOpen = false;
  for (let index = 0; index < states.length; index += 1) {
    const state = states[index]!;
    if (states[index + 1]?.fromUs === state.fromUs || holds(state) === isOpen) continue;
    if (isOpen) periods.at(-1)!.untilUs = state.fromUs;
    else periods.push({ fromUs: state.fromUs, untilUs: NEVER });
    isOpen = !isOpen;
  }
  return periods;
}

/** The latest active fault that explains why a node has stopped or is cut off. */
export function faultThatDisables(node: NodeId, { faults, stopped, fromUs }: ClusterState): Fault | null {
  // A fault that is ending releases its nodes one by one, and disables none by doing so.
  const active = faults.filter((fault) => fault.untilUs > fromUs || fault.fromUs === fromUs);
  const suspects = stopped.has(node) ? active.filter(({ nodes }) => nodes.includes(node)) : active;
  const starting = suspects.filter((fault) => fault.fromUs === fromUs);
  return starting.at(-1) ?? suspects.findLast(({ disrupts }) => disrupts) ?? suspects.at(-1) ?? null;
}
