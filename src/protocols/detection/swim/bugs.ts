import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Update } from './messages.ts';
import { Swim } from './swim.ts';

/** Refutes a suspicion without incrementing its incarnation number. */
class RefutationNotRaised extends Swim {
  protected override raised(incarnation: number): number {
    return incarnation;
  }
}

/** Increments the incarnation number of the member that it suspects. */
class AccuserRaisesIncarnation extends Swim {
  protected override unanswered(target: NodeId): void {
    const { state, incarnation } = this.knownOf(target);
    if (state === 'alive') this.learn({ member: target, state: this.accusation, incarnation: incarnation + 1 });
  }
}

/** Accepts the most recently received update unless its incarnation number is lower. */
class LastWordWins extends Swim {
  protected override overrides(update: Update, known: Update): boolean {
    return update.incarnation >= known.incarnation && update.state !== known.state;
  }
}

export const swimBugs: readonly BugDefinition[] = [
  {
    name: 'refutation-not-raised',
    about:
      'A member refutes a suspicion without incrementing its incarnation number, so the refutation is ignored and the member is declared dead.',
    source:
      'Das, Gupta & Motivala 2002, section 4.2. To refute a suspicion at incarnation i, a member must announce that it is alive at incarnation i+1.',
    caughtBy: 'eventual-strong-accuracy',
    node: RefutationNotRaised,
  },
  {
    name: 'accuser-raises-incarnation',
    about:
      "A member increments the incarnation number of a peer that it suspects, so the suspicion always overrides the peer's own updates.",
    source: 'Das, Gupta & Motivala 2002, section 4.2. Only the member itself may increment its incarnation number.',
    caughtBy: 'incarnation-order',
    node: AccuserRaisesIncarnation,
  },
  {
    name: 'last-word-wins',
    about:
      'Updates with the same incarnation number are applied in arrival order, so a delayed "alive" update clears a suspicion.',
    source:
      'Das, Gupta & Motivala 2002, section 4.2. At the same incarnation number, a `suspect` update overrides an `alive` update, but not the reverse.',
    caughtBy: 'incarnation-order',
    node: LastWordWins,
  },
];
