import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Query } from '../messages.ts';

/**
 * Checks that no node reuses an operation number from before a crash. Operation numbers are not required to increase.
 */
class UniqueOperationIds implements Listener {
  private readonly context: PropertyContext;
  /** The numbers that each node has used since its last start, and those that it used earlier. */
  private readonly used: { readonly current: Set<number>; readonly earlier: Set<number> }[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.used = eachOf(context.world.servers, () => ({ current: new Set<number>(), earlier: new Set<number>() }));
  }

  onCrash(node: NodeId): void {
    const used = this.used[node];
    if (used === undefined) return;
    for (const number of used.current) used.earlier.add(number);
    used.current.clear();
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Query') return;
    const { operation } = message as Query;
    const used = this.used[from]!;
    used.current.add(operation);
    if (!used.earlier.has(operation)) return;
    const { world } = this.context;
    const now = { node: from, atUs: world.now() };
    this.context.violate(
      [from],
      `${world.nameOf(from)} reuses operation number ${operation} from before its crash, so a late reply to the old operation may be counted for the new one.`,
      now.atUs,
      () => [now],
    );
  }
}

export const uniqueOperationIds: PropertyDefinition = {
  name: 'unique-operation-ids',
  about:
    'A node never reuses an operation number after a crash, so a late response cannot be counted towards a different operation.',
  source: 'none published; specific to this implementation',
  create: (context) => new UniqueOperationIds(context),
};
