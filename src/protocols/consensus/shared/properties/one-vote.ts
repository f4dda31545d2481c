import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { isSameValue, nameOfValue } from '../vote.ts';
import { VOTED } from './subjects.ts';
import { type CastVote, VotesCast, type VoteWatcher } from './votes-cast.ts';
import { ballotName, momentOf } from './wording.ts';

class OneVote implements VoteWatcher {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
    context.shared('votes cast', (world) => new VotesCast(world, context.options)).watchVotes(this);
  }

  voteCast(vote: CastVote, before: readonly CastVote[]): void {
    const earlier = before.find(({ acceptor }) => acceptor === vote.acceptor);
    if (earlier !== undefined && !isSameValue(earlier.value, vote.value)) this.report(earlier, vote);
  }

  private report(earlier: CastVote, vote: CastVote): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [vote.acceptor],
      {
        text:
          `${world.nameOf(vote.acceptor)} voted twice in ${ballotName(world, vote.ballot)} of instance ${vote.slot}: ` +
          `for ${nameOfValue(earlier.value)} and for ${nameOfValue(vote.value)}.`,
        indexes: [vote.slot],
        ballots: [vote.ballot],
      },
      world.now(),
      () => [earlier, vote].map(momentOf),
    );
  }
}

export const oneVote: PropertyDefinition = {
  name: 'one-vote',
  about: 'An acceptor votes for at most one value in each ballot of an instance, although it may repeat that vote.',
  source: 'Lamport, "The Part-Time Parliament", 1998, section 2.1; "Paxos Made Simple", 2001, section 2.2',
  subject: VOTED,
  create: (context) => new OneVote(context),
};
