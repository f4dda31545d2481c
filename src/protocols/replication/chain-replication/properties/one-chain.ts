import type { PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Chains, type Entered } from './chains.ts';

class OneChain extends Chains {
  /** For each configuration number, the first server that entered it and the chain that it saw. */
  private readonly first = new Map<number, Entered & { readonly by: NodeId }>();

  override onChainEntered(node: NodeId, entered: Entered): void {
    const { world } = this.context;
    const before = this.entered.get(node);
    if (before !== undefined && before.number > entered.number) {
      this.context.violate(
        [node],
        `${world.nameOf(node)} reverted from configuration ${before.number} to ${entered.number}.`,
      );
    }
    super.onChainEntered(node, entered);
    const known = this.first.get(entered.number);
    if (known === undefined) {
      this.first.set(entered.number, { ...entered, by: node });
    } else if (known.chain.join() !== entered.chain.join()) {
      this.context.violate(
        [known.by, node],
        `in configuration ${entered.number}, ${world.nameOf(known.by)} has the chain ${this.namesOf(known.chain)}, ` +
          `but ${world.nameOf(node)} has the chain ${this.namesOf(entered.chain)}.`,
      );
    }
  }
}

export const oneChain: PropertyDefinition = {
  name: 'one-chain',
  about: 'All servers agree on the chain of each configuration, and no server reverts to an earlier configuration.',
  source: 'van Renesse & Schneider 2004: the master decides the membership of the chain',
  create: (context) => new OneChain(context),
};
