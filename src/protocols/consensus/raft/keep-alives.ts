import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { NO_ROUND } from './basic-raft.ts';
import { Feature } from './feature.ts';
import type { AppendEntries, AppendEntriesReply, RaftMessage } from './messages.ts';

/**
 * Implements `heartbeatsWaitForDisk: false`, as in hashicorp/raft, whose heartbeats have their own goroutine. While a
 * slow disk holds back a server's messages, the server also sends keep-alives, which do not wait. A leader with a hung
 * disk therefore stays the leader (hashicorp/raft, issue 503).
 *
 * A keep-alive is safe, because it depends on no write that a crash could undo. Its term is durable. It refers to the
 * empty prefix of the log, so it neither stores, acknowledges nor commits an entry. It has no round, so it confirms no
 * read and extends no lease.
 */
export class KeepAlives extends Feature {
  /** The log length that the disk has yet to reach, and the time at which this server began to wait for it. */
  private awaitedLength = 0;
  private awaitedSince: Microseconds = 0;

  /** Called with each round of regular heartbeats. */
  sendIfHeldBack(): void {
    const { raft } = this;
    if (!this.areNeeded()) return;
    const heartbeat: AppendEntries = {
      type: 'AppendEntries',
      term: raft.currentTerm.value,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      ahead: false,
      leaderCommit: 0,
      round: NO_ROUND,
    };
    for (const recipient of raft.recipients) this.send(recipient, heartbeat);
  }

  /** Called after each AppendEntries. The reply keeps the leader's quorum check satisfied. */
  replyIfHeldBack(leader: NodeId): void {
    const { raft } = this;
    if (leader !== raft.leader || !this.areNeeded()) return;
    const reply: AppendEntriesReply = {
      type: 'AppendEntriesReply',
      term: raft.currentTerm.value,
      prevLogIndex: 0,
      success: true,
      index: 0,
      round: NO_ROUND,
    };
    this.send(leader, reply);
  }

  /** Returns true if the same entries have been waiting for the disk for half a heartbeat interval. */
  private areNeeded(): boolean {
    const { log, currentTerm } = this.raft;
    const now = this.host.now();
    if (log.durableLength >= Math.min(this.awaitedLength, log.length)) {
      this.awaitedLength = log.length;
      this.awaitedSince = now;
    }
    return now - this.awaitedSince >= this.options.heartbeat / 2 && currentTerm.durable === currentTerm.value;
  }

  private send(to: NodeId, message: RaftMessage): void {
    this.host.sendUnforced(to, this.raft.loweredPriority?.withPriority(message) ?? message);
  }
}
