import type { Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../sim/message.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from './property.ts';

class OneVotePerTerm implements Listener {
  private readonly context: PropertyContext;
  /** The first vote of each server in each term, keyed by `term/voter`. */
  private readonly votes = new Map<string, { readonly candidate: NodeId; readonly atUs: Microseconds }>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onVote(node: NodeId, { epoch, candidate }: Observations['vote']): void {
    const { world } = this.context;
    const key = `${epoch}/${node}`;
    const nowUs = world.now();
    const first = this.votes.getOrInsertComputed(key, () => ({ candidate, atUs: nowUs }));
    if (first.candidate === candidate) return;
    // A program may name a candidate by an ID of its own.
    const [one, other] = [first.candidate, candidate].map((id) => (typeof id === 'number' ? world.nameOf(id) : id));
    const message = `${world.nameOf(node)} voted for both ${one} and ${other} in term ${epoch}.`;
    reportViolation(this.context, [node], { text: message, epochs: [epoch] }, nowUs, () =>
      [first.atUs, nowUs].map((atUs) => ({ node, atUs })),
    );
  }
}

export const oneVotePerTerm: PropertyDefinition = {
  name: 'one-vote-per-term',
  about: 'A server votes for at most one candidate in a term, even across restarts.',
  source: 'Ongaro & Ousterhout 2014, section 5.2',
  create: (context) => new OneVotePerTerm(context),
};
