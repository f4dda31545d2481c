import type { Scenario } from '../scenario/scenario.js';
import type { NodeId } from '../sim/message.js';
import type { World } from '../sim/world.js';

/** Returns the servers that hold replicated state, which excludes a view service or a coordinator. */
export function replicasOf({ protocol, nodes }: Scenario, world: World): readonly NodeId[] {
  return world.servers.filter((node) => nodes[node]!.role === null || nodes[node]!.role === protocol.countedRole);
}
