import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Hears } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Learns } from '../observations.ts';
import { isSameValue, nameOfValue, type Value } from '../vote.ts';
import { VotesCast } from './votes-cast.ts';
import { momentOf } from './wording.ts';

class LearnOnlyChosen implements Hears<'paxos:learn', Learns> {
  private readonly context: PropertyContext;
  private readonly votes: VotesCast;

  constructor(context: PropertyContext) {
    this.context = context;
    this.votes = context.shared('votes cast', (world) => new VotesCast(world, context.options));
  }

  onPaxosLearn(node: NodeId, { slot, value }: Learns): void {
    if (this.isChosen(slot, value)) return;
    // Count the learner's own vote and check again, because that vote may have completed the quorum.
    this.votes.castInstantly(node);
    if (!this.isChosen(slot, value)) this.report(node, slot, value);
  }

  private report(node: NodeId, slot: number, value: Value): void {
    const { world } = this.context;
    const chosen = this.votes.chosenIn(slot);
    const most = this.votes.mostVotesFor(slot, value);
    const why =
      chosen === undefined
        ? `that value has at most ${most} of ${this.votes.acceptors} votes in any one ballot`
        : `the chosen value is ${nameOfValue(chosen.value)}`;
    reportViolation(
      this.context,
      [node],
      { text: `${world.nameOf(node)} learned ${nameOfValue(value)} in instance ${slot}, but ${why}.`, indexes: [slot] },
      world.now(),
      () => [...this.votes.votesFor(slot, value).map(momentOf), { node, atUs: world.now() }],
      slot,
    );
  }

  private isChosen(slot: number, value: Value): boolean {
    const chosen = this.votes.chosenIn(slot);
    if (chosen === undefined) return false;
    // If a quorum has chosen a second value, that violates agreement, but the learner is not at fault.
    return isSameValue(chosen.value, value) || this.votes.mostVotesFor(slot, value) >= this.votes.quorum;
  }
}

export const learnOnlyChosen: PropertyDefinition = {
  name: 'learn-only-chosen',
  about: 'A learner learns a value only after it has been chosen.',
  source:
    'Lamport, "Paxos Made Simple", 2001, section 2.1. A process "never learns that a value has been chosen unless it actually has been".',
  subject: { callback: 'onPaxosLearn', whyIdle: 'no node learned a value' },
  create: (context) => new LearnOnlyChosen(context),
};
