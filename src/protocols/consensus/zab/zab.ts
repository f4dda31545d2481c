import type { Reply, Request, Result } from '../../../core/models/client.ts';
import { applyServiceTime } from '../../../core/protocol/process-options.ts';
import { largestReachedBy } from '../../../core/protocol/quorum.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import type { Status } from '../../../core/sim/world.ts';
import { compareZxids, Election } from './election.ts';
import type {
  Ack,
  AckEpoch,
  AckNewLeader,
  Commit,
  FollowerInfo,
  Forward,
  LeaderInfo,
  NewLeader,
  Ping,
  Pong,
  Propose,
  SnapshotOfState,
  Sync,
  Synced,
  Transaction,
  ZabMessage,
  Zxid,
} from './messages.ts';

export type ZabTimer = 'Shout' | 'Finalize' | 'Retry' | 'Patience' | 'Tick';

/** The leader's state for a follower that has synchronised with the current epoch. */
interface Follower {
  heardAt: Microseconds;
  /** The index up to which the follower's history is durable. */
  acked: number;
  /** The number of ticks during which the follower has had outstanding proposals but acknowledged none. */
  silentTicks: number;
  /** The number of the latest read for which the follower has confirmed this leader. */
  confirmed: number;
}

/** A read that waits until the state machine has applied `index`. */
interface WaitingRead {
  readonly index: number;
  readonly client: NodeId;
  readonly request: Request;
}

/** Includes the applied index in each reply. The client passes that index to the next server that it contacts. */
class AnsweringMachine extends ReplicatedMachine {
  /** Set on a leader without `leaderWaitsForDisk`. It responds only with what a quorum has made durable. */
  skipsDisk = false;

  override reply(client: NodeId, { session, sequence }: Request, result: Result): void {
    const answer: Reply = { type: 'Reply', session, sequence, result, seen: this.applied };
    if (this.skipsDisk) this.host.sendUnforced(client, answer);
    else this.host.send(client, answer);
  }
}

/**
 * A server of ZooKeeper Atomic Broadcast (Junqueira, Reed & Serafini 2011), in the variant that ZooKeeper implements.
 * The server with the most recent history is elected leader (phase 0). That leader establishes a new epoch (phase 1),
 * synchronises a quorum with its history (phase 2) and only then starts broadcasting (phase 3).
 */
export class Zab extends Election implements Handlers<ZabMessage | Request>, Timeouts<ZabTimer> {
  // === State ===============================================================================================================

  // Persistent state
  /** The latest accepted epoch (f.p in the paper). The server never follows a leader of an earlier epoch. */
  protected readonly acceptedEpoch = this.disk.cell('acceptedEpoch', 0);

  // Volatile state
  /** The epoch in which this server is leading or following, or 0 if there is none yet. */
  protected epoch = 0;
  protected committed = 0;
  protected readonly machine = new AnsweringMachine(this.host);
  protected waitingReads: WaitingRead[] = [];

  // Volatile state of a follower
  /** The AckEpoch message, which the follower retransmits until it receives the history. */
  protected promise: AckEpoch | null = null;
  /** Proposals that arrived out of order, keyed by index. */
  protected readonly early = new Map<number, Transaction>();
  /** The commit index announced by the leader, which may be beyond the end of the local history. */
  protected toDeliver = 0;

  // Volatile state of a leader
  /** The accepted epoch that each server has reported. */
  protected readonly accepted = new Map<NodeId, number>();
  /** The last zxid of each server that has accepted this epoch. */
  protected readonly promises = new Map<NodeId, Zxid>();
  protected readonly followers = new Map<NodeId, Follower>();
  /** Reads that are waiting for a quorum to confirm this leader, keyed by read number. */
  protected readonly syncs = new Map<number, WaitingRead & { readonly from: NodeId }>();
  protected latestSync = 0;
  private readonly startedUs = this.now();

  override onStart(): void {
    applyServiceTime(this.host, ['Request', 'Forward']);
    if (this.snapshot.value !== null) this.startFrom(this.snapshot.value);
    this.look();
  }

