// Which nodes can work in a state of the cluster.
import type { NodeId } from '../../sim/message.ts';
import type { ClusterState, Timeline } from './timeline.ts';

export function hears(node: NodeId, sender: NodeId, { unheard }: ClusterState): boolean {
  return unheard.get(node)?.has(sender) !== true;
}

export function areLinked(one: NodeId, other: NodeId, state: ClusterState): boolean {
  return hears(one, other, state) && hears(other, one, state);
}

export function holdsForMajority(nodes: readonly NodeId[], holds: (node: NodeId) => boolean): boolean {
  let count = 0;
  for (let index = 0; index < nodes.length; index += 1) if (holds(nodes[index]!)) count += 1;
  return 2 * count > nodes.length;
}

export function reaches(node: NodeId, other: NodeId, state: ClusterState): boolean {
  return !state.stopped.has(other) && areLinked(node, other, state);
}

/** Whether a node runs, and can exchange messages with a running majority of `voters`. */
export function hasQuorum(node: NodeId, state: ClusterState, voters: readonly NodeId[] = state.members): boolean {
  return !state.stopped.has(node) && holdsForMajority(voters, (other) => reaches(node, other, state));
}

/** An appointed leader needs no majority. It is cut off if most appointers reach a possible successor, but not it. */
export function canLead(node: NodeId, state: ClusterState, { appointers }: Timeline): boolean {
  if (appointers === null) return hasQuorum(node, state);
  const successors = state.members.filter((member) => member !== node && !appointers.includes(member));
  const wouldReplace = (appointer: NodeId): boolean =>
    !state.stopped.has(appointer) &&
    !areLinked(node, appointer, state) &&
    successors.some((successor) => reaches(appointer, successor, state));
  return !state.stopped.has(node) && !holdsForMajority(appointers, wouldReplace);
}

/** Whether a node could become the leader: it reaches a majority of the members, or of the appointers. */
export function canTakeOver(node: NodeId, state: ClusterState, { appointers }: Timeline): boolean {
  return appointers === null
    ? hasQuorum(node, state)
    : !appointers.includes(node) && hasQuorum(node, state, appointers);
}
