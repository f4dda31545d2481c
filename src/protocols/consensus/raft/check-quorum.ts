import { largestReachedBy } from '../../../core/protocol/quorum.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { RequestVote } from './messages.ts';

/**
 * Implements the CheckQuorum extension. A leader that loses contact with a majority steps down and stops naming itself
 * as leader to clients (thesis, section 6.2). A server that has recently heard from a leader ignores vote requests (§6;
 * thesis, section 4.2.3).
 */
export class CheckQuorum extends Feature {
  /** Time of the last quorum check. */
  private checkedAt: Microseconds = 0;

  startLeading(): void {
    if (this.options.checkQuorum) this.startCheck();
  }

  stopLeading(): void {
    this.host.cancelTimer('Quorum');
  }

  /** Returns true if the server has replied within the last election timeout. */
  isInTouch(server: NodeId): boolean {
    return this.host.now() - this.raft.progress[server]!.heardAt <= this.raft.electionTimeout.max;
  }

  private startCheck(): void {
    this.checkedAt = this.host.now();
    this.host.setTimer('Quorum', this.timeoutUs);
  }

  private get timeoutUs(): Microseconds {
    return this.options.quorumTimeout ?? this.raft.electionTimeout.max;
  }

  onQuorumTimeout(): void {
    const lostUs = this.raft.$syncLoop?.takeLostTime() ?? 0;
    if (lostUs > 0) this.host.setTimer('Quorum', lostUs);
    else if (this.options.quorumCheck === 'lease') this.checkLease();
    else this.checkAnswers();
  }

  /** As in hashicorp/raft's `checkLeaderLease`, the next check comes when the contact with a majority would be too old. */
  private checkLease(): void {
    const { raft } = this;
    const now = this.host.now();
    const heardAt = raft.members.map((member) => (member === raft.id ? now : raft.progress[member]!.heardAt));
    const expiresUs = largestReachedBy(raft.quorum, heardAt, Number.NEGATIVE_INFINITY) + this.timeoutUs;
    if (expiresUs > now) this.host.setTimer('Quorum', expiresUs - now);
    else this.resign();
  }

  private checkAnswers(): void {
    const { raft } = this;
    const answered = raft.members.filter(
      (member) => member === raft.id || raft.progress[member]!.heardAt > this.checkedAt,
    );
    if (answered.length >= raft.quorum) this.startCheck();
    else this.resign();
  }

  private resign(): void {
    const { raft } = this;
    this.host.mark('quorum-lost');
    raft.leader = null;
    raft.becomeFollower();
  }

  /**
   * "If a server receives a RequestVote RPC within the minimum election timeout of hearing from a current leader, it
   * does not update its term or grant its vote" (§6). The leader itself also ignores such requests. Leadership
   * transfers are exempt.
   */
  disregards({ transfer }: RequestVote): boolean {
    if (transfer || !this.options.checkQuorum) return false;
    return this.raft.role === 'leader' || this.raft.heardFromLeaderLately();
  }
}
