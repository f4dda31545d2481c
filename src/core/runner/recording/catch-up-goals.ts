import type { FaultWatcher } from '../../faults/injector.ts';
import type { NodeId } from '../../sim/message.ts';
import type { ReplicatedLogs } from '../../sim/replicated-logs.ts';
import type { World } from '../../sim/world.ts';
import type { LostNodes } from '../liveness/lost-nodes.ts';

export interface CatchUpGoals extends FaultWatcher {
  /** Treats a fault as ended, as a rolling restart is when its last node is back. */
  aimAfter(fault: number): void;
}

/** Starts to wait for the remaining replicas when a fault ends or, for a permanent fault, when the settle phase starts. */
export function catchUpGoals(logs: ReplicatedLogs, world: World, lost: LostNodes): CatchUpGoals {
  const active = new Set<number>();
  const remaining = () => world.membersAndLearners.filter((node: NodeId) => !lost.has(node));
  const aimAfter = (id: number) => {
    active.delete(id);
    logs.aim(id, remaining());
  };
  return {
    aimAfter,
    beforeFaultStart({ id }) {
      active.add(id);
    },
    afterFaultStart({ entry }) {
      if (entry.lasts === 'forever') logs.reviseGoals();
    },
    faultEnded: ({ id }) => aimAfter(id),
    settleStarts() {
      for (const id of active) logs.aim(id, remaining());
    },
  };
}
