import type { LivenessMonitor, Window, WindowOutcome } from '../../../../core/checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../../../../core/checkers/liveness/property.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { Hint } from '../replica.ts';

/**
 * The hints that existed at the start of a liveness window and have not been delivered yet. Once all have been
 * delivered, this record also holds the time of the last delivery.
 */
interface Kept {
  readonly hints: Map<string, { readonly node: NodeId; readonly hint: Hint }>;
  doneUs: Microseconds | null;
}

class HandedOver implements LivenessMonitor {
  private readonly world: World;
  private readonly open = new Map<number, Kept>();

  constructor(world: World) {
    this.world = world;
  }

  begin({ id }: Window): void {
    const kept: Kept = { hints: new Map(), doneUs: null };
    const up = this.world.servers.filter((node) => !this.world.isDown(node));
    for (const node of up) {
      const hints = this.world.diskOf(node).map<Hint>('hints');
      for (const name of hints.keys()) {
        const hint = hints.get(name)!;
        if (up.includes(hint.replica)) kept.hints.set(`${node} ${name}`, { node, hint });
      }
    }
    this.open.set(id, kept);
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    if (name !== 'hints' || value !== undefined) return;
    for (const kept of this.open.values()) {
      if (kept.hints.delete(`${node} ${key}`) && kept.hints.size === 0) kept.doneUs = this.world.now();
    }
  }

  end({ id, fromUs }: Window): WindowOutcome {
    const { hints, doneUs } = this.open.get(id)!;
    this.open.delete(id);
    const [first] = hints.values();
    if (first === undefined) return doneUs === null ? { kind: 'idle' } : { kind: 'met', tookUs: doneUs - fromUs };
    const { node, hint } = first;
    const [holder, replica] = [node, hint.replica].map((each) => this.world.nameOf(each));
    return {
      kind: 'late',
      nodes: [node, hint.replica],
      message: `${holder} has not yet delivered its hinted write of ${hint.key} to ${replica}.`,
    };
  }
}

export const handedOver: LivenessProperty = {
  name: 'handed-over',
  about: 'fallback nodes have delivered their hints to the intended replicas',
  source: 'DeCandia et al., "Dynamo: Amazon\'s Highly Available Key-value Store", 2007: hinted handoff',
  whyIdle: 'no hints were stored',
  mustLast: true,
  create: ({ world }) => new HandedOver(world),
};