  /** A crash may have persisted the snapshot but not the corresponding truncation of the history. */
  private startFrom(snapshot: SnapshotOfState): void {
    const { epoch, index } = snapshot.last;
    const found = this.history.at(index);
    if (this.history.length < index || (found !== undefined && found.epoch !== epoch)) this.dropHistory(index);
    this.restore(snapshot);
  }

  // === Phase 1: discovery ==================================================================================================

  protected override look(): void {
    for (const timer of ['Retry', 'Patience', 'Tick']) this.cancelTimer(timer);
    this.epoch = 0;
    this.promise = null;
    this.toDeliver = 0;
    this.waitingReads = [];
    for (const known of [this.early, this.accepted, this.promises, this.followers, this.syncs]) known.clear();
    this.machine.forgetClients();
    this.machine.skipsDisk = false;
    super.look();
  }

  protected follow(leader: NodeId): void {
    this.settleFor(leader, 'following');
    this.setTimer('Patience', this.options.initLimit);
    this.accepted.clear();
    this.onRetryTimeout();
  }

  protected lead(): void {
    this.settleFor(this.id, 'leading');
    this.setTimer('Patience', this.options.initLimit);
    this.accepted.set(this.id, this.acceptedEpoch.value);
    this.proposeEpoch();
  }

  /** A follower retransmits the message for its current phase until the leader responds. */
  onRetryTimeout(): void {
    const leader = this.leader!;
    if (this.phase === 'synchronisation') this.acknowledgeLeader();
    else if (this.promise !== null) this.send(leader, this.promise);
    else this.send(leader, { type: 'FollowerInfo', acceptedEpoch: this.acceptedEpoch.value });
    this.setTimer('Retry', this.options.tickTime);
  }

  onPatienceTimeout(): void {
    if (this.state === 'following') this.observe({ kind: 'suspect', suspect: this.leader! });
    else this.mark('quorum-lost');
    this.look();
  }

  /**
   * A server that is still in the election stores this message, because it may be about to win. If the server is voting
   * for a different candidate, it replies with its vote.
   */
  onFollowerInfo(from: NodeId, { acceptedEpoch }: FollowerInfo): void {
    if (this.vote.leader !== this.id) {
      this.send(from, this.notification());
      return;
    }
    this.accepted.set(from, acceptedEpoch);
    if (this.state === 'looking') return;
    if (this.epoch === 0) {
      this.proposeEpoch();
    } else if (acceptedEpoch > this.epoch) {
      // The follower has accepted a later epoch and can never follow this leader's epoch, so start a new election.
      this.mark('later-epoch-accepted');
      this.look();
    } else {
      this.send(from, { type: 'LeaderInfo', epoch: this.epoch });
    }
  }

  protected proposeEpoch(): void {
    if (this.accepted.size < this.quorum) return;
    this.epoch = this.nextEpoch();
    this.acceptedEpoch.value = this.epoch;
    this.becomes('prospect', { epoch: this.epoch });
    this.observe({ kind: 'vote', epoch: this.epoch, candidate: this.id });
    this.promises.set(this.id, this.last);
    for (const node of this.accepted.keys()) {
      if (node !== this.id) this.send(node, { type: 'LeaderInfo', epoch: this.epoch });
    }
    this.countPromises();
  }

  /** Returns an epoch later than any that the quorum has accepted. */
  protected nextEpoch(): number {
    return Math.max(...this.accepted.values()) + 1;
  }

  onLeaderInfo(from: NodeId, { epoch }: LeaderInfo): void {
    if (this.state !== 'following' || from !== this.leader || this.promise !== null) return;
    const accepted = this.acceptedEpoch.value;
    if (!this.mayAccept(epoch)) {
      this.look();
      return;
    }
    this.epoch = epoch;
    this.acceptedEpoch.value = epoch;
    if (epoch > accepted) this.observe({ kind: 'vote', epoch, candidate: from });
    const { currentEpoch, last } = this.ownVote();
    this.promise = { type: 'AckEpoch', epoch, isNew: epoch > accepted, currentEpoch, last };
    this.onRetryTimeout();
  }

  /** A follower may resynchronise with the leader of its accepted epoch, but not with a leader of an earlier epoch. */
  protected mayAccept(epoch: number): boolean {
    return epoch >= this.acceptedEpoch.value;
  }

