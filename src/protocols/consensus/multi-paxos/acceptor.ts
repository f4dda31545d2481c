import { applyServiceTime } from '../../../core/protocol/process-options.ts';
import type { Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { withinBounds } from '../../../core/sim/random/distributions.ts';
import { type Ballot, compareBallots, epochOf, isSameBallot, NO_BALLOT } from '../shared/ballot.ts';
import type { Vote } from '../shared/vote.ts';
import { Learner } from './learner.ts';
import type { Accept, Command, Heartbeat, Prepare, Promised, SlotVote } from './messages.ts';

/**
 * The acceptor for all slots (Paxos Made Simple, sections 2.2 and 3). A single promise covers every slot, and each slot
 * has its own vote. The acceptor follows the leader whose ballot it has promised.
 */
export abstract class Acceptor extends Learner implements Timeouts<'Leader'> {
  protected readonly promised = this.disk.cell<Ballot>('promised', NO_BALLOT);
  /** The highest-ballot vote cast in each slot. */
  protected readonly accepted = this.disk.map<Vote<Command>, number>('accepted');
  protected leader: NodeId | null = null;
  /**
   * The distribution of the leader timeout. After a heartbeat, a replica ignores candidates for the minimum timeout. A
   * leader without a quorum steps down after the maximum timeout.
   */
  protected readonly leaderTimeout = withinBounds(this.options.leaderTimeout);
  /** Local time at which this replica last heard from its leader. */
  private heardLeaderAt: Microseconds = 0;
  /** A slot in which this replica has voted since the last heartbeat, or 0 if there is none. */
  private lastVote = 0;

  override onStart(): void {
    applyServiceTime(this.host);
    super.onStart();
    this.awaitLeader();
  }

  protected override get epoch(): number {
    return epochOf(this.promised.value);
  }

  protected awaitLeader(): void {
    this.setTimer('Leader', this.draw(this.leaderTimeout));
  }

  abstract onLeaderTimeout(): void;

  /**
   * If the leader closes its connection, the replica skips the minimum leader timeout and waits only for the randomised
   * remainder.
   */
  override onConnectionReset(peer: NodeId): void {
    if (!this.options.failoverOnDisconnect || peer !== this.leader) return;
    this.observe({ kind: 'suspect', suspect: peer });
    this.leader = null;
    this.setTimer('Leader', Math.max(0, this.draw(this.leaderTimeout) - this.leaderTimeout.min));
  }

  // === Phase 1: promises ===================================================================================================

  /**
   * Phase 1b for all slots starting at `first`. A candidate that is missing compacted slots receives a snapshot instead
   * of a promise.
   */
  onPrepare(from: NodeId, { ballot, first, transfer }: Prepare): void {
    if (!this.mayPromise(ballot)) {
      this.reject(from, ballot);
      return;
    }
    if (from !== this.leader && transfer !== true && this.servesLeader()) {
      this.mark('prepare-disregarded');
      return;
    }
    if (first < this.log.firstIndex) {
      this.sendSnapshot(from);
      return;
    }
    this.promised.value = ballot;
    this.follow(null);
    this.observe({ kind: 'vote', epoch: epochOf(ballot), candidate: from });
    this.send(from, this.promiseFor(ballot, first));
  }

  /**
   * "If a server receives a RequestVote request within the minimum election timeout of hearing from a current leader,
   * it does not update its term or grant its vote" (Ongaro's thesis, section 4.2.3). This rule stops an isolated
   * candidate from deposing a healthy leader. The rule does not affect safety, because an acceptor may always ignore a
   * Prepare.
   */
  protected servesLeader(): boolean {
    return this.leader !== null && this.now() - this.heardLeaderAt < this.leaderTimeout.min;
  }

  protected mayPromise(ballot: Ballot): boolean {
    return compareBallots(ballot, this.promised.value) > 0;
  }

  /**
   * Builds a promise that reports this acceptor's votes. Values that are known to be chosen are reported without a
   * ballot.
   */
  protected promiseFor(ballot: Ballot, first: number): Promised {
    const known = Math.max(first - 1, this.log.length);
    const votes: SlotVote[] = [];
    for (const slot of this.accepted.keys()) {
      if (slot > known) votes.push({ slot, ...this.accepted.get(slot)! });
    }
    return { type: 'Promise', ballot, first, chosen: this.log.slice(first, known), votes };
  }

  private reject(from: NodeId, ballot: Ballot): void {
    // A duplicate of a request that was already granted must not be rejected.
    if (compareBallots(this.promised.value, ballot) <= 0) return;
    this.send(from, { type: 'Rejected', ballot, promised: this.promised.value });
  }

  // === Phase 2: votes ======================================================================================================

  /** Phase 2b for a range of slots. */
  onAccept(from: NodeId, { ballot, first, commands }: Accept): void {
    if (!this.mayAccept(ballot)) {
      this.mark('vote-refused');
      this.reject(from, ballot);
      return;
    }
    this.acceptLeader(from, ballot);
    this.vote(ballot, first, commands);
    this.send(from, { type: 'Accepted', ballot, first });
    this.lastVote = first + commands.length - 1;
  }

  protected mayAccept(ballot: Ballot): boolean {
    return compareBallots(ballot, this.promised.value) >= 0;
  }

  /** Records votes, skipping slots that a snapshot covers because their values are already chosen. */
  protected vote(ballot: Ballot, first: number, commands: readonly Command[]): void {
    commands.forEach((value, offset) => {
      const slot = first + offset;
      if (slot >= this.log.firstIndex) this.accepted.set(slot, { ballot, value });
    });
  }

  protected override forgetUpTo(last: number): void {
    super.forgetUpTo(last);
    for (const slot of [...this.accepted.keys()]) if (slot <= last) this.accepted.delete(slot);
  }

  // === Following a leader ============================================================================================

  /** Accepts the sender as leader. The caller has checked that no higher ballot was promised. */
  private acceptLeader(leader: NodeId, ballot: Ballot): void {
    this.promised.value = ballot;
    this.heardLeaderAt = this.now();
    this.follow(leader);
  }

  protected follow(leader: NodeId | null): void {
    this.leader = leader;
    this.awaitLeader();
  }

  onHeartbeat(from: NodeId, { ballot, chosen }: Heartbeat): void {
    if (compareBallots(ballot, this.promised.value) < 0) {
      this.reject(from, ballot);
      return;
    }
    this.acceptLeader(from, ballot);
    this.answerHeartbeat(from, ballot);
    this.noteChosen(from, chosen);
    this.forceLearned();
  }

  /**
   * The heartbeat reply contains no promise, so it does not wait for a disk sync. No reply is sent after a recent vote,
   * because the Accepted message has already shown that this replica is alive.
   */
  private answerHeartbeat(leader: NodeId, ballot: Ballot): void {
    const vote = this.accepted.durable(this.lastVote);
    this.lastVote = 0;
    if (vote === undefined || !isSameBallot(vote.ballot, ballot)) {
      this.sendUnforced(leader, { type: 'HeartbeatReply', ballot });
    }
  }
}
