import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Hears } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { type Layout, NO_LAYOUT } from '../messages.ts';

/** The event that is emitted when rebalancing has finished and every range is on its target replicas. */
export interface Settled {
  readonly number: number;
  readonly present: readonly NodeId[];
}

class Monotone implements Hears<'ring:settled', Settled> {
  private readonly context: PropertyContext;
  private before: Layout | null = null;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onRingSettled(node: NodeId, { number }: Settled): void {
    const { world } = this.context;
    // Use the persisted layout, because a newer layout could still be lost in a crash.
    const layout = world.diskOf(node).cell('layout', NO_LAYOUT).durable;
    if (layout.number !== number) return;
    const { before } = this;
    this.before = layout;
    before?.ranges.forEach((range, index) => {
      const [from, to] = [range.holders[0]!, layout.ranges[index]!.holders[0]!];
      if (from === to || !layout.present.includes(from) || !before.present.includes(to)) return;
      const names = `${world.nameOf(from)} to ${world.nameOf(to)}`;
      this.context.violate([from, to], `range ${index} moved from ${names}, although neither node joined or left.`);
    });
  }
}

export const monotone: PropertyDefinition = {
  name: 'monotone',
  about: 'When a node joins, keys move only to that node. When a node leaves, only its keys move.',
  source: 'Karger et al., "Consistent Hashing and Random Trees", 1997: monotone hash functions',
  create: (context) => new Monotone(context),
};
