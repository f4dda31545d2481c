import type { PropertyContext, PropertyDefinition } from '../../../checkers/property.js';
import { isSameValue } from '../vote.js';
import { type CastVote, VotesCast, type VoteWatcher } from './votes-cast.js';
import { momentOf, voteInWords } from './wording.js';

class OneValuePerBallot implements VoteWatcher {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
    context.shared('votes cast', (world) => new VotesCast(world)).watchVotes(this);
  }

  voteCast(vote: CastVote, before: readonly CastVote[]): void {
    if (before.length > 0 && !isSameValue(before[0]!.value, vote.value)) this.report(before[0]!, vote);
  }

  private report(first: CastVote, vote: CastVote): void {
    const { world } = this.context;
    this.context.violate(
      [first.acceptor, vote.acceptor],
      `two values were voted for in one ballot of instance ${vote.slot}: ${voteInWords(world, first)}, and ${voteInWords(world, vote)}.`,
      world.now(),
      () => [first, vote].map(momentOf),
    );
  }
}

export const oneValuePerBallot: PropertyDefinition = {
  name: 'one-value-per-ballot',
  about: 'At most one value is voted for in a ballot of an instance, by all acceptors together.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 2.2: a proposal is a number and one value',
  create: (context) => new OneValuePerBallot(context),
};
