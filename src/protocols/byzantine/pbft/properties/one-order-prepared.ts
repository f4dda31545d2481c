import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { Certificate, Digest } from '../messages.ts';

interface First {
  readonly node: NodeId;
  readonly atUs: Microseconds;
  readonly digest: Digest;
}

class OneOrderPrepared implements Listener {
  private readonly context: PropertyContext;
  /** The first request that was prepared for each sequence number in each view. */
  private readonly first = new Map<string, First>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    if (name !== 'prepared' || value === undefined) return;
    const { world } = this.context;
    const { view, digest } = (value as Certificate).proposal.statement.content;
    const place = `${key}/${view}`;
    const here = { node, atUs: world.now(), digest };
    const first = this.first.get(place);
    if (first === undefined) this.first.set(place, here);
    else if (first.digest !== digest) {
      reportViolation(
        this.context,
        [first.node, node],
        {
          text: `${world.nameOf(first.node)} and ${world.nameOf(node)} prepared different requests with sequence number ${key} in view ${view}.`,
          epochs: [view],
        },
        here.atUs,
        () => [first, here],
      );
    }
  }
}

export const oneOrderPrepared: PropertyDefinition = {
  name: 'one-order-prepared',
  about: 'No two honest replicas prepare different requests with the same sequence number in the same view.',
  source: 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, section 4.2',
  create: (context) => new OneOrderPrepared(context),
};
