import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { AckEpoch, Recency, SnapshotOfState, Transaction } from '../messages.ts';

/** A prospective leader's epoch, with the promises it has received and the recency of each follower's history. */
interface Attempt extends Recency {
  readonly epoch: number;
  readonly promises: Map<NodeId, Recency>;
}

/**
 * Checks a leader's history against the promises that the leader has received, at the moment when that history becomes
 * the initial history of the epoch.
 */
class MostRecentHistory implements Listener {
  private readonly context: PropertyContext;
  private readonly attempts = new Map<NodeId, Attempt>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role === 'prospect') this.attempts.set(node, { epoch, promises: new Map(), ...this.recencyOf(node) });
    else this.attempts.delete(node);
  }

  private recencyOf(node: NodeId): Recency {
    const disk = this.context.world.diskOf(node);
    const { length } = disk.log<Transaction>('history');
    const epoch =
      disk.log<Transaction>('history').at(length)?.epoch ??
      disk.cell<SnapshotOfState | null>('snapshot', null).value?.last.epoch ??
      0;
    return { currentEpoch: disk.cell('currentEpoch', 0).value, last: { epoch, index: length } };
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'AckEpoch') return;
    const { epoch, isNew, currentEpoch, last } = message as AckEpoch;
    const attempt = this.attempts.get(to);
    if (isNew && attempt?.epoch === epoch) attempt.promises.set(from, { currentEpoch, last });
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    const attempt = this.attempts.get(node);
    if (name !== 'currentEpoch' || attempt === undefined || attempt.epoch !== value) return;
    const { world } = this.context;
    const followers = [...attempt.promises].filter(([, recency]) => !isMoreRecent(recency, attempt));
    const needed = majorityOf(world.servers.length);
    if (followers.length + 1 >= needed) return;
    const now = { node, atUs: world.now() };
    const names = [node, ...followers.map(([follower]) => follower)].map((each) => world.nameOf(each)).join(' ');
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${world.nameOf(node)} began epoch ${attempt.epoch} with its own history, but without a quorum. ` +
          `${needed} servers must promise the epoch and have no history more recent than the leader's, ` +
          `but only ${names} did.`,
        epochs: [attempt.epoch],
      },
      now.atUs,
      () => [now],
    );
  }
}

function isMoreRecent(a: Recency, b: Recency): boolean {
  const difference = a.currentEpoch - b.currentEpoch || a.last.epoch - b.last.epoch || a.last.index - b.last.index;
  return difference > 0;
}

export const mostRecentHistory: PropertyDefinition = {
  name: 'most-recent-history',
  about:
    'The initial history of an epoch is the most recent history among a quorum of the servers that promised the epoch.',
  source: 'Junqueira, Reed & Serafini 2011, phase 1',
  create: (context) => new MostRecentHistory(context),
};
