import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { defineMetrics, type MeasuredProtocol, type Meter } from '../metric.ts';

/** Whether nodes compete for leadership. Several nodes may hold a fixed role, such as coordinator. */
export function isContested({ leaderRole = null, roles }: Pick<MeasuredProtocol, 'leaderRole' | 'roles'>): boolean {
  return leaderRole !== null && roles?.[leaderRole] === undefined;
}

export const SPLIT_BRAIN_TIME = 'split-brain-time';

export const splitBrain = defineMetrics(
  {
    [SPLIT_BRAIN_TIME]: {
      unit: 'ms',
      about: 'The total time in a run during which two or more running nodes each believed that they were the leader.',
      words: ['brain'],
      appliesTo: isContested,
      isDetail: (measured) => measured[SPLIT_BRAIN_TIME]!.max === 0,
    },
  },
  ({ world, protocol }) => new LeadershipOverlap(world, protocol.leaderRole ?? null),
);

/** Measures how long two or more servers were in the leader role. Paused and crashed servers do not count. */
class LeadershipOverlap implements Listener, Meter {
  private readonly world: World;
  private readonly leaderRole: string | null;
  private readonly acting = new Set<NodeId>();
  private changedUs: Microseconds = 0;
  private overlapUs: Microseconds = 0;

  constructor(world: World, leaderRole: string | null) {
    this.world = world;
    this.leaderRole = leaderRole;
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    this.note(node, role === this.leaderRole);
  }

  onCrash(node: NodeId): void {
    this.note(node, false);
  }

  onPause(node: NodeId): void {
    this.note(node, false);
  }

  onResume(node: NodeId): void {
    this.note(node, this.world.roleOf(node) === this.leaderRole);
  }

  private note(node: NodeId, acts: boolean): void {
    this.addUp();
    if (acts) this.acting.add(node);
    else this.acting.delete(node);
  }

  private addUp(): void {
    const now = this.world.now();
    if (this.acting.size > 1) this.overlapUs += now - this.changedUs;
    this.changedUs = now;
  }

  samples() {
    this.addUp();
    return { [SPLIT_BRAIN_TIME]: [this.overlapUs] };
  }
}
