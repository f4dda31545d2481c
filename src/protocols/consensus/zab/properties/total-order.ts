import { type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Deliveries, describeTransaction, type Placed } from './deliveries.ts';

/**
 * The `agreement` property ensures that servers deliver the same transaction at each index, so total order only
 * requires that no index is skipped.
 */
class TotalOrder extends Deliveries {
  protected override delivers(node: NodeId, transaction: Placed): void {
    const before = this.last.get(node)?.index ?? 0;
    if (transaction.index === before + 1) return;
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${this.nameOf(node)} delivered ${describeTransaction(transaction)} ` +
          `right after ${before === 0 ? 'the server started' : `index ${before}`}.`,
        indexes: [before],
      },
      this.context.world.now(),
      undefined,
      transaction.index,
    );
  }
}

export const totalOrder: PropertyDefinition = {
  name: 'total-order',
  about:
    'A server delivers transactions in history order without gaps, starting from the beginning or from a snapshot.',
  source: 'Junqueira, Reed & Serafini 2011',
  create: (context) => new TotalOrder(context),
};
