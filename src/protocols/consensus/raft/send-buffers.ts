import type { NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { AppendEntries, RaftMessage } from './messages.ts';

/**
 * Keeps a leader from repeating data that a link with limited bandwidth is still transmitting. Each copy would delay
 * the reply further and cause more copies, so the queue would never drain. The leader sees only its own send buffers,
 * which are always empty on a link without a limit.
 *
 * This is safe, because withholding a message is no different from losing it. Lost data is still repeated, because
 * empty heartbeats continue, and a reply to one that followed the transmission ends the wait.
 */
export class SendBuffers extends Feature {
  /** Returns true if the follower's next entry, or a chunk of the snapshot that replaces it, is being transmitted. */
  holdNextData(follower: NodeId): boolean {
    const messages = this.messagesFor(follower);
    return messages !== null && this.includeNextData(messages, follower);
  }

  /** Returns the last index before the pipelined entries that are still being transmitted. */
  lastTransmitted(follower: NodeId): number {
    return this.messagesFor(follower)?.find(hasEntries)?.prevLogIndex ?? this.raft.progress[follower]!.nextIndex - 1;
  }

  /** Called for each heartbeat. Returns true if the heartbeat must not repeat the data that is in flight. */
  withholdRetry(follower: NodeId): boolean {
    const { raft } = this;
    const progress = raft.progress[follower]!;
    if (this.holdNextData(follower)) {
      progress.transmittingRound = raft.round;
      if (this.isReachable(follower)) progress.receivingAt = this.host.now();
    }
    return progress.transmittingRound !== undefined;
  }

  noteAnswer(follower: NodeId, round: number): void {
    const { transmittingRound } = this.raft.progress[follower]!;
    if (transmittingRound !== undefined && round > transmittingRound) this.allowRetry(follower);
  }

  allowRetry(follower: NodeId): void {
    const progress = this.raft.progress[follower]!;
    if (progress.transmittingRound !== undefined) progress.transmittingRound = undefined;
  }

  /** Heartbeats wait behind a long message, so a follower's silence during its transmission proves nothing. */
  isReachable(follower: NodeId): boolean {
    const { raft } = this;
    const { receivingAt = Number.NEGATIVE_INFINITY } = raft.progress[follower]!;
    return raft.checkQuorum.isInTouch(follower) || this.host.now() - receivingAt <= raft.electionTimeout.max;
  }

  private messagesFor(follower: NodeId): readonly RaftMessage[] | null {
    const messages = this.host.untransmitted?.(follower) as readonly RaftMessage[] | null | undefined;
    return messages?.filter(({ term }) => term === this.raft.currentTerm.value) ?? null;
  }

  private includeNextData(messages: readonly RaftMessage[], follower: NodeId): boolean {
    const { nextIndex } = this.raft.progress[follower]!;
    return messages.some((message) => carries(message, nextIndex));
  }
}

function hasEntries(message: RaftMessage): message is AppendEntries {
  return message.type === 'AppendEntries' && message.entries.length > 0;
}

function carries(message: RaftMessage, index: number): boolean {
  if (hasEntries(message))
    return message.prevLogIndex < index && index <= message.prevLogIndex + message.entries.length;
  if (message.type !== 'InstallSnapshot' || message.lastIndex < index) return false;
  return message.data !== '' || message.$padding !== undefined;
}
