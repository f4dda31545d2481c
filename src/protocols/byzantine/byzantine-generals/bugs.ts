import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import { General } from './general.ts';
import type { Plan } from './messages.ts';

class OneRoundTooFew extends General {
  protected override get depth(): number {
    return this.options.traitors - 1;
  }
}

/** Defaults to attack when the commander's order is missing, while the other lieutenants assume retreat. */
class DefaultsToAttack extends General {
  protected override instead(by: readonly NodeId[]): Plan {
    return by.length === 1 ? 'attack' : super.instead(by);
  }
}

class SkipsSignatureCheck extends General {
  protected override signedBy({ by }: Signed<unknown>): NodeId {
    return by;
  }
}

const paper = 'Lamport, Shostak & Pease, "The Byzantine Generals Problem", 1982';

export const generalsBugs: readonly BugDefinition[] = [
  {
    name: 'one-round-too-few',
    about: 'Messages are relayed for m - 1 rounds instead of m.',
    source: `${paper}, section 3`,
    caughtBy: 'ic1-same-plan',
    shownBy: 'traitorous-commander',
    node: OneRoundTooFew,
  },
  {
    name: 'silence-is-consent',
    about: 'A lieutenant that receives no order from the commander defaults to attack instead of retreat.',
    source: `${paper}, section 3, A3`,
    caughtBy: 'ic1-same-plan',
    shownBy: 'random-traitors',
    node: DefaultsToAttack,
  },
  {
    name: 'handwriting-unknown',
    about: 'Signatures are not verified, so a traitor can forge an order.',
    source: `${paper}, section 4`,
    caughtBy: 'ic2-commander-obeyed',
    shownBy: 'forged-orders',
    node: SkipsSignatureCheck,
  },
];
