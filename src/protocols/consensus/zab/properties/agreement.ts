import type { PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Deliveries, describeTransaction, isSame, type Placed } from './deliveries.ts';

class Agreement extends Deliveries {
  /** The first transaction delivered at each index, and the server that delivered it. */
  private readonly first: (Placed & { readonly by: NodeId })[] = [];

  protected override delivers(node: NodeId, transaction: Placed): void {
    const { index } = transaction;
    const known = this.first[index];
    if (known === undefined) {
      this.first[index] = { ...transaction, by: node };
    } else if (!isSame(known, transaction)) {
      const [one, other] = [this.nameOf(known.by), this.nameOf(node)];
      this.context.violate(
        [known.by, node],
        `${one} delivered ${describeTransaction(known)}, but ${other} delivered ${describeTransaction(transaction)}.`,
        this.context.world.now(),
        undefined,
        index,
      );
    }
  }
}

export const agreement: PropertyDefinition = {
  name: 'agreement',
  about: 'All servers deliver the same transaction at each index, even across restarts.',
  source: 'Junqueira, Reed & Serafini 2011',
  create: (context) => new Agreement(context),
};