  onAckEpoch(from: NodeId, { epoch, isNew, currentEpoch, last }: AckEpoch): void {
    if (this.state !== 'leading' || epoch !== this.epoch) return;
    if (this.phase !== 'discovery') {
      this.synchronise(from, last);
    } else if (this.compareHistories({ currentEpoch, last }, this.ownVote()) > 0) {
      this.mark('follower-ahead');
      this.look();
    } else if (isNew) {
      this.promises.set(from, last);
      this.countPromises();
    }
  }

  /**
   * Once a quorum has promised the epoch and none of its members has reported a more recent history, this server's
   * history becomes the initial history of the epoch.
   */
  private countPromises(): void {
    if (this.promises.size < this.quorum) return;
    this.phase = 'synchronisation';
    this.currentEpoch.value = this.epoch;
    for (const [node, last] of this.promises) if (node !== this.id) this.synchronise(node, last);
    this.beginBroadcast();
  }

  // === Phase 2: synchronisation ============================================================================================

  /**
   * Sends the transactions after the last one that both servers share, preceded by a snapshot if that point has been
   * compacted.
   */
  protected synchronise(follower: NodeId, last: Zxid): void {
    const { value } = this.snapshot;
    const snapshot = value !== null && compareZxids(last, value.last) < 0 ? value : null;
    const after = snapshot === null ? this.lastUpTo(last) : snapshot.last;
    if (snapshot !== null) this.mark('snapshot-sent');
    this.send(follower, {
      type: 'NewLeader',
      epoch: this.epoch,
      after,
      snapshot,
      transactions: this.history.slice(after.index + 1, this.history.length),
    });
  }

  /** Returns the last zxid in this history that is not later than `other`. */
  protected lastUpTo(other: Zxid): Zxid {
    let index = Math.min(this.history.length, other.index);
    while (index > 0 && this.epochAt(index) > other.epoch) index -= 1;
    return { epoch: this.epochAt(index), index };
  }

  onNewLeader(from: NodeId, message: NewLeader): void {
    if (!this.isLedBy(from, message.epoch)) return;
    const { snapshot } = message;
    const isBehind = snapshot !== null && snapshot.last.index > this.history.length;
    if (this.phase === 'discovery' || isBehind) this.adopt(message);
  }

  /** Writes the history before the epoch, because a persisted current epoch implies that its history is complete. */
  protected adopt(message: NewLeader): void {
    this.adoptHistory(message);
    this.currentEpoch.value = message.epoch;
    this.phase = 'synchronisation';
    this.becomes('follower', { epoch: message.epoch });
    this.onRetryTimeout();
  }

  private adoptHistory({ epoch, after, snapshot, transactions }: NewLeader): void {
    // Matching transactions are kept, because a delayed message must not remove transactions that have since been
    // acknowledged.
    if (snapshot !== null && !this.holds(snapshot.last)) {
      this.snapshot.value = snapshot;
      this.dropHistory(after.index);
      this.restore(snapshot);
      this.mark('snapshot-installed');
    }
    let index = after.index;
    for (const transaction of transactions) {
      index += 1;
      if (this.holds({ epoch: transaction.epoch, index })) continue;
      this.truncateTo(index - 1);
      this.history.append(transaction);
    }
    if (!this.holds({ epoch, index: index + 1 })) this.truncateTo(index);
  }

  /** Transactions covered by the local snapshot are committed, so they match the history of every leader. */
  private holds({ epoch, index }: Zxid): boolean {
    return index < this.history.firstIndex || this.history.at(index)?.epoch === epoch;
  }

  private truncateTo(length: number): void {
    if (this.history.length <= length) return;
    this.mark('history-truncated');
    this.history.truncate(length);
  }

  /** Discards the whole history. The next transaction is appended at `index + 1`. */
  private dropHistory(index: number): void {
    this.history.truncate(Math.min(this.history.length, index));
    this.history.compact(index + 1);
  }

  protected acknowledgeLeader(): void {
    this.send(this.leader!, { type: 'AckNewLeader', epoch: this.epoch, index: this.history.length });
  }

