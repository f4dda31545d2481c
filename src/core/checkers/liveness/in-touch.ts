import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/** Returns true if neither direction of the link between two nodes is blocked. */
export function areInTouch(world: World, one: NodeId, other: NodeId): boolean {
  return !world.isBlocked(one, other) && !world.isBlocked(other, one);
}

/** Returns the running nodes that reach all the others. Any other one may be cut off from its leader. */
export function wellConnected(world: World, nodes: readonly NodeId[]): readonly NodeId[] {
  const up = nodes.filter((node) => world.isUp(node));
  return up.filter((node) => up.every((other) => areInTouch(world, node, other)));
}
