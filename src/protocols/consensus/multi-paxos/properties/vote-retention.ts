import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Command, SnapshotOfState } from '../messages.ts';

/**
 * Checks each vote that a replica deletes. Deletion is safe once the chosen value is in the replica's log or snapshot,
 * because promises then report that value.
 */
class VoteRetention implements Listener {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onMap(node: NodeId, name: string, slot: string | number, vote: unknown): void {
    if (vote !== undefined || name !== 'accepted') return;
    this.context.compared?.();
    if (Number(slot) <= this.knownTo(node)) return;
    reportViolation(this.context, [node], {
      text:
        `${this.context.world.nameOf(node)} deleted its vote in slot ${slot} before learning the chosen value, ` +
        'so it cannot report the vote to the next leader.',
      indexes: [Number(slot)],
    });
  }

  private knownTo(node: NodeId): number {
    const disk = this.context.world.diskOf(node);
    const { value: snapshot } = disk.cell<SnapshotOfState | null>('snapshot', null);
    return Math.max(disk.log<Command>('log').length, snapshot?.index ?? 0);
  }
}

export const voteRetention: PropertyDefinition = {
  name: 'vote-retention',
  about: 'A replica deletes its vote in a slot only after it has learned the chosen value.',
  source:
    'Lamport, "Paxos Made Simple", 2001, section 2.2. An acceptor remembers the highest-numbered proposal that it has ever accepted.',
  whyUnfailable: 'no replica deleted a vote',
  create: (context) => new VoteRetention(context),
};