  onAckNewLeader(from: NodeId, { epoch, index }: AckNewLeader): void {
    if (!this.leads(epoch)) return;
    const follower = this.hear(from, index);
    if (this.phase === 'synchronisation') {
      this.beginBroadcast();
      return;
    }
    this.send(from, { type: 'Commit', epoch, index: this.committed });
    if (follower.acked < this.history.length) this.sendProposals(from, follower.acked);
  }

  /**
   * Once a quorum has the initial history, that history is committed and broadcast can begin. The leader's own copy was
   * durable before NewLeader was sent.
   */
  protected beginBroadcast(): void {
    if (!this.isSynchronised()) return;
    this.phase = 'broadcast';
    this.cancelTimer('Patience');
    this.becomes('leader', { epoch: this.epoch });
    this.machine.skipsDisk = this.options.leaderWaitsForDisk === false;
    this.deliverUpTo(this.ackedByQuorum());
    this.sendCommit();
    this.setTimer('Tick', this.untilFirstTick());
  }

  /** The first election takes almost the same time in every seed, so its winner takes the phase of its ticks from its start. */
  private untilFirstTick(): Microseconds {
    const { tickTime } = this.options;
    const hasPhase = this.startedUs < 0 && this.epoch === 1;
    return hasPhase ? tickTime - ((this.now() - this.startedUs) % tickTime) : tickTime;
  }

  protected isSynchronised(): boolean {
    return this.phase === 'synchronisation' && this.followers.size + 1 >= this.quorum;
  }

  // === Phase 3: broadcast ==================================================================================================

  protected broadcastRequest(client: NodeId, request: Request): void {
    if (this.machine.answersAgain(client, request)) {
      this.mark('retry-answered');
      return;
    }
    this.history.append({ epoch: this.epoch, request });
    this.machine.answerWhenApplied(this.history.length, client);
    for (const follower of this.followers.keys()) this.sendProposals(follower, this.history.length - 1);
    this.countAcks();
  }

  /**
   * Sends all later transactions, in several messages if necessary, because a follower that missed one transaction may
   * also have missed later ones.
   */
  private sendProposals(follower: NodeId, from: number): void {
    if (from + 1 < this.history.firstIndex) {
      this.synchronise(follower, { epoch: 0, index: from });
      return;
    }
    for (let after = from; after < this.history.length; after += this.options.batch) {
      const transactions = this.history.slice(after + 1, after + this.options.batch);
      // The leader is only one member of the quorum, so the proposal is sent without waiting for the leader's disk
      // sync.
      this.sendUnforced(follower, { type: 'Propose', epoch: this.epoch, after, transactions });
    }
  }

  onPropose(from: NodeId, { epoch, after, transactions }: Propose): void {
    if (!this.isLedBy(from, epoch) || this.phase === 'discovery') return;
    this.awaitLeader();
    transactions.forEach((transaction, offset) => {
      this.early.set(after + 1 + offset, transaction);
    });
    this.takeInOrder();
    this.send(from, { type: 'Ack', epoch, index: this.history.length });
    this.deliverAnnounced();
  }

  /** Appends buffered proposals in order, stopping at the first gap. */
  private takeInOrder(): void {
    for (const index of this.early.keys()) if (index <= this.history.length) this.early.delete(index);
    for (;;) {
      const next = this.early.get(this.history.length + 1);
      if (next === undefined) return;
      this.history.append(next);
      this.early.delete(this.history.length);
    }
  }

  onAck(from: NodeId, { epoch, index }: Ack): void {
    if (!this.leads(epoch)) return;
    this.hear(from, index);
    this.countAcks();
  }

  /** The leader's own durable history counts towards the quorum. */
  override onDurable(): void {
    if (this.state === 'leading') this.countAcks();
  }

  protected countAcks(): void {
    if (this.phase !== 'broadcast' || this.ackedByQuorum() === this.committed) return;
    this.deliverUpTo(this.ackedByQuorum());
    this.sendCommit();
  }

  protected ackedByQuorum(): number {
    const acked = [...this.followers.values()].map((follower) => follower.acked);
    return largestReachedBy(this.quorum, [this.history.durableLength, ...acked], this.committed);
  }

