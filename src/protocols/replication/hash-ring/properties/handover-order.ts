import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedWrites, layoutOf, type Write } from '../acknowledged-writes.ts';
import { type Layout, NO_LAYOUT, type Range, replacedRanges } from '../messages.ts';

/** The ranges that a node starts or stops serving. */
export interface Ranges {
  readonly ranges: readonly number[];
}

class HandoverOrder implements Listener, Hears<'ring:serves', Ranges> {
  private readonly context: PropertyContext;
  private readonly writes: AcknowledgedWrites;
  private before: Layout = NO_LAYOUT;
  /**
   * For each range that a new owner has started to serve, the writes from earlier epochs that some replica may still
   * lack.
   */
  private readonly open = new Map<number, readonly Write[]>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.writes = AcknowledgedWrites.sharedBy(context);
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name !== 'layout' || !this.context.world.plays(node, 'coordinator')) return;
    const { ranges } = value as Layout;
    for (const index of replacedRanges(this.before.ranges, ranges)) {
      const before = this.before.ranges[index];
      if (before !== undefined) this.checkStep(index, before, ranges[index]!);
    }
    this.before = value as Layout;
  }

  /**
   * A crash discards layout changes that the coordinator had not persisted, so later changes are compared with the
   * layout on disk.
   */
  onCrash(node: NodeId): void {
    const { world } = this.context;
    if (world.plays(node, 'coordinator')) this.before = layoutOf(world, node);
  }

  private checkStep(index: number, before: Range, { holders, from, isWhole }: Range): void {
    if (before.from !== null && from === null) {
      this.open.set(index, [...this.writes.latestIn([index])]);
      this.expect(index, holders, majorityOf(holders.length));
    }
    if (!before.isWhole && isWhole) this.expect(index, holders, holders.length);
    if (isWhole || from !== null) this.open.delete(index);
  }

  private expect(index: number, holders: readonly NodeId[], needed: number): void {
    const { world } = this.context;
    for (const [key, command] of this.open.get(index) ?? []) {
      const holding = holders.filter((holder) => this.writes.isHeldBy(holder, key, command));
      if (holding.length >= needed && holding[0] === holders[0]) continue;
      const lacking = holders.filter((holder) => !holding.includes(holder));
      const names = lacking.map((holder) => world.nameOf(holder)).join(' ');
      const what = `the write to ${key} by operation ${command.sequence} of session ${command.session}`;
      this.context.violate(lacking, `the handover of range ${index} was recorded, but ${what} is missing on ${names}.`);
      return;
    }
  }

  onRingServes(node: NodeId, { ranges }: Ranges): void {
    const { world } = this.context;
    const coordinator = world.servers.find((server) => world.plays(server, 'coordinator'))!;
    const noted = world.diskOf(coordinator).cell('layout', NO_LAYOUT).durable;
    for (const index of ranges) {
      const range = noted.ranges[index];
      if (range?.from == null || range.epoch !== layoutOf(world, node).ranges[index]!.epoch) continue;
      const name = world.nameOf(node);
      this.context.violate(
        [node, coordinator],
        `${name} started serving range ${index} before the coordinator recorded the handover.`,
      );
    }
  }
}

export const handoverOrder: PropertyDefinition = {
  name: 'handover-order',
  about:
    'A new owner serves a range only after the coordinator has recorded that the owner and a majority of the replicas have the data. Former replicas delete the range only after all new replicas have it.',
  source: 'Lamport, Malkhi & Zhou, "Vertical Paxos and Primary-Backup Replication", 2009: activation',
  create: (context) => new HandoverOrder(context),
};
