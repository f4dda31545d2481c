import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { StableCheckpoint } from '../messages.ts';

class CheckpointsAgree implements Listener {
  private readonly context: PropertyContext;
  private readonly first = new Map<number, { readonly node: NodeId; readonly digest: number }>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name !== 'checkpoint') return;
    const { number, digest } = value as StableCheckpoint;
    const first = this.first.getOrInsertComputed(number, () => ({ node, digest }));
    if (first.digest === digest) return;
    const { world } = this.context;
    this.context.violate(
      [first.node, node],
      `${world.nameOf(first.node)} and ${world.nameOf(node)} have stable checkpoints with different states at sequence number ${number}.`,
    );
  }
}

export const checkpointsAgree: PropertyDefinition = {
  name: 'checkpoints-agree',
  about: 'Honest replicas with a stable checkpoint at the same sequence number have the same state.',
  source: 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, section 4.3',
  create: (context) => new CheckpointsAgree(context),
};
