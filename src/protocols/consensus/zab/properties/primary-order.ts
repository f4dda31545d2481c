import type { PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Deliveries, describeTransaction, type Placed } from './deliveries.ts';

/** Checks local primary order within an epoch and global primary order across epochs. */
class PrimaryOrder extends Deliveries {
  /** The index of the first transaction broadcast in each epoch. */
  private readonly first = new Map<number, number>();

  protected override broadcasts(_node: NodeId, { epoch, index }: Placed): void {
    if (!this.first.has(epoch)) this.first.set(epoch, index);
  }

  protected override delivers(node: NodeId, transaction: Placed): void {
    const { epoch, index } = transaction;
    const before = this.last.get(node);
    // The previous epoch is unknown after a snapshot or at the start of the history.
    if (before === undefined || before.epoch === 0) return;
    if (before.epoch > epoch) {
      this.report(node, transaction, `after a transaction from the later epoch ${before.epoch}`);
    } else if (before.epoch < epoch && index > (this.first.get(epoch) ?? index)) {
      this.report(node, transaction, `without ${epoch}:${index - 1}, which its primary had broadcast earlier`);
    }
  }

  private report(node: NodeId, transaction: Placed, how: string): void {
    this.context.violate(
      [node],
      `${this.nameOf(node)} delivered ${describeTransaction(transaction)} ${how}.`,
      this.context.world.now(),
      undefined,
      transaction.index,
    );
  }
}

export const primaryOrder: PropertyDefinition = {
  name: 'primary-order',
  about:
    'Transactions are delivered in the order in which their primary broadcast them, and after all transactions from earlier primaries.',
  source: 'Junqueira, Reed & Serafini 2011: local and global primary order',
  create: (context) => new PrimaryOrder(context),
};
