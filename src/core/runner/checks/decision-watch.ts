import type { FaultEntry } from '../../faults/fault.ts';
import { faultOf } from '../../faults/traits.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/** Records when the nodes learn the only decision of a run, to find the faults that come too late to affect it. */
export class DecisionWatch implements Listener {
  /** When the first node learned the decision. */
  atUs = Number.POSITIVE_INFINITY;
  private lastUs = Number.POSITIVE_INFINITY;
  private readonly informed = new Set<NodeId>();
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  onCommit(node: NodeId): void {
    if (this.informed.has(node)) return;
    this.informed.add(node);
    this.lastUs = this.world.now();
    this.atUs = Math.min(this.atUs, this.lastUs);
  }

  /** Whether a fault is scheduled after the last node has learned the decision. */
  precedes(entry: FaultEntry): boolean {
    return entry.timing.kind === 'at' && entry.timing.at.min > this.lastUs && !faultOf(entry).endsOthers;
  }
}

/** The name under which a run lists a fault that came after the decision as idle. */
export function ballotsUnder({ path }: FaultEntry): string {
  return `ballots under ${path}`;
}
