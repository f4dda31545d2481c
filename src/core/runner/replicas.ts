import type { Scenario } from '../scenario/scenario.ts';
import type { NodeId } from '../sim/message.ts';
import type { World } from '../sim/world.ts';

/** Returns the servers that hold replicated state, which excludes a view service or a coordinator. */
export function replicasOf({ protocol, nodes }: Scenario, world: World): readonly NodeId[] {
  return world.servers.filter((node) => nodes[node]!.role === null || nodes[node]!.role === protocol.countedRole);
}
