import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { FollowerInfo } from '../messages.ts';

class EpochIsNew implements Listener {
  private readonly context: PropertyContext;
  /** The accepted epochs that followers have reported to each server since its latest election began. */
  private readonly reported = new Map<NodeId, Map<NodeId, number>>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'FollowerInfo') return;
    const reported = this.reported.getOrInsertComputed(to, () => new Map<NodeId, number>());
    const { acceptedEpoch } = message as FollowerInfo;
    // Any report counts, and a delayed one may follow a report of a later epoch.
    reported.set(from, Math.min(acceptedEpoch, reported.get(from) ?? acceptedEpoch));
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    const reported = this.reported.get(node);
    if (role === 'looking') reported?.clear();
    if (role !== 'prospect') return;
    const { world } = this.context;
    const needed = majorityOf(world.servers.length);
    const earlier = [...(reported ?? [])].filter(([, accepted]) => accepted < epoch);
    if (earlier.length + 1 >= needed) return;
    const names = [node, ...earlier.map(([server]) => server)].map((each) => world.nameOf(each)).join(' ');
    reportViolation(this.context, [node], {
      text:
        `${world.nameOf(node)} proposed epoch ${epoch} without a quorum. ${needed} servers must report that ` +
        `their accepted epoch is earlier, but only ${names} did.`,
      epochs: [epoch],
    });
  }
}

export const epochIsNew: PropertyDefinition = {
  name: 'epoch-is-new',
  about:
    'A server proposes an epoch only after each server in a quorum has reported that its accepted epoch is earlier.',
  source:
    'Junqueira, Reed & Serafini 2011, phase 1. A leader proposes a new epoch (NEWEPOCH) only after a quorum has reported its accepted epochs (CEPOCH).',
  create: (context) => new EpochIsNew(context),
};
