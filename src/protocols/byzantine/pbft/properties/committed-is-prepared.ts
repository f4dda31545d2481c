import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { digestOf, quorumOf } from '../certificates.ts';
import type { Certificate, Order } from '../messages.ts';

class CommittedIsPrepared implements Listener {
  private readonly context: PropertyContext;
  private last = 0;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  /** Only the first commit of each sequence number is checked here, because later commits must match the first. */
  onCommit(node: NodeId, { index }: Observations['commit']): void {
    if (index <= this.last) return;
    this.last = index;
    const { world } = this.context;
    const done = world.diskOf(node).log<{ readonly order: Order | null }>('executed').at(index);
    if (done === undefined) return;
    const digest = digestOf(done.order);
    const holders = world.servers.filter((server) => {
      const prepared = world.diskOf(server).map<Certificate, number>('prepared').durable(index);
      return !world.hasLied(server) && prepared?.proposal.statement.content.digest === digest;
    });
    // Any Byzantine replica may have claimed to be prepared.
    const liars = world.servers.filter((server) => world.hasLied(server)).length;
    const needed = quorumOf(world.servers.length) - liars;
    if (holders.length >= needed) return;
    const names = holders.map((holder) => world.nameOf(holder)).join(' and ') || 'none';
    this.context.violate(
      [node, ...holders.filter((holder) => holder !== node)],
      `${world.nameOf(node)} committed sequence number ${index} too early. ${needed} honest replicas must first ` +
        `prepare the request, but the request is durably prepared on ${names}.`,
      world.now(),
      undefined,
      index,
    );
  }
}

export const committedIsPrepared: PropertyDefinition = {
  name: 'committed-is-prepared',
  about:
    'Before an honest replica commits a request, a quorum has durably prepared it. Every Byzantine replica counts as having prepared the request.',
  source: 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, section 4.2: committed and committed-local',
  create: (context) => new CommittedIsPrepared(context),
};
