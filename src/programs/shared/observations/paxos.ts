// The invariants of Paxos take their facts from the built-in protocols' disks and messages. Here, programs supply them.

import type { PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Ballot, compareBallots } from '../../../protocols/consensus/shared/ballot.ts';
import { agreement } from '../../../protocols/consensus/shared/properties/agreement.ts';
import { learnOnlyChosen } from '../../../protocols/consensus/shared/properties/learn-only-chosen.ts';
import { oneValuePerBallot } from '../../../protocols/consensus/shared/properties/one-value-per-ballot.ts';
import { oneVote } from '../../../protocols/consensus/shared/properties/one-vote.ts';
import { PromiseKept, promiseKept } from '../../../protocols/consensus/shared/properties/promise-kept.ts';
import { ProposalIsSafe, proposalIsSafe } from '../../../protocols/consensus/shared/properties/proposal-is-safe.ts';
import { Validity, validity } from '../../../protocols/consensus/shared/properties/validity.ts';
import { type CastVote, VotesCast } from '../../../protocols/consensus/shared/properties/votes-cast.ts';
import type { Vote } from '../../../protocols/consensus/shared/vote.ts';
import type { Needs } from './kinds.ts';
import { whenReported } from './per-group.ts';

type ReportedPromise = { readonly ballot: Ballot; readonly slot?: number };
type ReportedVote = Vote & { readonly slot: number; readonly quorum?: number };

/** Values are canonical JSON. */
const NO_OP = 'null';

class ReportedVotes extends VotesCast {
  onPaxosVote(node: NodeId, { slot, ballot, value, quorum }: ReportedVote): void {
    const { world } = this;
    const peers = world.peersOf!(node);
    // If each acceptor has a command of its own, its role says nothing about the others.
    const servers = world.servers.filter((server) => server === node || !world.clients.includes(server));
    this.acceptors = (peers.length > 1 ? peers : servers).length;
    this.quorum = quorum ?? majorityOf(this.acceptors);
    this.cast(node, { slot, vote: { ballot, value }, atUs: world.now() });
  }
}

/** A program may run a separate Paxos in each slot, so a vote implies a promise only for its own slot. */
class ReportedPromises {
  private readonly context: PropertyContext;
  /** The key of the promises that cover all slots is undefined. */
  private readonly bySlot = new Map<number | undefined, PromiseKept>();

  constructor(context: PropertyContext) {
    this.context = context;
    votesIn(context).watchVotes(this);
  }

  onPaxosPromise(node: NodeId, { ballot, slot }: ReportedPromise): void {
    this.promisesFor(slot).promise(node, ballot);
  }

  voteCast(vote: CastVote): void {
    this.promisesFor(undefined).check(vote);
    this.promisesFor(vote.slot).voteCast(vote);
  }

  private promisesFor(slot: number | undefined): PromiseKept {
    return this.bySlot.getOrInsertComputed(slot, () => new PromiseKept(this.context, false));
  }
}

/**
 * A program may skip phase 1 in its first ballot, and may be killed between storing a vote and reporting it. So a
 * proposal is checked only if a lower ballot has chosen another value or still can, which no Paxos allows.
 */
class ReportedProposals extends ProposalIsSafe {
  /** Each acceptor's highest ballot, by slot. The key of the promises that cover all slots is undefined. */
  private readonly promised = new Map<number | undefined, Map<NodeId, Ballot>>();

  onPaxosPromise(node: NodeId, { ballot, slot }: ReportedPromise): void {
    const highest = this.promised.getOrInsertComputed(slot, () => new Map());
    if (compareBallots(ballot, highest.get(node) ?? ballot) >= 0) highest.set(node, ballot);
  }

  override voteCast(vote: CastVote, before: readonly CastVote[]): void {
    // A vote implies a promise.
    this.onPaxosPromise(vote.acceptor, vote);
    // The smallest set of acceptors that intersects every quorum of phase 2.
    this.quorum = this.votes.acceptors - this.votes.quorum + 1;
    const isRival = ({ ballot, value }: CastVote) => compareBallots(ballot, vote.ballot) < 0 && value !== vote.value;
    const rivals = this.votes.ballotsIn(vote.slot).filter((votes) => votes.some(isRival));
    if (rivals.some((votes) => this.canChoose(votes))) super.voteCast(vote, before);
  }

  protected override promisersOf({ slot, ballot }: CastVote): readonly NodeId[] {
    return this.promisersWith(slot, (highest) => compareBallots(highest, ballot) >= 0);
  }

  private canChoose(votes: readonly CastVote[]): boolean {
    const { slot, ballot } = votes[0]!;
    const movedOn = this.promisersWith(slot, (highest) => compareBallots(highest, ballot) > 0);
    const abstainers = movedOn.filter((node) => votes.every(({ acceptor }) => acceptor !== node));
    return abstainers.length < this.quorum;
  }

  private promisersWith(slot: number, matches: (highest: Ballot) => boolean): readonly NodeId[] {
    const promises = [undefined, slot].flatMap((each) => [...(this.promised.get(each) ?? [])]);
    return [...new Set(promises.flatMap(([node, highest]) => (matches(highest) ? node : [])))];
  }
}

function votesIn(context: PropertyContext): VotesCast {
  return context.shared('votes cast', (world) => new ReportedVotes(world, {}));
}

function ofVotes(property: PropertyDefinition, needs: Needs, create = property.create): PropertyDefinition {
  return whenReported(property, needs, { facts: votesIn, create });
}

export const paxosProperties: readonly PropertyDefinition[] = [
  ofVotes(agreement, [['paxos:learn', 'paxos:vote']]),
  ofVotes(validity, ['paxos:propose', 'paxos:vote'], (context) => new Validity(context, [NO_OP])),
  ofVotes(oneValuePerBallot, ['paxos:vote']),
  ofVotes(oneVote, ['paxos:vote']),
  ofVotes(
    promiseKept({ promisesOwn: false }),
    ['paxos:promise', 'paxos:vote'],
    (context) => new ReportedPromises(context),
  ),
  ofVotes(proposalIsSafe, ['paxos:promise', 'paxos:vote'], (context) => new ReportedProposals(context)),
  ofVotes(learnOnlyChosen, ['paxos:vote', 'paxos:learn']),
];