  private sendCommit(): void {
    for (const follower of this.followers.keys()) {
      this.announce(follower, { type: 'Commit', epoch: this.epoch, index: this.committed });
    }
  }

  /** These messages state only what a quorum has made durable, so they need not wait for the leader's disk. */
  private announce(follower: NodeId, message: Commit | Ping | Synced): void {
    if (this.machine.skipsDisk) this.sendUnforced(follower, message);
    else this.send(follower, message);
  }

  /** The first Commit of an epoch shows that a quorum is synchronised, so this server can start serving clients. */
  onCommit(from: NodeId, { epoch, index }: Commit): void {
    if (this.isLedBy(from, epoch) && this.phase !== 'discovery') this.learnCommitted(index);
  }

  private learnCommitted(index: number): void {
    this.phase = 'broadcast';
    this.cancelTimer('Retry');
    this.awaitLeader();
    this.toDeliver = Math.max(this.toDeliver, index);
    this.deliverAnnounced();
  }

  private deliverAnnounced(): void {
    this.deliverUpTo(Math.min(this.toDeliver, this.history.length));
  }

  protected deliverUpTo(index: number): void {
    if (index <= this.committed) return;
    this.committed = index;
    this.observe({ kind: 'commit', index, epoch: this.epoch });
    while (this.machine.applied < index) {
      const next = this.machine.applied + 1;
      this.machine.apply(next, this.history.at(next)!.request);
    }
    this.answerWaitingReads();
    this.takeSnapshot();
  }

  // === Failure detection =============================================================================================

  onTickTimeout(): void {
    this.dropSilentFollowers();
    if (this.followers.size + 1 < this.quorum) {
      this.onPatienceTimeout();
      return;
    }
    for (const [node, follower] of this.followers) {
      if (follower.acked < this.history.length) follower.silentTicks += 1;
      // Retransmit only from the second tick on, because the first tick may come right after a proposal was sent.
      if (follower.silentTicks > 1) this.sendProposals(node, follower.acked);
    }
    this.ping();
    this.setTimer('Tick', this.options.tickTime);
  }

  /** The leader stops sending messages to unresponsive followers. Those followers time out and rejoin on their own. */
  private dropSilentFollowers(): void {
    const since = this.now() - this.options.syncLimit;
    for (const [node, { heardAt }] of this.followers) if (heardAt < since) this.followers.delete(node);
  }

  private ping(): void {
    const confirm = this.syncs.size === 0 ? 0 : this.latestSync;
    for (const follower of this.followers.keys()) {
      this.announce(follower, { type: 'Ping', epoch: this.epoch, committed: this.committed, confirm });
    }
  }

  /** As in ZooKeeper, a closed connection has the same effect as an expired `syncLimit`. */
  override onConnectionReset(peer: NodeId): void {
    if (this.state === 'following' && peer === this.leader) this.onPatienceTimeout();
    else if (this.followers.delete(peer) && this.mayBroadcast() && this.followers.size + 1 < this.quorum)
      this.onPatienceTimeout();
  }

  onPing(from: NodeId, { epoch, committed, confirm }: Ping): void {
    if (!this.isLedBy(from, epoch) || this.phase === 'discovery') return;
    this.send(from, { type: 'Pong', epoch, index: this.history.length, confirm });
    this.learnCommitted(committed);
  }

  onPong(from: NodeId, { epoch, index, confirm }: Pong): void {
    if (!this.leads(epoch)) return;
    const follower = this.hear(from, index);
    follower.confirmed = Math.max(follower.confirmed, confirm);
    this.countAcks();
    this.answerSyncs();
  }

  private hear(from: NodeId, index: number): Follower {
    const known = this.followers.get(from);
    const follower = known ?? { heardAt: 0, acked: 0, silentTicks: 0, confirmed: 0 };
    this.followers.set(from, follower);
    follower.heardAt = this.now();
    if (index > follower.acked) {
      follower.acked = index;
      follower.silentTicks = 0;
    }
    return follower;
  }

  private awaitLeader(): void {
    this.setTimer('Patience', this.options.syncLimit);
  }

  protected isLedBy(from: NodeId, epoch: number): boolean {
    return this.state === 'following' && this.leader === from && this.epoch === epoch;
  }

