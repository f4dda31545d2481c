import type { PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Deliveries, describeTransaction, isSame, type Placed } from './deliveries.ts';

class Integrity extends Deliveries {
  /** The broadcast transactions, keyed by epoch and then by index. */
  private readonly broadcast = new Map<number, Map<number, Placed>>();

  protected override broadcasts(_node: NodeId, transaction: Placed): void {
    const { epoch, index } = transaction;
    const known = this.broadcast.get(epoch);
    if (known === undefined) this.broadcast.set(epoch, new Map([[index, transaction]]));
    else known.set(index, transaction);
  }

  protected override delivers(node: NodeId, transaction: Placed): void {
    const sent = this.broadcast.get(transaction.epoch)?.get(transaction.index);
    if (sent !== undefined && isSame(sent, transaction)) return;
    this.context.violate(
      [node],
      `${this.nameOf(node)} delivered ${describeTransaction(transaction)}, which no primary had broadcast.`,
      this.context.world.now(),
      undefined,
      transaction.index,
    );
  }
}

export const integrity: PropertyDefinition = {
  name: 'integrity',
  about: 'Every delivered transaction was broadcast at the same index by the primary of its epoch.',
  source: 'Junqueira, Reed & Serafini 2011',
  create: (context) => new Integrity(context),
};
