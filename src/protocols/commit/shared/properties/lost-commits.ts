import type { TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import type { Losses } from '../../../../core/metrics/measured-protocol.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import { commandId } from '../../../../core/workloads/history.ts';
import type { CommitMessage } from '../messages.ts';
import type { ParticipantRecord } from '../records.ts';

/**
 * Counts the acknowledged transactions whose writes a participant lacks. Each participant has the only copy of its data,
 * so neither the coordinator's commit record nor another participant's can make up for such a loss. A participant that
 * is down or in doubt has lost nothing, as long as its log has the writes.
 */
export class LostCommits implements Losses {
  private readonly world: World;
  /** For each participant, the commands that asked it to write. */
  private readonly asked = new Map<NodeId, Set<number>>();

  constructor(world: World) {
    this.world = world;
  }

  onSend(_from: NodeId, to: NodeId, message: Message): void {
    const sent = message as CommitMessage;
    if (sent.type !== 'Execute' || Object.keys(sent.changes).length === 0) return;
    this.asked.getOrInsertComputed(to, () => new Set<number>()).add(commandId(sent.session, sent.sequence));
  }

  countLost(commands: readonly { readonly process: number; readonly sequence: number }[]): number {
    const writers = [...this.asked].map(([participant, asked]) => ({ asked, kept: this.keptBy(participant) }));
    const isLost = (command: number) => writers.some(({ asked, kept }) => asked.has(command) && !kept.has(command));
    return commands.filter(({ process, sequence }) => isLost(commandId(process, sequence))).length;
  }

  /** Returns the commands whose writes a participant has logged, and has not aborted. */
  private keptBy(participant: NodeId): ReadonlySet<number> {
    const log = this.world.diskOf(participant).log<ParticipantRecord>('log');
    const kept = new Map<TransactionId, number>();
    for (let index = log.firstIndex; index <= log.length; index += 1) {
      const entry = log.at(index)!;
      if (entry.record === 'abort') kept.delete(entry.transaction);
      else if ('writes' in entry) kept.set(entry.transaction, commandId(entry.session, entry.sequence));
    }
    return new Set(kept.values());
  }
}
