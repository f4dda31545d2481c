import type { Reply, Request } from '../../../core/models/client.ts';
import { largestReachedAmong, majorityOf } from '../../../core/protocol/quorum.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import { eachOf } from '../../../core/sim/each-of.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { type Host, Node } from '../../../core/sim/node.ts';
import { withinBounds } from '../../../core/sim/random/distributions.ts';
import type { Status } from '../../../core/sim/world.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  Entry,
  InstallSnapshot,
  RaftMessage,
  RequestVote,
  RequestVoteReply,
} from './messages.ts';
import type { RaftOptions } from './options.ts';
import { newProgress, type Progress } from './progress.ts';

export type Role = 'follower' | 'candidate' | 'leader' | 'idle';

type BasicMessage = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | Request;

/** The round number used in a reply that does not acknowledge any heartbeat round. Real rounds start at 1. */
export const NO_ROUND = 0;

/**
 * Basic Raft, as specified in Figure 2 of Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm",
 * 2014: leader election, log replication and commitment. Section numbers refer to that paper. Each extension has its
 * own file, and `raft.ts` connects the extensions to this class.
 */
export class BasicRaft
  extends Node<RaftMessage | Reply, RaftOptions>
  implements Handlers<BasicMessage>, Timeouts<'Election' | 'Heartbeat'>
{
  // These members are redeclared as public because the extensions are separate objects that need them.
  declare readonly host: Host;
  declare readonly id: NodeId;
  declare readonly options: RaftOptions;

  // === State =================================================================================================================

  // Persistent state on all servers. This state is "updated on stable storage before responding to RPCs" because
  // outgoing messages wait for the disk sync.
  readonly currentTerm = this.disk.cell('currentTerm', 0);
  readonly votedFor = this.disk.cell<NodeId | null>('votedFor', null);
  readonly log = this.disk.log<Entry>('log');

  // Volatile state on all servers
  commitIndex = 0;
  role: Role = 'follower';
  /** The leader of the current term, if known. */
  leader: NodeId | null = null;
  /** Local time at which this server last heard from a leader. */
  heardFromLeaderAt: Microseconds = Number.NEGATIVE_INFINITY;
  /** The state machine, which also tracks lastApplied and the result of each client's last command. */
  machine = new ReplicatedMachine(this.host);

  // Cluster membership
  members: readonly NodeId[] = this.initialMembers;
  /** All members except this server. */
  others: readonly NodeId[] = this.members.filter((member) => member !== this.id);
  /** The servers that the leader replicates its log to. */
  recipients: readonly NodeId[] = this.others;

  // Volatile state on candidates
  /** The servers that voted for this candidate in the current term. A set is used because replies can be duplicated. */
  votes = new Set<NodeId>();

  // Volatile state on leaders, "reinitialized after election"
  /** Replication progress (nextIndex, matchIndex and so on), indexed by node ID. */
  progress: Progress[] = [];
  /** Index of the first entry of this leader's term, which is a no-op unless `textbook` is set. */
  termStart = 0;
  /** The current heartbeat round. The leader uses rounds to confirm that it is still the leader. */
  round = 0;

  /** The election timeout distribution. Its bounds also determine the lease duration and several other timeouts. */
  readonly electionTimeout = withinBounds(this.options.electionTimeout);

  get quorum(): number {
    return majorityOf(this.members.length);
  }

  get lastLogTerm(): number {
    return this.termAt(this.log.length);
  }

  /** Returns the term of the entry at `index`, or 0 if the index precedes the first entry. */
  termAt(index: number): number {
    return this.log.at(index)?.term ?? 0;
  }

  // === Rules for all servers =================================================================================================

  override onStart(): void {
    this.resetElectionTimer();
  }

  /** "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1). */
  adoptTerm(term: number): void {
    if (term <= this.currentTerm.value) return;
    this.currentTerm.value = term;
    this.votedFor.value = null;
    this.leader = null;
    this.becomeFollower();
  }

  becomeFollower(): void {
    if (this.role === 'leader') this.stepDown();
    if (this.role !== 'follower' && this.role !== 'idle') {
      this.role = 'follower';
      this.becomes('follower', { epoch: this.currentTerm.value });
    }
  }

  /** "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine" (§5.3). */
  applyCommitted(): void {
    while (this.machine.applied < this.commitIndex) {
      const next = this.machine.applied + 1;
      this.machine.apply(next, this.log.at(next)!.command);
    }
  }

  // === Elections (§5.2) ======================================================================================================

  /** Restarts the election timer. The timeout is randomised to make split votes rare. */
  resetElectionTimer(): void {
    // A server that is not a member never starts an election.
    if (this.role !== 'idle') this.setTimer('Election', this.electionDelay());
  }

  electionDelay(): Microseconds {
    return this.draw(this.electionTimeout);
  }

  /** "If election timeout elapses without receiving AppendEntries RPC from current leader …: convert to candidate." */
  onElectionTimeout(): void {
    this.suspectSilence();
    if (this.role === 'candidate') this.mark('split-vote');
    this.standForElection();
  }

  /**
   * Reports that this server suspects a peer of having failed. The suspected peer is the leader or, if no leader is
   * known, the candidate that this server voted for.
   */
  private suspectSilence(): void {
    const silent = this.leader ?? this.votedFor.value;
    if (silent !== null && silent !== this.id) this.observe({ kind: 'suspect', suspect: silent });
    this.leader = null;
  }

  /** Starts an election. PreVote overrides this step. */
  standForElection(): void {
    this.becomeCandidate();
  }

  /**
   * Increments the term, votes for itself, resets the election timer and sends RequestVote to all other servers (Figure
   * 2, Candidates). `transfer` is true if the election is part of a leadership transfer.
   */
  becomeCandidate(transfer = false): void {
    this.currentTerm.value += 1;
    this.vote(this.id);
    this.role = 'candidate';
    this.becomes('candidate', { epoch: this.currentTerm.value });
    this.votes = new Set();
    this.resetElectionTimer();
    this.broadcast({
      type: 'RequestVote',
      term: this.currentTerm.value,
      lastLogIndex: this.log.length,
      lastLogTerm: this.lastLogTerm,
      transfer,
    });
    this.countOwnVote();
  }

  /** Handles RequestVote. A server grants at most one vote per term, and only if the candidate's log is up to date. */
  onRequestVote(from: NodeId, { term, lastLogIndex, lastLogTerm }: RequestVote): void {
    this.adoptTerm(term);
    const granted = this.canVoteFor(from, term) && this.isUpToDate(lastLogIndex, lastLogTerm);
    if (granted) {
      this.vote(from);
      this.resetElectionTimer();
    }
    this.send(from, { type: 'RequestVoteReply', term: this.currentTerm.value, granted });
  }

  /** "If votedFor is null or candidateId": votes are granted on a first-come, first-served basis. */
  canVoteFor(candidate: NodeId, term: number): boolean {
    if (term < this.currentTerm.value) return false;
    return this.votedFor.value === null || this.votedFor.value === candidate;
  }

  /** "The voter denies its vote if its own log is more up-to-date than that of the candidate" (§5.4.1). */
  isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean {
    if (lastLogTerm !== this.lastLogTerm) return lastLogTerm > this.lastLogTerm;
    return lastLogIndex >= this.log.length;
  }

  /** Records this server's vote for the current term. */
  private vote(candidate: NodeId): void {
    this.votedFor.value = candidate;
    this.observe({ kind: 'vote', epoch: this.currentTerm.value, candidate });
  }

  onRequestVoteReply(from: NodeId, { term, granted }: RequestVoteReply): void {
    this.adoptTerm(term);
    if (granted && this.role === 'candidate' && term === this.currentTerm.value) this.countVote(from);
  }

  /** A candidate counts its own vote only if it is a member and the vote is durable. */
  private countOwnVote(): void {
    if (this.role !== 'candidate' || this.currentTerm.durable !== this.currentTerm.value) return;
    if (this.votedFor.durable === this.id) this.countVote(this.id);
  }

  /** "If votes received from majority of servers: become leader." */
  countVote(from: NodeId): void {
    if (!this.members.includes(from)) return;
    this.votes.add(from);
    if (this.votes.size >= this.quorum) this.becomeLeader();
  }

  // === Leaders: replication (§5.3) ===========================================================================================

  /**
   * "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server." The heartbeats are sent first so
   * that they do not wait for the disk. The leader then appends a no-op, which allows entries from earlier terms to
   * commit (§8).
   */
  becomeLeader(): void {
    this.role = 'leader';
    this.leader = this.id;
    this.becomes('leader', { epoch: this.currentTerm.value });
    this.cancelTimer('Election');
    this.progress = eachOf(this.nodes, () => newProgress(this.log.length + 1, this.now()));
    this.onHeartbeatTimeout();
    this.termStart = this.log.length + 1;
    if (this.options.textbook) return;
    this.appendCommand(null);
    for (const recipient of this.recipients) this.sendAppendEntries(recipient);
  }

  /**
   * Gives up leadership and restarts the election timer. Pending requests are dropped, so clients have to retry them.
   */
  stepDown(): void {
    this.mark('leader-stepped-down');
    this.cancelTimer('Heartbeat');
    this.resetElectionTimer();
    this.machine.forgetClients();
  }

  /** "Repeat during idle periods to prevent election timeouts." */
  onHeartbeatTimeout(): void {
    this.startRound();
    for (const recipient of this.recipients) this.sendHeartbeat(recipient);
    this.setTimer('Heartbeat', this.options.heartbeat);
    this.advanceCommitIndex();
  }

  /**
   * Starts a heartbeat round. A reply to this round proves that its sender still followed this leader after the round
   * began.
   */
  startRound(): void {
    this.round += 1;
  }

  /** "If command received from client: append entry to local log, respond after entry applied to state machine." */
  onRequest(from: NodeId, request: Request): void {
    if (!this.takesCommands()) this.machine.redirect(from, request, this.knownLeader());
    else if (this.machine.answersAgain(from, request)) this.mark('retry-answered');
    else this.takeCommand(from, request);
  }

  takesCommands(): boolean {
    return this.role === 'leader';
  }

  knownLeader(): NodeId | null {
    return this.leader === this.id ? null : this.leader;
  }

  takeCommand(client: NodeId, request: Request): void {
    this.machine.answerWhenApplied(this.appendCommand(request), client);
    this.replicate();
  }

  private appendCommand(command: Entry['command']): number {
    this.append({ term: this.currentTerm.value, command });
    return this.log.length;
  }

  /** "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex." */
  replicate(): void {
    for (const recipient of this.recipients) this.sendNewEntries(recipient);
    this.advanceCommitIndex();
  }

  /** Keeps at most one AppendEntries in flight per follower. Entries that arrive in the meantime are batched. */
  sendNewEntries(follower: NodeId): void {
    if (this.mayBeSentEntries(follower)) this.sendAppendEntries(follower);
  }

  /** Returns true if the follower is missing entries and has no request in flight. */
  mayBeSentEntries(follower: NodeId): boolean {
    return this.lacksEntries(follower) && this.progress[follower]!.unanswered === 0;
  }

  lacksEntries(follower: NodeId): boolean {
    return this.progress[follower]!.nextIndex <= this.log.length;
  }

  /** A heartbeat carries any entries that the follower is missing, so it also retries a lost AppendEntries. */
  sendHeartbeat(follower: NodeId): void {
    this.progress[follower]!.unanswered = 0;
    this.sendAppendEntries(follower);
  }

  /** Sends entries starting at nextIndex and returns the index of the last entry sent. */
  sendAppendEntries(follower: NodeId): number {
    const progress = this.progress[follower]!;
    const prevLogIndex = progress.nextIndex - 1;
    const last = Math.min(this.log.length, prevLogIndex + this.options.batch);
    if (last > prevLogIndex) progress.unanswered += 1;
    this.sendEntries(follower, prevLogIndex, this.log.slice(prevLogIndex + 1, last));
    return last;
  }

  sendEntries(follower: NodeId, prevLogIndex: number, entries: readonly Entry[]): void {
    this.send(follower, {
      type: 'AppendEntries',
      term: this.currentTerm.value,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries,
      ahead: entries.length > 0 && this.isPipelined(follower),
      leaderCommit: this.commitIndex,
      round: this.round,
    });
  }

  /** Returns true if the leader sends entries to this follower without waiting for earlier acknowledgements. */
  isPipelined(_follower: NodeId): boolean {
    return false;
  }

  // === AppendEntries RPC, receiver ===========================================================================================

  onAppendEntries(from: NodeId, message: AppendEntries): void {
    const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    this.adoptTerm(term);
    // 1. "Reply false if term < currentTerm" (§5.1).
    if (term < this.currentTerm.value) {
      this.replyToAppend(from, message, false, this.log.length + 1);
      return;
    }
    this.follow(from);
    // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (§5.3).
    if (!this.containsPrevious(prevLogIndex, prevLogTerm)) {
      this.mark('log-mismatch');
      this.replyToAppend(from, message, false, this.firstIndexToTry(prevLogIndex));
      return;
    }
    // 3. Delete conflicting entries. 4. Append new entries.
    this.storeEntries(prevLogIndex, entries);
    // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)."
    const lastNewIndex = prevLogIndex + entries.length;
    this.commitUpTo(Math.min(leaderCommit, lastNewIndex));
    this.replyToAppend(from, message, true, lastNewIndex);
  }

  /** Accepts the sender as leader of the current term, converts to follower and resets the election timer. */
  follow(leader: NodeId): void {
    this.becomeFollower();
    this.leader = leader;
    this.heardFromLeaderAt = this.now();
    this.resetElectionTimer();
  }

  containsPrevious(prevLogIndex: number, prevLogTerm: number): boolean {
    return prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;
  }

  /**
   * Returns the index from which the leader should retry after a rejection. The index lets the leader skip all
   * conflicting entries of a term in one step (end of §5.3).
   */
  private firstIndexToTry(prevLogIndex: number): number {
    if (prevLogIndex > this.log.length) return this.log.length + 1;
    const conflictingTerm = this.termAt(prevLogIndex);
    let index = prevLogIndex;
    while (index > this.log.firstIndex && this.termAt(index - 1) === conflictingTerm) index -= 1;
    return index;
  }

  /**
   * Deletes the first conflicting entry and all that follow it, then appends any entries not already in the log (Figure
   * 2).
   */
  storeEntries(prevLogIndex: number, entries: readonly Entry[]): void {
    for (let offset = 0; offset < entries.length; offset += 1) {
      const index = prevLogIndex + 1 + offset;
      const entry = entries[offset]!;
      // Compacted entries have been applied, so they match the log of every leader.
      if (index < this.log.firstIndex) continue;
      if (index <= this.log.length && this.termAt(index) !== entry.term) this.truncateFrom(index);
      if (index > this.log.length) this.append(entry);
    }
  }

  append(entry: Entry): void {
    this.log.append(entry);
  }

  truncateFrom(index: number): void {
    this.mark('log-truncated');
    this.log.truncate(index - 1);
  }

  private replyToAppend(leader: NodeId, message: AppendEntries, success: boolean, index: number): void {
    this.send(leader, {
      type: 'AppendEntriesReply',
      term: this.currentTerm.value,
      prevLogIndex: message.prevLogIndex,
      success,
      index,
      round: this.confirmedRound(message),
    });
  }

  /**
   * A reply to a request from an earlier term must not confirm a heartbeat round. If the sender of the request has
   * since been re-elected, it would count the reply towards a round of its new term (thesis, section 6.4).
   */
  confirmedRound({ term, round }: AppendEntries | InstallSnapshot): number {
    return term < this.currentTerm.value ? NO_ROUND : round;
  }

  // === Leaders: replies and commitment (§5.3, §5.4) ==================================================================

  onAppendEntriesReply(from: NodeId, reply: AppendEntriesReply): void {
    const { term, success, index, round } = reply;
    this.adoptTerm(term);
    if (this.role !== 'leader' || term < this.currentTerm.value) return;
    this.heardFrom(from, round);
    // A duplicate reply must not trigger another request.
    const isNews = success ? this.advanceMatchIndex(from, index) : this.decrementNextIndex(from, reply);
    if (!isNews) return;
    const progress = this.progress[from]!;
    progress.unanswered = success ? Math.max(0, progress.unanswered - 1) : 0;
    this.sendNext(from);
  }

  /** Records a reply from the current term, which shows that the server still follows this leader. */
  heardFrom(server: NodeId, _round: number): void {
    this.progress[server]!.heardAt = this.now();
  }

  /** Sends further entries, unless the follower has already learned that it was removed from the cluster. */
  sendNext(follower: NodeId): void {
    if (this.recipients.includes(follower)) this.sendNewEntries(follower);
  }

  /** "If successful: update nextIndex and matchIndex for follower." Returns true if matchIndex advanced. */
  advanceMatchIndex(follower: NodeId, index: number): boolean {
    const progress = this.progress[follower]!;
    if (index <= progress.matchIndex) return false;
    progress.matchIndex = index;
    progress.nextIndex = Math.max(progress.nextIndex, index + 1);
    if (index > this.commitIndex) this.advanceCommitIndex();
    return this.role === 'leader';
  }

  /**
   * "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry." Returns true if a retry is
   * needed.
   */
  decrementNextIndex(follower: NodeId, { index, prevLogIndex }: AppendEntriesReply): boolean {
    const progress = this.progress[follower]!;
    // Figure 2 retries from the rejected index, so a second rejection of the same probe changes nothing.
    const retryFrom = this.options.textbook ? prevLogIndex : Math.min(index, progress.nextIndex - 1);
    const next = Math.max(progress.matchIndex + 1, retryFrom);
    if (next >= progress.nextIndex) return false;
    progress.nextIndex = next;
    return true;
  }

  /**
   * Once its writes are durable, a candidate can count its own vote, and a leader can count its own log towards a
   * majority (thesis, section 10.2.1).
   */
  override onDurable(): void {
    this.countOwnVote();
    if (this.role === 'leader') this.advanceCommitIndex();
  }

  /** "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm." */
  advanceCommitIndex(): void {
    const { progress } = this;
    progress[this.id]!.matchIndex = this.log.durableLength;
    const matchOf = (member: NodeId) => progress[member]!.matchIndex;
    const replicated = largestReachedAmong(this.members, this.quorum, matchOf, this.commitIndex);
    if (replicated > this.commitIndex && this.mayCommit(replicated)) this.commitUpTo(replicated);
  }

  /**
   * Entries from earlier terms are never committed by counting replicas. Such entries are committed indirectly, when a
   * later entry from the current term commits (§5.4.2).
   */
  mayCommit(index: number): boolean {
    return this.termAt(index) === this.currentTerm.value;
  }

  commitUpTo(index: number): void {
    if (index <= this.commitIndex) return;
    if (this.role === 'leader' && this.termAt(this.commitIndex + 1) < this.currentTerm.value) {
      this.mark('earlier-term-committed');
    }
    this.commitIndex = index;
    this.observe({ kind: 'commit', index, epoch: this.currentTerm.value });
    this.applyCommitted();
  }

  // === Messages and status ===========================================================================================

  override send(to: NodeId, message: RaftMessage | Reply): void {
    this.host.send(to, message);
  }

  /** Sends a message to all other members. */
  override broadcast(message: RaftMessage): void {
    for (const other of this.others) this.send(other, message);
  }

  override status(): Status {
    return {
      role: this.role,
      term: this.currentTerm.value,
      votedFor: this.votedFor.value,
      leader: this.leader,
      log: this.log.length,
      durable: this.log.durableLength,
      lastTerm: this.lastLogTerm,
      commitIndex: this.commitIndex,
      lastApplied: this.machine.applied,
    };
  }
}
