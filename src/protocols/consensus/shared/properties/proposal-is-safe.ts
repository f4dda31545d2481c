import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { type Ballot, compareBallots, epochOf } from '../ballot.ts';
import type { Given } from '../observations.ts';
import { quorumOf } from '../quorums.ts';
import { isSameValue } from '../vote.ts';
import { VOTED } from './subjects.ts';
import { acceptorsOf, type CastVote, VotesCast, type VoteWatcher } from './votes-cast.ts';
import { describeVote, momentOf } from './wording.ts';

/**
 * Checks the first vote in each ballot against the earlier votes of the acceptors that promised the ballot. Those
 * acceptors can no longer vote in lower ballots, so their earlier votes cannot have changed since they made the
 * promise.
 *
 * @internal
 */
export class ProposalIsSafe implements Listener, VoteWatcher {
  private readonly context: PropertyContext;
  protected readonly votes: VotesCast;
  protected quorum: number;
  /** The acceptors whose promises have reached the proposer, keyed by encoded ballot. */
  private readonly promisers = new Map<number, NodeId[]>();
  /** The encoded ballots whose first phase preceded the run. */
  private readonly given: number[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.quorum = quorumOf(1, context.options, acceptorsOf(context.world).length);
    this.votes = context.shared('votes cast', (world) => new VotesCast(world, context.options));
    this.votes.watchVotes(this);
  }

  onDeliver(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Promise') this.notePromise(from, epochOf((message as Message & { readonly ballot: Ballot }).ballot));
  }

  /** A proposer that is also an acceptor promises its own ballot without sending a message. */
  onVote(node: NodeId, { epoch, candidate }: Observations['vote']): void {
    if (candidate === node) this.notePromise(node, epoch);
  }

  onPaxosGiven(_node: NodeId, { accepted }: Given): void {
    if (accepted !== null) this.given.push(epochOf(accepted.ballot));
  }

  private notePromise(acceptor: NodeId, epoch: number): void {
    const known = this.promisers.get(epoch);
    if (known === undefined) this.promisers.set(epoch, [acceptor]);
    else if (!known.includes(acceptor)) known.push(acceptor);
  }

  protected promisersOf({ ballot }: CastVote): readonly NodeId[] {
    return this.promisers.get(epochOf(ballot)) ?? [];
  }

  voteCast(vote: CastVote, before: readonly CastVote[]): void {
    if (before.length > 0 || this.given.includes(epochOf(vote.ballot))) return;
    const promisers = this.promisersOf(vote);
    if (promisers.length < this.quorum) this.violate(vote, promisers, null);
    else if (this.votes.hasOtherBallots(vote)) this.checkValue(vote, promisers);
  }

  /**
   * Checks that a quorum of acceptors promised the ballot, and that the highest-ballot vote reported by that
   * quorum, if any, is for this value.
   */
  private checkValue(vote: CastVote, promisers: readonly NodeId[]): void {
    const latest = promisers.map((acceptor) => this.votes.latestBefore(vote, acceptor));
    const noneAbove = (bound: CastVote | null) =>
      latest.filter((each) => each === null || (bound !== null && compareBallots(each.ballot, bound.ballot) <= 0));
    const isSafe = (bound: CastVote | null) => noneAbove(bound).length >= this.quorum;
    if (isSafe(null) || latest.some((each) => each !== null && isSameValue(each.value, vote.value) && isSafe(each)))
      return;
    const highest = latest.reduce((a, b) =>
      a === null || (b !== null && compareBallots(b.ballot, a.ballot) > 0) ? b : a,
    );
    this.violate(vote, promisers, highest);
  }

  private violate(vote: CastVote, promisers: readonly NodeId[], ignored: CastVote | null): void {
    const { world } = this.context;
    const why =
      ignored === null
        ? `only ${promisers.length} of ${this.votes.acceptors} acceptors had promised that ballot to its proposer`
        : `among the acceptors that promised that ballot, ${describeVote(world, ignored)}`;
    reportViolation(
      this.context,
      [vote.acceptor, ...(ignored === null ? [] : [ignored.acceptor])],
      {
        text: `${describeVote(world, vote)} of instance ${vote.slot}, but ${why}.`,
        indexes: [vote.slot],
        ballots: [vote.ballot, ...(ignored === null ? [] : [ignored.ballot])],
      },
      world.now(),
      () => [...(ignored === null ? [] : [momentOf(ignored)]), ...this.votes.proposerOf(vote.ballot), momentOf(vote)],
    );
  }
}

export const proposalIsSafe: PropertyDefinition = {
  name: 'proposal-is-safe',
  about:
    'A proposer starts phase 2 only after a quorum has promised its ballot. If any of those promises reports a vote, the proposer must propose the value of the vote with the highest ballot.',
  source: 'Lamport, "Paxos Made Simple", 2001, P2c and section 2.2, phase 2 (a)',
  subject: VOTED,
  create: (context) => new ProposalIsSafe(context),
};
