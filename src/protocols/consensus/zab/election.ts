import type { Reply } from '../../../core/models/client.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Notification, Recency, SnapshotOfState, Transaction, Vote, ZabMessage, Zxid } from './messages.ts';
import type { ZabOptions } from './options.ts';

/** The first interval of `electionBackoff` if `finalizeWait` is shorter. */
const LEAST_BACKOFF_US = 1000;

export function compareZxids(a: Zxid, b: Zxid): number {
  return a.epoch - b.epoch || a.index - b.index;
}

/**
 * Implements phase 0 (leader election) as in ZooKeeper. Servers exchange votes until a quorum agrees on a leader.
 * Voters prefer the server with the most recent history, so the elected leader rarely lacks transactions. The discovery
 * phase checks the leader's history again, so safety does not depend on the election.
 */
export abstract class Election extends Node<ZabMessage | Reply, ZabOptions> implements Timeouts<'Shout' | 'Finalize'> {
  // Persistent state
  /** The epoch of this server's history (f.a in the paper). */
  protected readonly currentEpoch = this.disk.cell('currentEpoch', 0);
  protected readonly history = this.disk.log<Transaction>('history');
  /** The snapshot that replaces the compacted prefix of the history. */
  protected readonly snapshot = this.disk.cell<SnapshotOfState | null>('snapshot', null);

  // Volatile state
  protected state: Notification['state'] = 'looking';
  protected phase: 'discovery' | 'synchronisation' | 'broadcast' = 'discovery';
  protected leader: NodeId | null = null;

  protected round = 0;
  protected vote: Vote = this.ownVote();
  /** Each server's vote in the current round. */
  protected readonly votes = new Map<NodeId, Vote>();
  /** The latest notification from each server that already has a leader. */
  protected readonly settled = new Map<NodeId, Notification>();

  /** With `electionBackoff`, the time until this server repeats its vote. */
  private backoffUs: Microseconds = 0;

  /** Whether a quorum shares this server's vote, and the server is waiting for a better one. */
  private isFinalizing = false;

  private isReconnecting = false;

  protected abstract lead(): void;
  protected abstract follow(leader: NodeId): void;

  protected get quorum(): number {
    return majorityOf(this.nodes.length);
  }

  protected get last(): Zxid {
    return { epoch: this.epochAt(this.history.length), index: this.history.length };
  }

  protected epochAt(index: number): number {
    const last = this.snapshot.value?.last;
    return this.history.at(index)?.epoch ?? (last?.index === index ? last.epoch : 0);
  }

  /** Abandons the current leader, which may be this server, and starts a new election. */
  protected look(): void {
    this.cancelTimer('Finalize');
    this.isReconnecting = this.options.closeOnStepDown && this.state === 'leading' && this.nodes.length > 1;
    this.state = 'looking';
    this.phase = 'discovery';
    this.leader = null;
    this.votes.clear();
    this.settled.clear();
    this.becomes('looking', { epoch: this.currentEpoch.value });
    this.round += 1;
    this.backoffUs = 0;
    this.voteFor(this.ownVote());
    this.countVotes();
  }

  protected ownVote(): Vote {
    return { leader: this.id, currentEpoch: this.currentEpoch.value, last: this.last };
  }

  protected voteFor(vote: Vote): void {
    this.vote = vote;
    this.votes.set(this.id, vote);
    this.shout();
  }

  onShoutTimeout(): void {
    // ZooKeeper repeats nothing while it waits for a better vote, so the others need not start their wait again.
    if (this.options.electionBackoff != null && this.isFinalizing) {
      this.setTimer('Shout', this.backoffUs);
      return;
    }
    this.backoffUs *= 2;
    this.shout();
  }

  private shout(): void {
    const { electionBackoff, finalizeWait, tickTime } = this.options;
    if (electionBackoff != null)
      this.backoffUs = Math.min(electionBackoff, Math.max(this.backoffUs, finalizeWait, LEAST_BACKOFF_US));
    this.broadcast(this.notification());
    this.setTimer('Shout', electionBackoff == null ? tickTime : this.backoffUs);
  }

