import type { PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Chains } from './chains.ts';

class UpdatePropagation extends Chains {
  onAppend(node: NodeId, name: string, index: number): void {
    const own = this.entered.get(node);
    const place = own?.chain.indexOf(node) ?? -1;
    if (name !== 'history' || own === undefined || place < 1) return;
    const predecessor = own.chain[place - 1]!;
    // A predecessor that has moved to a different configuration may have truncated its history.
    if (this.entered.get(predecessor)?.number !== own.number) return;
    const expected = this.historyOf(predecessor);
    if (expected.prefixHash(index) === this.historyOf(node).prefixHash(index)) return;
    const { world } = this.context;
    const why = expected.length < index ? `has only ${expected.length}` : 'has a different history up to that update';
    this.context.violate(
      [predecessor, node],
      `${world.nameOf(node)} appended update ${index} in the chain ${this.namesOf(own.chain)}, but its predecessor ${world.nameOf(predecessor)} ${why}.`,
      world.now(),
      undefined,
      index,
    );
  }
}

export const updatePropagation: PropertyDefinition = {
  name: 'update-propagation',
  about: "The history of each server in the chain is a prefix of its predecessor's history.",
  source: 'van Renesse & Schneider 2004, Update Propagation Invariant',
  create: (context) => new UpdatePropagation(context),
};
