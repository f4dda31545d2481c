import type { Request } from '../../../core/models/client.ts';
import { eachOf } from '../../../core/sim/each-of.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import type { Status } from '../../../core/sim/world.ts';
import { type Ballot, ballotOrNone, compareBallots, epochOf, isSameBallot, NO_BALLOT } from '../shared/ballot.ts';
import { quorumOf } from '../shared/quorums.ts';
import { highestVote } from '../shared/vote.ts';
import { Acceptor } from './acceptor.ts';
import { GracefulStop } from './graceful-stop.ts';
import type {
  Accepted,
  Command,
  Decided,
  Heartbeat,
  HeartbeatReply,
  MultiPaxosMessage,
  Promised,
  Rejected,
  SlotVote,
  Snapshot,
} from './messages.ts';

export type Role = 'follower' | 'candidate' | 'leader';

/** Commands that the leader has proposed for consecutive slots. */
interface Proposal {
  readonly commands: readonly Command[];
  /** The replicas that have accepted the proposal. The leader counts itself once its own vote is durable. */
  readonly voters: Set<NodeId>;
  /** True once a heartbeat has been sent after the proposal, which makes the proposal eligible for retransmission. */
  isLate: boolean;
}

/** An undecided slot that a new leader must complete, with either the value reported in phase 1 or a no-op. */
interface OpenSlot {
  readonly slot: number;
  readonly command: Command;
}

/**
 * Multi-Paxos (Lamport, "Paxos Made Simple", 2001, section 3): a replicated state machine that runs one Paxos instance
 * per slot. A stable leader runs phase 1 once for all slots, and then phase 2 for each command. Every replica is an
 * acceptor and a learner; this class adds the proposer. Section numbers refer to the paper.
 */
