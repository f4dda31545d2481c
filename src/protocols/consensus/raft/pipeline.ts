import type { NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';

/**
 * Pipelining (thesis, section 10.2.2), enabled by the `pipeline` option: "the leader treats the next index for each
 * follower optimistically", and followers buffer out-of-order requests "until they could be appended to the log in
 * order".
 */
export class Pipeline extends Feature {
  /** Requests that this follower received out of order. */
  private early: readonly AppendEntries[] = [];

  /**
   * The leader pipelines requests only after it has found where the logs match, and only while no request appears to be
   * lost.
   */
  isOpenTo(follower: NodeId): boolean {
    if (!this.options.pipeline) return false;
    const { isProbed, matchIndex } = this.raft.progress[follower]!;
    return !isProbed && matchIndex > 0 && !this.raft.snapshots.isNeededBy(follower);
  }

  hasRoomFor(follower: NodeId): boolean {
    return this.raft.progress[follower]!.sentAhead.length < this.options.maxInflight;
  }

  sendAhead(follower: NodeId): void {
    const { raft } = this;
    const progress = raft.progress[follower]!;
    while (raft.mayBeSentEntries(follower)) {
      const last = raft.sendAppendEntries(follower);
      progress.nextIndex = last + 1;
      progress.sentAhead = [...progress.sentAhead, last];
    }
  }

  /**
   * Sends an empty request that checks whether the entries transmitted before the previous heartbeat have arrived.
   * Entries that have not arrived by then are presumed lost.
   */
  sendHeartbeat(follower: NodeId): void {
    const { raft } = this;
    const progress = raft.progress[follower]!;
    raft.sendEntries(follower, Math.max(raft.snapshots.lastKnownMatch(follower), progress.sentBefore), []);
    progress.sentBefore = raft.$sendBuffers.lastTransmitted(follower);
  }

  /** Records that the follower has stored all entries up to `index`, so they are no longer in flight. */
  noteMatch(follower: NodeId, index: number): void {
    const progress = this.raft.progress[follower]!;
    if (!this.options.pipeline || index <= progress.matchIndex) return;
    progress.sentAhead = progress.sentAhead.filter((last) => last > index);
    progress.isProbed = false;
  }

  /**
   * "The leader must decrement its next index back to its original value to retry", unless the missing entries have
   * since been acknowledged.
   */
  startOver(follower: NodeId, { prevLogIndex }: AppendEntriesReply): boolean {
    const progress = this.raft.progress[follower]!;
    if (prevLogIndex <= progress.matchIndex) return false;
    progress.nextIndex = progress.matchIndex + 1;
    progress.sentAhead = [];
    progress.sentBefore = 0;
    progress.isProbed = true;
    return true;
  }

  /** Returns true if this request arrived ahead of earlier requests that are still in flight. */
  isEarly(message: AppendEntries): boolean {
    return message.ahead && message.term === this.raft.currentTerm.value && !this.fits(message);
  }

  keep(message: AppendEntries): void {
    this.early = [...this.early, message];
  }

  /** Processes the next buffered request if it now matches the log. Requests from earlier terms are discarded. */
  takeNext(leader: NodeId, term: number): void {
    if (this.early.length > 0 && term >= this.raft.currentTerm.value) this.takeEarliest(leader, term);
  }

  private takeEarliest(leader: NodeId, term: number): void {
    this.early = this.early.filter((one) => one.term === term).sort((a, b) => a.prevLogIndex - b.prevLogIndex);
    const [next, ...rest] = this.early;
    if (next === undefined || !this.fits(next)) return;
    this.early = rest;
    this.raft.onAppendEntries(leader, next);
  }

  private fits({ prevLogIndex, prevLogTerm }: AppendEntries): boolean {
    return this.raft.containsPrevious(prevLogIndex, prevLogTerm);
  }
}