  private leads(epoch: number): boolean {
    return this.state === 'leading' && this.epoch === epoch && this.phase !== 'discovery';
  }

  // === Clients =============================================================================================================

  /** Every synchronised server accepts requests. The server forwards updates to the leader and serves reads itself. */
  onRequest(client: NodeId, request: Request): void {
    const isUpdate = !this.machine.isRead(request);
    if (isUpdate && this.mayBroadcast()) this.broadcastRequest(client, request);
    else if (this.phase !== 'broadcast') this.machine.redirect(client, request, null);
    else if (!isUpdate) this.read(client, request);
    else this.send(this.leader!, { type: 'Forward', client, request });
  }

  onForward(_from: NodeId, { client, request }: Forward): void {
    if (this.mayBroadcast()) this.broadcastRequest(client, request);
  }

  protected mayBroadcast(): boolean {
    return this.state === 'leading' && this.phase === 'broadcast';
  }

  private read(client: NodeId, request: Request): void {
    if (this.options.reads === 'local') this.answerOnceAt(this.leastIndexFor(request), client, request);
    else if (this.state === 'leading') this.onSync(this.id, { type: 'Sync', client, request });
    else this.send(this.leader!, { type: 'Sync', client, request });
  }

  /** "A client will never see an older view of the system", even after it switches servers. */
  protected leastIndexFor({ seen }: Request): number {
    return typeof seen === 'number' ? seen : 0;
  }

  private answerOnceAt(index: number, client: NodeId, request: Request): void {
    if (index > this.machine.applied) this.mark('read-waited');
    this.waitingReads.push({ index, client, request });
    this.answerWaitingReads();
  }

  private answerWaitingReads(): void {
    const { applied } = this.machine;
    const ready = this.waitingReads.filter(({ index }) => index <= applied);
    if (ready.length === 0) return;
    this.waitingReads = this.waitingReads.filter(({ index }) => index > applied);
    for (const { client, request } of ready) this.machine.answerRead(client, request);
  }

  /**
   * The leader's commit index covers all completed writes, unless a newer leader exists. To rule out a newer leader,
   * this server confirms its leadership with a quorum.
   */
  onSync(from: NodeId, { client, request }: Sync): void {
    if (this.state !== 'leading' || this.phase !== 'broadcast') return;
    this.latestSync += 1;
    this.syncs.set(this.latestSync, { from, index: this.committed, client, request });
    this.ping();
    this.answerSyncs();
  }

  private answerSyncs(): void {
    if (this.syncs.size === 0) return;
    const confirmed = this.confirmedSync();
    for (const [number, { from, index, client, request }] of this.syncs) {
      if (number > confirmed) return;
      this.syncs.delete(number);
      if (from === this.id) this.machine.answerRead(client, request);
      else this.announce(from, { type: 'Synced', index, client, request });
    }
  }

  protected confirmedSync(): number {
    const confirmed = [...this.followers.values()].map((follower) => follower.confirmed);
    return largestReachedBy(this.quorum, [this.latestSync, ...confirmed]);
  }

  onSynced(_from: NodeId, { index, client, request }: Synced): void {
    this.answerOnceAt(index, client, request);
  }

  // === Snapshots ===========================================================================================================

  private takeSnapshot(): void {
    const { snapshotEvery } = this.options;
    const { applied } = this.machine;
    if (snapshotEvery === 0 || applied - (this.snapshot.value?.last.index ?? 0) < snapshotEvery) return;
    this.snapshot.value = { last: { epoch: this.epochAt(applied), index: applied }, state: this.machine.snapshot() };
    this.history.compact(applied + 1);
  }

  private restore({ last, state }: SnapshotOfState): void {
    this.machine.restore(last.index, state);
    this.committed = last.index;
  }

  override status(): Status {
    return {
      state: this.state,
      phase: this.phase,
      leader: this.leader,
      epoch: this.epoch,
      acceptedEpoch: this.acceptedEpoch.value,
      currentEpoch: this.currentEpoch.value,
      history: this.history.length,
      durable: this.history.durableLength,
      committed: this.committed,
    };
  }
}
