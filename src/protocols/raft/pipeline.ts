import type { NodeId } from '../../sim/message.js';
import { Feature } from './feature.js';
import type { AppendEntries, AppendEntriesReply } from './messages.js';

/**
 * Pipelining (thesis, section 10.2.2), with the option `pipeline` alone: "the leader treats the next index for each follower
 * optimistically", and followers keep requests that come out of order "until they could be appended to the log in order".
 */
export class Pipeline extends Feature {
  /** On a follower: what overtook the entries before it. */
  private early: readonly AppendEntries[] = [];

  /** Entries are sent ahead once it is known where the logs agree, and while nothing seems to be lost. */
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

  /** Repeats nothing, but asks whether that has come which was sent before the last one: it is late enough to be lost. */
  sendHeartbeat(follower: NodeId): void {
    const { raft } = this;
    const progress = raft.progress[follower]!;
    raft.sendEntries(follower, Math.max(raft.snapshots.lastKnownMatch(follower), progress.sentBefore), []);
    progress.sentBefore = progress.nextIndex - 1;
  }

  /** A follower holds the entries up to an index: those are on their way no longer. */
  noteMatch(follower: NodeId, index: number): void {
    const progress = this.raft.progress[follower]!;
    if (!this.options.pipeline || index <= progress.matchIndex) return;
    progress.sentAhead = progress.sentAhead.filter((last) => last > index);
    progress.isProbed = false;
  }

  /** "The leader must decrement its next index back to its original value to retry", unless what was missing has come since. */
  startOver(follower: NodeId, { prevLogIndex }: AppendEntriesReply): boolean {
    const progress = this.raft.progress[follower]!;
    if (prevLogIndex <= progress.matchIndex) return false;
    progress.nextIndex = progress.matchIndex + 1;
    progress.sentAhead = [];
    progress.sentBefore = 0;
    progress.isProbed = true;
    return true;
  }

  /** On a follower: whether the message overtook those before it, which are not lost but on their way. */
  isEarly(message: AppendEntries): boolean {
    return message.ahead && message.term === this.raft.currentTerm.value && !this.fits(message);
  }

  keep(message: AppendEntries): void {
    this.early = [...this.early, message];
  }

  /** Handles the next of those that were kept, if its turn has come; what an earlier leader sent is of no use any more. */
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