  protected notification(): Notification {
    const notification: Notification = { type: 'Notification', round: this.round, vote: this.vote, state: this.state };
    return this.isReconnecting ? { ...notification, reconnects: true } : notification;
  }

  onNotification(from: NodeId, notification: Notification): void {
    const { round, vote, state } = notification;
    if (this.isReconnecting) {
      this.isReconnecting = false;
      this.shout();
    }
    if (notification.reconnects) {
      this.acceptReconnection(from, round);
      return;
    }
    if (this.state !== 'looking') {
      if (from === this.leader && vote.leader !== from && this.phase === 'discovery') this.look();
      else if (state === 'looking') this.send(from, this.notification());
    } else if (state !== 'looking') {
      this.settled.set(from, notification);
      // A follower may finish the election before the leader that it chose, so its notification still counts as a vote
      // for this server.
      if (vote.leader === this.id && round === this.round) this.countVote(from, round, vote);
      else this.joinLeader(from, notification);
    } else if (round < this.round) {
      this.send(from, this.notification());
    } else {
      this.settled.delete(from);
      this.countVote(from, round, vote);
    }
  }

  /**
   * A former leader has closed its connections. A new connection needs both directions, so its vote counts only after it
   * has received a reply. Otherwise, the others could elect a server that cannot hear them.
   */
  private acceptReconnection(from: NodeId, round: number): void {
    if (from === this.leader && round > this.round) this.look();
    else this.send(from, this.notification());
  }

  private countVote(from: NodeId, round: number, vote: Vote): void {
    if (round > this.round) {
      this.round = round;
      this.votes.clear();
      const own = this.ownVote();
      this.voteFor(this.isBetter(vote, own) ? vote : own);
    } else if (this.isBetter(vote, this.vote)) {
      this.voteFor(vote);
    }
    this.votes.set(from, vote);
    this.countVotes();
  }

  /** The server with the more recent history wins. Ties go to the higher server ID. */
  protected isBetter(vote: Vote, other: Vote): boolean {
    return (this.compareHistories(vote, other) || vote.leader - other.leader) > 0;
  }

  /** Histories are compared by current epoch first, and then by their last transaction. */
  protected compareHistories(a: Recency, b: Recency): number {
    return a.currentEpoch - b.currentEpoch || compareZxids(a.last, b.last);
  }

  private get supporters(): number {
    let supporters = 0;
    for (const { leader } of this.votes.values()) if (leader === this.vote.leader) supporters += 1;
    return supporters;
  }

  private countVotes(): void {
    const { supporters } = this;
    this.isFinalizing = supporters >= this.quorum;
    if (supporters === this.nodes.length) this.onFinalizeTimeout();
    else if (supporters >= this.quorum) this.setTimer('Finalize', this.options.finalizeWait);
    else this.cancelTimer('Finalize');
  }

  onFinalizeTimeout(): void {
    if (this.vote.leader === this.id) this.lead();
    else this.follow(this.vote.leader);
  }

  protected settleFor(leader: NodeId, state: 'following' | 'leading'): void {
    this.cancelTimer('Shout');
    this.cancelTimer('Finalize');
    this.state = state;
    this.leader = leader;
  }

  /**
   * Follows a server that reports being the leader, once a quorum supports that server. As in ZooKeeper's
   * `FastLeaderElection.receivedFollowingNotification`, the quorum can be formed in two ways: from the votes of the
   * current round, including this server's own vote, or from servers that have finished the election in any round.
   */
  private joinLeader(from: NodeId, { round, vote }: Notification): void {
    const { leader } = vote;
    if (round === this.round) this.votes.set(from, vote);
    const itself = this.settled.get(leader);
    if (leader === this.id || itself?.state !== 'leading') return;
    const isQuorum = (votes: readonly Vote[]) => votes.filter((one) => one.leader === leader).length >= this.quorum;
    const wonThisRound = itself.round === this.round && isQuorum([...this.votes.values()]);
    if (!wonThisRound && !isQuorum([...this.settled.values()].map((one) => one.vote))) return;
    this.round = itself.round;
    this.vote = itself.vote;
    this.follow(leader);
  }
}
