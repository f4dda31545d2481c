import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { type Layout, type Range, replacedRanges } from '../messages.ts';

/** Checks the layouts that replicas receive. The coordinator may safely lose a layout that it never announced. */
class OneOwner implements Listener {
  private readonly context: PropertyContext;
  /** The owner of each range in each epoch. */
  private readonly owners = new Map<number, NodeId>();
  /**
   * The ranges of the most recently checked layout. Consecutive layouts share most ranges, so unchanged ranges can be
   * skipped.
   */
  private known: readonly Range[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    const { world } = this.context;
    if (name !== 'layout' || world.plays(node, 'coordinator')) return;
    const { ranges } = value as Layout;
    for (const index of replacedRanges(this.known, ranges)) {
      const range = ranges[index]!;
      const key = range.epoch * ranges.length + index;
      const owner = range.holders[0]!;
      const other = this.owners.get(key) ?? owner;
      this.owners.set(key, owner);
      if (other === owner) continue;
      const names = `${world.nameOf(other)} and ${world.nameOf(owner)}`;
      reportViolation(this.context, [other, owner], {
        text: `range ${index} has two owners in epoch ${range.epoch}: ${names}.`,
        epochs: [range.epoch],
      });
    }
    this.known = ranges;
  }
}

export const oneOwner: PropertyDefinition = {
  name: 'one-owner',
  about: 'Each key range has one owner per epoch.',
  source: 'Lamport, Malkhi & Zhou, "Vertical Paxos and Primary-Backup Replication", 2009',
  create: (context) => new OneOwner(context),
};
