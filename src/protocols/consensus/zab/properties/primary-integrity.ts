import { type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import { Deliveries, describeTransaction, type Placed } from './deliveries.ts';

/** Records when the primary of an epoch started broadcasting, and how much it had delivered by then. */
interface Beginning {
  readonly node: NodeId;
  readonly epoch: number;
  readonly delivered: number;
  readonly atUs: Microseconds;
}

class PrimaryIntegrity extends Deliveries {
  private readonly beginnings: Beginning[] = [];
  /** The transaction with the highest index that any server has delivered. */
  private furthest: Placed | null = null;

  protected override broadcasts(node: NodeId, { epoch }: Placed): void {
    if (this.beginnings.some((beginning) => beginning.epoch === epoch)) return;
    const delivered = this.last.get(node)?.index ?? 0;
    const beginning = { node, epoch, delivered, atUs: this.context.world.now() };
    this.beginnings.push(beginning);
    if (this.furthest !== null) this.check(beginning, this.furthest);
  }

  protected override delivers(_node: NodeId, transaction: Placed): void {
    if (transaction.index <= (this.furthest?.index ?? 0)) return;
    this.furthest = transaction;
    for (const beginning of this.beginnings) this.check(beginning, transaction);
  }

  private check({ node, epoch, delivered, atUs }: Beginning, transaction: Placed): void {
    if (transaction.epoch >= epoch || transaction.index <= delivered) return;
    reportViolation(
      this.context,
      [node],
      {
        text: `${this.nameOf(node)} began to broadcast in epoch ${epoch} without having delivered ${describeTransaction(transaction)}.`,
        epochs: [epoch],
      },
      this.context.world.now(),
      () => [{ node, atUs }],
    );
  }
}

export const primaryIntegrity: PropertyDefinition = {
  name: 'primary-integrity',
  about:
    'Before a primary starts broadcasting, it has delivered every transaction from earlier epochs that any server will ever deliver.',
  source: 'Junqueira, Reed & Serafini 2011',
  create: (context) => new PrimaryIntegrity(context),
};
