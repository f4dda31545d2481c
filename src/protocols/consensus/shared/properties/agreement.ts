import {
  type Moment,
  type PropertyContext,
  type PropertyDefinition,
  reportViolation,
} from '../../../../core/checkers/property.ts';
import type { Hears } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { compareBallots, isSameBallot } from '../ballot.ts';
import type { Learns } from '../observations.ts';
import { isSameValue, nameOfValue, type Value } from '../vote.ts';
import { CHOSEN } from './subjects.ts';
import { type CastVote, type ChoiceWatcher, VotesCast } from './votes-cast.ts';
import { ballotName, momentOf } from './wording.ts';

class Agreement implements ChoiceWatcher, Hears<'paxos:learn', Learns> {
  private readonly context: PropertyContext;
  private readonly votes: VotesCast;
  /** The first value that was learned in each instance. */
  private readonly learned = new Map<number, Moment & { readonly value: Value }>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.votes = context.shared('votes cast', (world) => new VotesCast(world, context.options));
    this.votes.watchChoices(this);
  }

  valueChosen(vote: CastVote, first: CastVote): void {
    if (isSameValue(vote.value, first.value)) this.compareLearnedWithChosen(vote.slot);
    else this.reportTwoChosen(vote, first);
  }

  private reportTwoChosen(vote: CastVote, first: CastVote): void {
    const { world } = this.context;
    // The evidence includes the proposer of the later ballot, which should have learned of the other value in phase 1.
    const later = compareBallots(vote.ballot, first.ballot) > 0 ? vote.ballot : first.ballot;
    reportViolation(
      this.context,
      [first.acceptor, vote.acceptor],
      {
        text:
          `two values were chosen in instance ${vote.slot}: a quorum voted for ${nameOfValue(first.value)} in ` +
          `${ballotName(world, first.ballot)}, and another for ${nameOfValue(vote.value)} in ${ballotName(world, vote.ballot)}.`,
        indexes: [vote.slot],
        ballots: [first.ballot, vote.ballot],
      },
      world.now(),
      () => [...this.votes.proposerOf(later), ...[first, vote].flatMap((each) => this.quorumOf(each)).map(momentOf)],
      vote.slot,
    );
  }

  onPaxosLearn(node: NodeId, { slot, value }: Learns): void {
    const { world } = this.context;
    const first = this.learned.get(slot);
    if (first === undefined) {
      this.learned.set(slot, { node, value, atUs: world.now() });
      this.compareLearnedWithChosen(slot);
      return;
    }
    if (isSameValue(first.value, value)) return;
    reportViolation(
      this.context,
      [first.node, node],
      {
        text:
          `two values were learned in instance ${slot}: ${nameOfValue(first.value)} by ${world.nameOf(first.node)}, and ` +
          `${nameOfValue(value)} by ${world.nameOf(node)}.`,
        indexes: [slot],
      },
      world.now(),
      () => [first, { node, atUs: world.now() }],
      slot,
    );
  }

  /** Compares the first value that was learned with the first that was chosen. Either may come first. */
  private compareLearnedWithChosen(slot: number): void {
    const learned = this.learned.get(slot);
    const chosen = this.votes.chosenIn(slot);
    if (learned === undefined || chosen === undefined || isSameValue(learned.value, chosen.value)) return;
    const { world } = this.context;
    reportViolation(
      this.context,
      [learned.node, chosen.acceptor],
      {
        text:
          `${world.nameOf(learned.node)} learned ${nameOfValue(learned.value)} in instance ${slot}, but a quorum voted for ` +
          `${nameOfValue(chosen.value)} in ${ballotName(world, chosen.ballot)}.`,
        indexes: [slot],
        ballots: [chosen.ballot],
      },
      world.now(),
      () => [...this.quorumOf(chosen).map(momentOf), learned],
      slot,
    );
  }

  /** Returns all votes for the same value in the same ballot. */
  private quorumOf({ slot, value, ballot }: CastVote): readonly CastVote[] {
    return this.votes.votesFor(slot, value).filter((vote) => isSameBallot(vote.ballot, ballot));
  }
}

export const agreement: PropertyDefinition = {
  name: 'agreement',
  about:
    'At most one value is chosen or learned in each instance. A value is chosen when a quorum votes for it in the same ballot.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 2.1 ("only a single value is chosen") and P2',
  subject: CHOSEN,
  create: (context) => new Agreement(context),
};