export class MultiPaxos
  extends Acceptor
  implements Handlers<MultiPaxosMessage | Request>, Timeouts<'Leader' | 'Heartbeat'>
{
  protected role: Role = 'follower';

  // Candidate state
  /** "Each proposer remembers (in stable storage) the highest-numbered proposal it has tried to issue" (section 2.5). */
  protected readonly round = this.disk.cell('round', 0);
  /** The ballot that this replica uses as candidate or leader. */
  protected ballot: Ballot = NO_BALLOT;
  protected promises = new Map<NodeId, Promised>();
  /** The highest ballot reported in a rejection. */
  protected highestSeen: Ballot = NO_BALLOT;

  // Leader state
  /** Proposals that are waiting for a quorum, keyed by their first slot. */
  protected proposals = new Map<number, Proposal>();
  protected nextSlot = 1;
  /**
   * Undecided slots from earlier ballots that are waiting for room in the pipeline. They take priority over new
   * commands.
   */
  private open: OpenSlot[] = [];
  /** New commands that are waiting for room in the pipeline. */
  protected backlog: Command[] = [];
  /** The local time of each replica's last reply. The initial value is the time at which this replica became leader. */
  private answeredAt: Microseconds[] = [];
  /** Time of the last quorum check. */
  private checkedAt: Microseconds = 0;

  private readonly gracefulStop = new GracefulStop(this.host);

  protected quorum(phase: 1 | 2): number {
    return quorumOf(phase, this.options, this.nodes.length);
  }

  // === Phase 1: candidates =================================================================================================

  onLeaderTimeout(): void {
    if (this.leader !== null) this.observe({ kind: 'suspect', suspect: this.leader });
    this.leader = null;
    this.campaign();
  }

  /** Phase 1a. The candidate writes its own promise to disk before the Prepare messages are sent. */
  protected campaign(transfer = false): void {
    this.round.value = Math.max(this.round.value, this.promised.value.round, this.highestSeen.round) + 1;
    this.ballot = this.ballotOf(this.round.value);
    this.promised.value = this.ballot;
    this.observe({ kind: 'vote', epoch: epochOf(this.ballot), candidate: this.id });
    this.role = 'candidate';
    this.becomes('candidate', { epoch: epochOf(this.ballot) });
    this.promises = new Map();
    this.awaitLeader();
    const prepare = { type: 'Prepare', ballot: this.ballot, first: this.log.length + 1 } as const;
    this.broadcast(transfer ? { ...prepare, transfer } : prepare);
    this.countOwnPromise();
  }

  protected ballotOf(round: number): Ballot {
    return { round, node: this.id };
  }

  protected countOwnPromise(): void {
    if (this.role !== 'candidate' || this.promises.has(this.id)) return;
    if (!isSameBallot(this.promised.durable, this.ballot)) return;
    this.countPromise(this.id, this.promiseFor(this.ballot, this.log.length + 1));
  }

  onPromise(from: NodeId, message: Promised): void {
    if (this.role === 'candidate' && isSameBallot(message.ballot, this.ballot)) this.countPromise(from, message);
  }

  private countPromise(from: NodeId, message: Promised): void {
    this.promises.set(from, message);
    if (this.promises.size < this.quorum(1)) return;
    for (const { first, chosen } of this.promises.values()) this.learnAll(first, chosen);
    this.becomeLeader(this.reportedValues());
  }

  /** Returns the value that phase 2 must propose for each slot that has a reported vote. */
  private reportedValues(): ReadonlyMap<number, Command> {
    const bySlot = new Map<number, SlotVote[]>();
    for (const { votes } of this.promises.values()) {
      for (const vote of votes) bySlot.getOrInsert(vote.slot, []).push(vote);
    }
    return new Map([...bySlot].map(([slot, votes]) => [slot, this.valueToPropose(votes)]));
  }

  /** "The value of the highest-numbered proposal among the responses." */
  protected valueToPropose(votes: readonly SlotVote[]): Command {
    return highestVote(votes)!.value;
  }

  /**
   * If a leader receives a rejection but is still in contact with a quorum, it reruns phase 1 immediately. The
   * immediate retry limits the disruption caused by a replica that raised its ballot while partitioned.
   */
  onRejected(_from: NodeId, { ballot, promised }: Rejected): void {
    const isWanted = this.role === 'leader' && this.servesLeader();
    if (compareBallots(promised, this.highestSeen) > 0) this.highestSeen = promised;
    const isRefused = this.role !== 'follower' && isSameBallot(ballot, this.ballot);
    if (!isRefused) return;
    this.mark('preempted');
    this.follow(null);
    if (isWanted && this.role === 'follower') this.campaign();
  }

  protected override follow(leader: NodeId | null): void {
    if (this.role === 'leader') this.stepDown();
    if (this.role !== 'follower') {
      this.role = 'follower';
      this.becomes('follower', { epoch: this.epoch });
    }
    super.follow(leader);
  }

  // === Phase 2: proposing ============================================================================================

  /**
   * `reported` holds the values that may already be chosen. The leader must get a value chosen in every slot up to the
   * last reported one.
   */
  protected becomeLeader(reported: ReadonlyMap<number, Command>): void {
    this.checkedAt = this.now();
    this.answeredAt = eachOf(this.nodes, () => this.now());
    this.role = 'leader';
    this.leader = this.id;
    this.cancelTimer('Leader');
    this.becomes('leader', { epoch: epochOf(this.ballot) });
    this.giveUpProposals();
    this.nextSlot = Math.max(this.log.length, ...this.ahead.keys(), ...reported.keys()) + 1;
    this.broadcastHeartbeat();
    this.settleOpenSlots(reported);
  }

  /**
   * Proposes a value for every undecided slot below `nextSlot`: the reported value if there is one, otherwise a no-op.
   */
  protected settleOpenSlots(reported: ReadonlyMap<number, Command>): void {
    for (let slot = this.log.length + 1; slot < this.nextSlot; slot += 1) {
      if (this.chosenIn(slot) !== undefined) continue;
      const isHole = !reported.has(slot);
      if (isHole && !this.fillsHoles()) continue;
      this.mark(isHole ? 'hole-filled' : 'value-adopted');
      this.open.push({ slot, command: reported.get(slot) ?? null });
    }
    this.fillPipeline();
  }

  protected fillsHoles(): boolean {
    return true;
  }

  /** Drops pending commands, whose outcome is now unknown to this replica. Clients have to retry them. */
  protected stepDown(): void {
    this.mark('leader-stepped-down');
    this.cancelTimer('Heartbeat');
    this.giveUpProposals();
    this.waiting = new Map();
    this.gracefulStop.exit();
  }

  private giveUpProposals(): void {
    this.proposals = new Map();
    this.open = [];
    this.backlog = [];
  }

  /** Proposes a command as soon as the pipeline has room. */
  protected propose(command: Command): void {
    this.backlog.push(command);
    this.fillPipeline();
  }

  private fillPipeline(): void {
    while (this.proposals.size < this.options.pipeline) {
      if (!this.proposeOpenSlots() && !this.proposeBacklog()) return;
    }
  }

  /**
   * Proposes values for the next range of consecutive undecided slots, skipping any slots that have been learned in the
   * meantime.
   */
  private proposeOpenSlots(): boolean {
    if (this.open.length === 0) return false;
    this.open = this.open.filter(({ slot }) => slot > this.log.length && !this.ahead.has(slot));
    const first = this.open[0]?.slot;
    if (first === undefined) return false;
    const gap = this.open.findIndex(({ slot }, index) => slot !== first + index);
    const inRow = gap < 0 ? this.open.length : gap;
    const slots = this.open.splice(0, Math.min(inRow, this.options.batch));
    this.proposeAt(
      first,
      slots.map(({ command }) => command),
    );
    return true;
  }

  private proposeBacklog(): boolean {
    if (this.backlog.length === 0) return false;
    const commands = this.backlog.splice(0, this.options.batch);
    const first = this.nextSlot;
    this.nextSlot += commands.length;
    this.proposeAt(first, commands);
    return true;
  }

  /** Phase 2a. The leader votes locally, and its vote counts only once it is durable. */
  private proposeAt(first: number, commands: readonly Command[]): void {
    this.proposals.set(first, { commands, voters: new Set(), isLate: false });
    this.vote(this.ballot, first, commands);
    this.broadcast({ type: 'Accept', ballot: this.ballot, first, commands });
    this.countOwnVotes();
  }

  // === Phase 2: counting votes =======================================================================================

  override onDurable(): void {
    this.countOwnPromise();
    this.countOwnVotes();
  }

  private countOwnVotes(): void {
    if (this.role !== 'leader') return;
    for (const [first, { commands, voters }] of this.proposals) {
      if (voters.has(this.id)) continue;
      const last = this.accepted.durable(first + commands.length - 1);
      if (last !== undefined && isSameBallot(last.ballot, this.ballot)) this.countVotes(this.id, first);
    }
  }

  onAccepted(from: NodeId, { ballot, first }: Accepted): void {
    this.noteAnswer(from, ballot);
    if (this.role === 'leader' && isSameBallot(ballot, this.ballot)) this.countVotes(from, first);
  }

  private countVotes(from: NodeId, first: number): void {
    const proposal = this.proposals.get(first);
    if (proposal === undefined) return;
    proposal.voters.add(from);
    if (proposal.voters.size < this.quorum(2)) return;
    const { commands } = proposal;
    this.proposals.delete(first);
    this.broadcast({ type: 'Decided', first, commands });
    this.learnAll(first, commands);
    this.dropDecided();
  }

  /**
   * Drops proposals for slots that are already learned. Compaction may delete the leader's own votes in those slots
   * before the votes become durable.
   */
  private dropDecided(): void {
    for (const [first, { commands }] of this.proposals) {
      if (first + commands.length - 1 <= this.log.length) this.proposals.delete(first);
    }
    this.fillPipeline();
  }

  override onDecided(from: NodeId, message: Decided): void {
    super.onDecided(from, message);
    if (this.role === 'leader') this.dropDecided();
  }

  override onSnapshot(from: NodeId, message: Snapshot): void {
    super.onSnapshot(from, message);
    this.dropDecided();
  }

  // === Heartbeats and quorum checks ==================================================================================

  /**
   * Sends heartbeats and retransmits late proposals, since an Accept or its reply may have been lost. A leader that has
   * lost contact with a quorum steps down, because it cannot make progress and its heartbeats would prevent a new
   * election (etcd's CheckQuorum; Ongaro's thesis, section 6.2). The check runs on the heartbeat timer so that earlier
   * heartbeats have had time to be acknowledged.
   */
  onHeartbeatTimeout(): void {
    if (this.now() - this.checkedAt >= this.leaderTimeout.max) {
      if (!this.hasQuorum()) {
        this.resign();
        return;
      }
      this.checkedAt = this.now();
    }
    this.broadcastHeartbeat();
    this.forceLearned();
    for (const [first, proposal] of this.proposals) {
      if (proposal.isLate) this.retransmitProposal(first, proposal);
      proposal.isLate = true;
    }
  }

  private retransmitProposal(first: number, { commands, voters }: Proposal): void {
    for (const peer of this.peers) {
      if (!voters.has(peer)) this.send(peer, { type: 'Accept', ballot: this.ballot, first, commands });
    }
  }

  private broadcastHeartbeat(): void {
    const heartbeat = { type: 'Heartbeat', ballot: this.ballot, chosen: this.log.length } as const;
    const successor = this.gracefulStop.successor(this.peers, this.answeredAt);
    this.broadcast(successor === undefined ? heartbeat : { ...heartbeat, successor });
    this.setTimer('Heartbeat', this.options.heartbeat);
  }

  override onShutdownSignal(): void {
    this.gracefulStop.begin(this.leaderTimeout.max);
    if (this.role === 'leader') this.broadcastHeartbeat();
    else this.gracefulStop.exit();
  }

  override onHeartbeat(from: NodeId, message: Heartbeat): void {
    super.onHeartbeat(from, message);
    if (message.successor !== this.id || !isSameBallot(message.ballot, this.promised.value)) return;
    this.leader = null;
    this.campaign(true);
  }

  onHeartbeatReply(from: NodeId, { ballot }: HeartbeatReply): void {
    this.noteAnswer(from, ballot);
  }

  private noteAnswer(from: NodeId, ballot: Ballot): void {
    if (this.role === 'leader' && isSameBallot(ballot, this.ballot)) this.answeredAt[from] = this.now();
  }

  /** A leader that is in contact with a quorum also ignores candidates. */
  protected override servesLeader(): boolean {
    if (this.role === 'leader') return this.isAnsweredAfter(this.now() - this.leaderTimeout.min);
    return super.servesLeader();
  }

  private isAnsweredAfter(time: Microseconds): boolean {
    const there = this.nodes.filter((node) => node === this.id || this.answeredAt[node]! > time);
    return there.length >= this.quorum(2);
  }

  protected hasQuorum(): boolean {
    return this.isAnsweredAfter(this.checkedAt);
  }

  /** Steps down without having seen a higher ballot. */
  private resign(): void {
    this.mark('quorum-lost');
    this.follow(null);
  }

  // === Clients (section 3) =================================================================================================

  /** Reads go through the log like any other command, so they observe all commands chosen before them. */
  onRequest(from: NodeId, request: Request): void {
    if (this.role !== 'leader' || this.gracefulStop.isStopping) {
      this.machine.redirect(from, request, this.leader);
      return;
    }
    if (this.machine.answersAgain(from, request)) {
      this.mark('retry-answered');
      return;
    }
    if (this.answerWhenExecuted(from, request)) this.propose(request);
  }

  /** Returns the commands that a replica has learned beyond a hole, or has yet to propose in an open slot. */
  static plannedBy({ ahead, open }: MultiPaxos): readonly (readonly [slot: number, command: Command])[] {
    return [...open.map(({ slot, command }) => [slot, command] as const), ...ahead];
  }

  override status(): Status {
    return {
      ballot: ballotOrNone(this.promised.value),
      role: this.role,
      leader: this.leader,
      chosen: this.log.length,
      beyondHoles: [...this.ahead.keys()],
      executed: this.machine.applied,
    };
  }
}
