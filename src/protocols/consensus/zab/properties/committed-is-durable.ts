import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Transaction } from '../messages.ts';

/**
 * Checks each transaction when a server first commits it. Every later leader must have the transaction, and elections
 * compare histories by current epoch and length.
 */
class CommittedIsDurable implements Listener {
  private readonly context: PropertyContext;
  /** The highest index that has been verified as committed. */
  private committed = 0;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onCommit(node: NodeId, { index, epoch }: Observations['commit']): void {
    if (index <= this.committed) return;
    const { world } = this.context;
    const own = world.diskOf(node).log<Transaction>('history').at(index);
    const holders = world.servers.filter((server) => this.holds(server, index, epoch, own));
    if (holders.length >= majorityOf(world.servers.length)) {
      this.committed = index;
      return;
    }
    const who = holders.length === 0 ? 'no server' : `only ${holders.map((each) => world.nameOf(each)).join(' and ')}`;
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${world.nameOf(node)} committed up to index ${index} in epoch ${epoch}, ` +
          `but ${who} had persisted that entry in the history of that epoch.`,
        epochs: [epoch],
        indexes: [index],
      },
      world.now(),
      undefined,
      index,
    );
  }

  private holds(server: NodeId, index: number, epoch: number, transaction: Transaction | undefined): boolean {
    const disk = this.context.world.diskOf(server);
    const history = disk.log<Transaction>('history');
    if (disk.cell('currentEpoch', 0).durable < epoch || history.survivingLength < index) return false;
    // Transactions that were compacted into a snapshot had already been committed.
    return index < history.firstIndex || history.at(index)!.epoch === transaction?.epoch;
  }
}

export const committedIsDurable: PropertyDefinition = {
  name: 'committed-is-durable',
  about:
    'A server commits a transaction only after a quorum has persisted it in the history of the same epoch or a later one.',
  source:
    'Junqueira, Reed & Serafini 2011. A follower writes to stable storage before it sends an acknowledgement (ACK-LD or ACK).',
  create: (context) => new CommittedIsDurable(context),
};
