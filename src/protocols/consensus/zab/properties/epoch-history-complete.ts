import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { NewLeader, SnapshotOfState, Transaction } from '../messages.ts';

/** Checks the disk after each restart, because elections rely on the persisted epoch and history. */
class EpochHistoryComplete implements Listener {
  private readonly context: PropertyContext;
  /** The length of each epoch's initial history. */
  private readonly beginnings = new Map<number, number>();
  /**
   * The leader of a later epoch may make a node truncate its history. This map holds the shortest length after such a
   * truncation, keyed by node and by the node's current epoch.
   */
  private readonly truncations = new Map<string, number>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onSend(_from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'NewLeader') return;
    const { epoch, after, transactions } = message as NewLeader;
    if (!this.beginnings.has(epoch)) this.beginnings.set(epoch, after.index + transactions.length);
  }

  /**
   * After a torn write, the truncation may survive although the new epoch is lost. That state is safe, because the
   * truncated entries were not committed.
   */
  onTruncate(node: NodeId, name: string, length: number): void {
    const disk = this.context.world.diskOf(node);
    const epoch = disk.cell('currentEpoch', 0).value;
    if (name !== 'history' || disk.cell('acceptedEpoch', 0).value <= epoch) return;
    const key = `${node} ${epoch}`;
    this.truncations.set(key, Math.min(length, this.truncations.get(key) ?? length));
  }

  onCompact(node: NodeId, name: string, firstKept: number): void {
    const { world } = this.context;
    const snapshot = world.diskOf(node).cell<SnapshotOfState | null>('snapshot', null).value?.last.index ?? 0;
    if (name !== 'history' || snapshot >= firstKept - 1) return;
    reportViolation(
      this.context,
      [node],
      {
        text: `${world.nameOf(node)} compacted its history up to index ${firstKept - 1}, but its snapshot only covers up to index ${snapshot}.`,
        indexes: [firstKept - 1, snapshot],
      },
      world.now(),
      undefined,
      firstKept - 1,
    );
  }

  onRestart(node: NodeId): void {
    const { world } = this.context;
    const disk = world.diskOf(node);
    const epoch = disk.cell('currentEpoch', 0).value;
    const length = Math.max(
      disk.log<Transaction>('history').length,
      disk.cell<SnapshotOfState | null>('snapshot', null).value?.last.index ?? 0,
    );
    const beginning = this.beginnings.get(epoch) ?? 0;
    if (length >= Math.min(beginning, this.truncations.get(`${node} ${epoch}`) ?? beginning)) return;
    reportViolation(this.context, [node], {
      text: `${world.nameOf(node)} restarted in epoch ${epoch} with ${length} transactions, but the initial history of that epoch has ${beginning}.`,
      epochs: [epoch],
    });
  }
}

export const epochHistoryComplete: PropertyDefinition = {
  name: 'epoch-history-complete',
  about:
    'If a server has persisted an epoch as its current epoch, it has the entire initial history of that epoch, or a snapshot that covers that history.',
  source: 'Junqueira, Reed & Serafini 2011, phase 2',
  create: (context) => new EpochHistoryComplete(context),
};
