import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { type Layout, NO_LAYOUT, replacedRanges } from '../messages.ts';

class DistinctReplicas implements Listener {
  private readonly context: PropertyContext;
  private before: Layout = NO_LAYOUT;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  /** A crash may have undone the latest layouts. */
  onRestart(node: NodeId): void {
    const { world } = this.context;
    if (world.plays(node, 'coordinator')) this.before = world.diskOf(node).cell('layout', NO_LAYOUT).value;
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    const { world, options } = this.context;
    if (name !== 'layout' || !world.plays(node, 'coordinator')) return;
    const layout = value as Layout;
    const { members, leaving, ranges } = layout;
    const needed = Math.min(options!['replicas'] as number, members.length - leaving.length);
    const gone = this.before.members.find((member) => !members.includes(member));
    for (const index of gone === undefined ? replacedRanges(this.before.ranges, ranges) : ranges.keys()) {
      const range = ranges[index]!;
      if (gone !== undefined && [...range.holders, ...(range.from ?? [])].includes(gone)) {
        this.context.violate([gone], `${world.nameOf(gone)} was removed while range ${index} still depended on it.`);
      }
      // Unchanged assignments are not checked again, because a handover in progress is allowed to finish even if more
      // nodes have joined in the meantime.
      if (range.holders === this.before.ranges[index]?.holders) continue;
      const holders = new Set(range.holders);
      if (holders.size === range.holders.length && holders.size >= needed) continue;
      const names = range.holders.map((holder) => world.nameOf(holder)).join(' ');
      this.context.violate(
        range.holders,
        `range ${index} needs ${needed} distinct replicas, but is assigned to ${names}.`,
      );
    }
    this.before = layout;
  }
}

export const distinctReplicas: PropertyDefinition = {
  name: 'distinct-replicas',
  about: 'Each key has the required number of replicas, all on distinct members of the cluster.',
  source: 'DeCandia et al. 2007, section 4.3',
  create: (context) => new DistinctReplicas(context),
};
