import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import type { Status } from '../../../core/sim/world.ts';
import { type Ballot, ballotOrNone, compareBallots, epochOf, isSameBallot, NO_BALLOT } from '../shared/ballot.ts';
import { highestVote, type Vote } from '../shared/vote.ts';
import { Acceptor } from './acceptor.ts';
import type { Accepted, PaxosMessage, Promised, Rejected } from './messages.ts';
import { proposalOf } from './options.ts';

type Phase = 'idle' | 'preparing' | 'accepting';

/**
 * Single-decree Paxos (Lamport, "Paxos Made Simple", 2001). Every node is a learner. If `nodes` is a single number,
 * every node is also an acceptor, and the first few nodes are proposers. If `nodes` gives a count per role, the roles
 * run on separate nodes. Each proposer is the distinguished learner for its own ballots.
 */
export class Paxos extends Acceptor implements Handlers<PaxosMessage>, Timeouts<'Learn' | 'Propose'> {
  /** "Each proposer remembers (in stable storage) the highest-numbered proposal it has tried to issue" (section 2.5). */
  protected readonly round = this.disk.cell('round', 0);

  protected phase: Phase = 'idle';
  protected ballot: Ballot = NO_BALLOT;
  /**
   * The vote reported by each acceptor that promised this ballot. The map is keyed by node because replies can be
   * duplicated.
   */
  protected promises = new Map<NodeId, Vote<string> | null>();
  /** The acceptors that voted in this ballot. */
  protected voters = new Set<NodeId>();
  protected value: string | null = null;
  /** The highest ballot reported in a rejection. */
  protected highestSeen: Ballot = NO_BALLOT;
  /** The multiplier to apply to the next backoff. */
  private backoffFactor = 1;

  override onStart(): void {
    super.onStart();
    if (!this.nodesOf('proposer').includes(this.id)) return;
    this.observe({ kind: 'paxos:propose', value: this.ownValue });
    this.setTimer('Propose', this.draw(this.options.start));
  }

  /** The value that this proposer prefers, which stays the same across restarts. */
  protected get ownValue(): string {
    return proposalOf(this.options, this.id);
  }

  onProposeTimeout(): void {
    if (this.learned === null) this.propose();
  }

  /** Phase 1a: "a proposer selects a proposal number n and sends a prepare request with number n to a majority". */
  protected propose(): void {
    this.round.value = Math.max(this.round.value, this.promised.value.round, this.highestSeen.round) + 1;
    this.ballot = this.ballotOf(this.round.value);
    this.phase = 'preparing';
    this.promises = new Map();
    this.startTally();
    this.becomes('proposer', { epoch: epochOf(this.ballot) });
    for (const acceptor of this.acceptors) this.send(acceptor, { type: 'Prepare', ballot: this.ballot });
    this.setTimer('Propose', this.options.timeout);
  }

  protected ballotOf(round: number): Ballot {
    return { round, node: this.id };
  }

  /** Resets the vote count, because votes from different ballots must not be combined. */
  protected startTally(): void {
    this.voters = new Set();
  }

  onPromise(from: NodeId, { ballot, accepted }: Promised): void {
    if (this.phase !== 'preparing' || !isSameBallot(ballot, this.ballot)) return;
    this.promises.set(from, accepted);
    if (this.promises.size >= this.quorum(1)) this.askForVotes();
  }

  /**
   * Phase 2a. Proposes "the value of the highest-numbered proposal among the responses", or this node's own value if no
   * votes were reported.
   */
  protected askForVotes(): void {
    this.phase = 'accepting';
    const reported = this.reportedValue();
    if (reported !== null) this.mark('value-adopted');
    this.value = reported ?? this.ownValue;
    for (const acceptor of this.acceptors)
      this.send(acceptor, { type: 'Accept', ballot: this.ballot, value: this.value });
    this.setTimer('Propose', this.options.timeout);
  }

  protected reportedValue(): string | null {
    return highestVote(this.promises.values())?.value ?? null;
  }

  onAccepted(from: NodeId, { ballot }: Accepted): void {
    if (this.phase !== 'accepting' || !isSameBallot(ballot, this.ballot)) return;
    this.voters.add(from);
    if (this.voters.size >= this.quorum(2)) this.decide();
  }

  /** The distinguished learner "informs the other learners when a value has been chosen". */
  protected decide(): void {
    this.phase = 'idle';
    this.learn(this.value!);
    this.broadcast({ type: 'Decided', value: this.value! });
  }

  /**
   * A preempted proposer backs off to let its rival finish (section 2.4). The number of rivals is unknown, so the
   * backoff grows exponentially up to a limit, as in Ethernet (Metcalfe & Boggs 1976).
   */
  onRejected(_from: NodeId, { ballot, promised }: Rejected): void {
    if (compareBallots(promised, this.highestSeen) > 0) this.highestSeen = promised;
    if (this.phase === 'idle' || !isSameBallot(ballot, this.ballot)) return;
    this.mark('preempted');
    this.phase = 'idle';
    this.setTimer('Propose', this.draw(this.options.backoff) * this.backoffFactor);
    this.backoffFactor = Math.min(2 * this.backoffFactor, this.options.backoffGrowth);
  }

  /** Stops proposing once the chosen value is known. */
  protected override learn(value: string): void {
    super.learn(value);
    this.phase = 'idle';
    this.cancelTimer('Propose');
  }

  override status(): Status {
    return {
      phase: this.phase,
      ballot: ballotOrNone(this.ballot),
      promised: ballotOrNone(this.promised.value),
      accepted: this.accepted.value,
      learned: this.learned,
    };
  }
}
