import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { isSameValue } from '../vote.ts';
import { VOTED } from './subjects.ts';
import { type CastVote, VotesCast, type VoteWatcher } from './votes-cast.ts';
import { describeVote, momentOf } from './wording.ts';

class OneValuePerBallot implements VoteWatcher {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
    context.shared('votes cast', (world) => new VotesCast(world, context.options)).watchVotes(this);
  }

  voteCast(vote: CastVote, before: readonly CastVote[]): void {
    if (before.length > 0 && !isSameValue(before[0]!.value, vote.value)) this.report(before[0]!, vote);
  }

  private report(first: CastVote, vote: CastVote): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [first.acceptor, vote.acceptor],
      {
        text: `two values received votes in the same ballot of instance ${vote.slot}: ${describeVote(world, first)}, and ${describeVote(world, vote)}.`,
        indexes: [vote.slot],
        ballots: [first.ballot, vote.ballot],
      },
      world.now(),
      () => [first, vote].map(momentOf),
    );
  }
}

export const oneValuePerBallot: PropertyDefinition = {
  name: 'one-value-per-ballot',
  about: 'All votes in the same ballot of an instance are for the same value.',
  source:
    'Lamport, "Paxos Made Simple", 2001, section 2.2. A proposal consists of a proposal number and a single value.',
  subject: VOTED,
  create: (context) => new OneValuePerBallot(context),
};
