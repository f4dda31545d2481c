import type { LivenessMonitor, Window, WindowOutcome } from '../../../../core/checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../../../../core/checkers/liveness/property.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import { covers, joined, type Vector } from '../vectors.ts';

/** The updates that existed at the start of a liveness window, and the time by which every node had received them. */
interface Goal {
  readonly nodes: readonly NodeId[];
  readonly vector: Vector;
  reachedUs: Microseconds | null;
}

class CaughtUp implements LivenessMonitor {
  private readonly world: World;
  private readonly open = new Map<number, Goal>();

  constructor(world: World) {
    this.world = world;
  }

  begin({ id }: Window): void {
    const nodes = this.world.servers.filter((node) => !this.world.isDown(node));
    const vector = nodes
      .map((node) => this.vectorOf(node))
      .reduce(
        joined,
        this.world.servers.map(() => 0),
      );
    this.open.set(id, { nodes, vector, reachedUs: null });
    this.update();
  }

  private vectorOf(node: NodeId): Vector {
    return this.world.diskOf(node).cell<Vector>('vector', []).value;
  }

  onCell(_node: NodeId, name: string): void {
    if (name === 'vector') this.update();
  }

  private behind({ nodes, vector }: Goal): NodeId | undefined {
    return nodes.find((node) => !covers(this.vectorOf(node), vector));
  }

  private update(): void {
    for (const goal of this.open.values()) {
      if (goal.reachedUs === null && this.behind(goal) === undefined) goal.reachedUs = this.world.now();
    }
  }

  end({ id, fromUs }: Window): WindowOutcome {
    this.update();
    const goal = this.open.get(id)!;
    this.open.delete(id);
    if (goal.vector.every((count) => count === 0)) return { kind: 'idle' };
    if (goal.reachedUs !== null) return { kind: 'met', tookUs: goal.reachedUs - fromUs };
    const late = this.behind(goal)!;
    const own = this.vectorOf(late);
    const maker = goal.vector.findIndex((count, node) => count > (own[node] ?? 0)) as NodeId;
    return {
      kind: 'late',
      nodes: [late, maker],
      message: `${this.world.nameOf(late)} has not received update ${goal.vector[maker]} from ${this.world.nameOf(maker)}.`,
    };
  }
}

export const caughtUp: LivenessProperty = {
  name: 'caught-up',
  about: 'every live replica has all the updates that any live replica had at the start of the liveness window',
  source: 'Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", 1987',
  whyIdle: 'nothing had been written',
  mustLast: true,
  create: ({ world }) => new CaughtUp(world),
};
