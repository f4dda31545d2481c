import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Reply } from '../../../../core/models/client.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedWrites, layoutOf } from '../acknowledged-writes.ts';
import { rangeOf } from '../placement.ts';

class HeldByMajority implements Listener {
  private readonly context: PropertyContext;
  private readonly writes: AcknowledgedWrites;

  constructor(context: PropertyContext) {
    this.context = context;
    this.writes = AcknowledgedWrites.sharedBy(context);
  }

  onSend(sender: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reply') return;
    const { session, sequence, result } = message as Reply;
    const key = result.outcome === 'ok' ? this.writes.keyOf({ session, sequence }) : null;
    if (key === null) return;
    const { world } = this.context;
    const { ranges } = layoutOf(world, sender);
    // During a handover, the replicas of the previous epoch also count.
    const { holders, from } = ranges[rangeOf(key, ranges.length)]!;
    const replicas = Math.min(holders.length, from?.length ?? holders.length);
    const holding = world.servers.filter((node) => this.writes.isHeldBy(node, key, { session, sequence }, true));
    if (holding.length >= majorityOf(replicas)) return;
    const names = holding.map((node) => world.nameOf(node)).join(' ') || 'no node';
    this.context.violate(
      [sender],
      `${world.nameOf(sender)} acknowledged a write to ${key} before it was durable on a majority of the ` +
        `${replicas} replicas. The write is durable on ${names}.`,
    );
  }
}

export const heldByMajority: PropertyDefinition = {
  name: 'held-by-majority',
  about: 'Every acknowledged write is durable on a majority of the replicas of its key.',
  source: 'DeCandia et al. 2007, section 4.5: W of N nodes',
  create: (context) => new HeldByMajority(context),
};
