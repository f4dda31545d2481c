import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';

/** The first execution of a sequence number. */
interface First {
  readonly node: NodeId;
  readonly atUs: Microseconds;
  readonly session: number;
  readonly sequence: number;
}

class SameOrder implements Listener {
  private readonly context: PropertyContext;
  private readonly first = new Map<number, First>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onApply(node: NodeId, { index, session, sequence }: Observations['apply']): void {
    const { world } = this.context;
    const here = { node, atUs: world.now(), session, sequence };
    const first = this.first.get(index);
    if (first === undefined) this.first.set(index, here);
    else if (first.session !== session || first.sequence !== sequence) {
      this.context.violate(
        [first.node, node],
        `${world.nameOf(node)} executed ${nameOf(here)} at sequence number ${index}, but ${world.nameOf(first.node)} executed ${nameOf(first)}.`,
        here.atUs,
        () => [first, here],
        index,
      );
    }
  }
}

function nameOf({ session, sequence }: First): string {
  return session < 0 ? 'a no-op' : `request ${sequence} of session ${session}`;
}

export const sameOrder: PropertyDefinition = {
  name: 'same-order',
  about: 'No two honest replicas execute different requests at the same sequence number, even in different views.',
  source: 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, section 4.5.1',
  create: (context) => new SameOrder(context),
};
