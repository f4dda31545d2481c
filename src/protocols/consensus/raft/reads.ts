import type { Request } from '../../../core/models/client.ts';
import { largestReachedAmong } from '../../../core/protocol/quorum.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';

/** A read that bypasses the log. */
interface PendingRead {
  readonly client: NodeId;
  readonly request: Request;
  /** The read index. The state machine must apply this entry before the read is served. */
  readonly index: number;
  /** The heartbeat round that a majority must acknowledge before the read is served. */
  readonly round: number;
}

/** Marks a lease that has been relinquished and must not be renewed. */
const GIVEN_UP = -1;

/**
 * Linearizable reads that bypass the log, using either a read index (thesis, section 6.4) or a leader lease (section
 * 6.4.1).
 */
export class Reads extends Feature {
  private pending: readonly PendingRead[] = [];
  /** Local send time of each round that a majority has not yet acknowledged. */
  private sentAt = new Map<number, Microseconds>();
  /** Local time until which no other server can become leader. */
  private leaseEnds: Microseconds = 0;

  /**
   * A restarted server does not know when it last heard from a leader. Leases depend on followers withholding their
   * votes (6.4.1), so the server assumes that it has just heard from a leader.
   */
  start(): void {
    if (this.options.reads === 'lease') this.raft.heardFromLeaderAt = this.host.now();
  }

  /** A new leader starts with no confirmed rounds and no lease. */
  startLeading(): void {
    this.pending = [];
    this.sentAt = new Map();
    this.leaseEnds = 0;
  }

  /** Drops pending reads. Clients retry them with the next leader. */
  stopLeading(): void {
    this.pending = [];
  }

  /** Records when a heartbeat round was sent, because the lease is measured from that time. */
  noteRound(round: number): void {
    if (this.options.reads === 'lease') this.sentAt.set(round, this.leaseClock());
  }

  /** A leader without a no-op sends its first read through the log, to learn which entries are committed. */
  answersWithoutLog(request: Request): boolean {
    return (
      this.options.reads !== 'log' && this.raft.log.length >= this.raft.termStart && this.raft.machine.isRead(request)
    );
  }

  /**
   * The read index is the current commit index. A new leader does not know which entries are committed until its no-op
   * commits, so it waits for the no-op (6.4, step 1).
   */
  read(client: NodeId, request: Request): void {
    const { raft } = this;
    const index = Math.max(raft.commitIndex, raft.termStart);
    if (this.needsNobody) {
      this.host.mark('lease-read');
      this.pending = [...this.pending, { client, request, index, round: 0 }];
    } else {
      raft.startRound();
      this.pending = [...this.pending, { client, request, index, round: raft.round }];
      for (const recipient of raft.recipients) this.ask(recipient);
    }
    this.answerReady();
  }

  /** Confirms leadership with a follower by sending new entries if possible, or an empty AppendEntries otherwise. */
  private ask(follower: NodeId): void {
    const { raft } = this;
    if (raft.mayBeSentEntries(follower)) raft.sendNewEntries(follower);
    else raft.sendEntries(follower, raft.snapshots.lastKnownMatch(follower), []);
  }

  noteAnswer(server: NodeId, round: number): void {
    const progress = this.raft.progress[server]!;
    if (round <= progress.answeredRound) return;
    progress.answeredRound = round;
    if (this.options.reads === 'lease') this.extendLease(this.confirmedRound());
    this.answerReady();
  }

  /** Returns the latest round that a majority has acknowledged. The leader counts itself immediately. */
  private confirmedRound(): number {
    const { progress, id, round, members, quorum } = this.raft;
    progress[id]!.answeredRound = round;
    return largestReachedAmong(members, quorum, (member) => progress[member]!.answeredRound);
  }

  /** Serves the reads whose round has been confirmed and whose read index has been applied. */
  answerReady(): void {
    if (this.pending.length > 0) this.answerPending();
  }

  private answerPending(): void {
    const confirmed = this.confirmedRound();
    const ready = this.pending.filter((read) => this.isReady(read, confirmed));
    if (ready.length === 0) return;
    this.pending = this.pending.filter((read) => !ready.includes(read));
    for (const { client, request } of ready) this.raft.machine.answerRead(client, request);
  }

  protected isReady({ index, round }: PendingRead, confirmed: number): boolean {
    return round <= confirmed && index <= this.raft.machine.applied;
  }

  // --- Leases (6.4.1) ------------------------------------------------------------------------------------------------

  /** True if this server can serve a read under its lease, without contacting the followers. */
  get needsNobody(): boolean {
    return this.options.reads === 'lease' && this.raft.role === 'leader' && this.holdsLease();
  }

  protected holdsLease(): boolean {
    return this.leaseClock() < this.leaseEnds;
  }

  /** Leases are measured on the monotonic clock. */
  protected leaseClock(): Microseconds {
    return this.host.now();
  }

  /**
   * After a follower receives and acknowledges a heartbeat round, it does not vote for at least the minimum election
   * timeout. The lease is therefore measured from the time at which the round was sent, and is shortened to allow for
   * clock drift in both directions.
   */
  private extendLease(confirmed: number): void {
    const sentAt = this.sentAt.get(confirmed);
    if (sentAt === undefined) return;
    for (const round of this.sentAt.keys()) if (round <= confirmed) this.sentAt.delete(round);
    if (!this.options.checkQuorum || this.leaseEnds === GIVEN_UP) return;
    const { clockDrift } = this.options;
    const lease = Math.floor((this.raft.electionTimeout.min * (1 - clockDrift)) / (1 + clockDrift));
    this.leaseEnds = Math.max(this.leaseEnds, sentAt + lease);
  }

  /** Relinquishes the lease for the rest of the term, because a new leader may be elected before the lease expires. */
  giveUpLease(): void {
    this.leaseEnds = GIVEN_UP;
  }
}
