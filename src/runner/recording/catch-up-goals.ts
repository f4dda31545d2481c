import type { FaultWatcher } from '../../faults/injector.js';
import type { NodeId } from '../../sim/message.js';
import type { ReplicatedLogs } from '../../sim/replicated-logs.js';
import type { World } from '../../sim/world.js';
import type { LostNodes } from '../liveness/lost-nodes.js';

/** Starts to wait for the remaining replicas when a fault ends or, for a permanent fault, when the settle phase starts. */
export function catchUpGoals(logs: ReplicatedLogs, world: World, lost: LostNodes): FaultWatcher {
  const active = new Set<number>();
  const remaining = () => world.membersAndLearners.filter((node: NodeId) => !lost.has(node));
  return {
    faultStarts({ id }) {
      active.add(id);
    },
    faultStarted({ entry }) {
      if (entry.lasts === 'forever') logs.reviseGoals();
    },
    faultEnded({ id }) {
      active.delete(id);
      logs.aim(id, remaining());
    },
    settleStarts() {
      for (const id of active) logs.aim(id, remaining());
    },
  };
}
