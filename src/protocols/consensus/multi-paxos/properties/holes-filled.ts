import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { type Ballot, isSameBallot } from '../../shared/ballot.ts';
import { VotesCast } from '../../shared/properties/votes-cast.ts';
import type { Accept } from '../messages.ts';

/** Tracks which slots a leader has proposed in its ballot. */
interface Asked {
  readonly ballot: Ballot;
  /** Every earlier slot is either chosen or has been proposed by this leader. */
  next: number;
}

class HolesFilled implements Listener {
  private readonly context: PropertyContext;
  private readonly votes: VotesCast;
  private readonly asked: Asked[] = [];
  /** The first undecided slot. */
  private open = 1;

  constructor(context: PropertyContext) {
    this.context = context;
    this.votes = context.shared('votes cast', (world) => new VotesCast(world, context.options));
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Accept') this.check(from, message as Accept);
  }

  private check(from: NodeId, { ballot, first, commands }: Accept): void {
    const known = this.asked[from];
    const asked = known !== undefined && isSameBallot(known.ballot, ballot) ? known : this.begin(from, ballot);
    while (asked.next < first && this.votes.chosenIn(asked.next) !== undefined) asked.next += 1;
    if (asked.next < first) {
      const name = this.context.world.nameOf(from);
      reportViolation(
        this.context,
        [from],
        {
          text: `${name} proposed slot ${first} but skipped undecided slot ${asked.next}, so later commands can never be executed.`,
          indexes: [first, asked.next],
        },
        this.context.world.now(),
        undefined,
        asked.next,
      );
    }
    asked.next = Math.max(asked.next, first + commands.length);
  }

  private begin(leader: NodeId, ballot: Ballot): Asked {
    while (this.votes.chosenIn(this.open) !== undefined) this.open += 1;
    const asked = { ballot, next: this.open };
    this.asked[leader] = asked;
    return asked;
  }
}

export const holesFilled: PropertyDefinition = {
  name: 'holes-filled',
  about:
    'A leader proposes a command for a slot only after it has proposed one for every earlier slot that is still undecided.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 3. A new leader fills gaps in the log by proposing no-ops.',
  create: (context) => new HolesFilled(context),
};
