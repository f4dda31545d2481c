import type { Meter, MetricsContext, MetricsDefinition } from '../../../core/metrics/metric.ts';
import type { Hears } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import { layoutOf } from './acknowledged-writes.ts';
import type { Layout, Range } from './messages.ts';
import type { Ranges } from './properties/handover-order.ts';
import type { Settled } from './properties/monotone.ts';

/** Measures the cost of membership changes, and how evenly keys are distributed after each change. */
class Moves implements Meter, Hears<'ring:settled', Settled>, Hears<'ring:serves' | 'ring:rests', Ranges> {
  readonly handOverTimes: (Microseconds | null)[] = [];
  readonly unservedTimes: (Microseconds | null)[] = [];
  readonly moved: number[] = [];
  readonly deviations: number[] = [];
  readonly busiest: number[] = [];
  readonly copysets: number[] = [];
  private readonly world: World;
  private settled: Layout | null = null;
  /** The time at which ranges started moving, or null if no range is moving. */
  private movingSinceUs: Microseconds | null = null;
  /** For each range, its current owner, or the time since which it has had no owner. */
  private readonly owners = new Map<number, NodeId>();
  private readonly unservedSinceUs = new Map<number, Microseconds>();

  constructor({ world }: MetricsContext) {
    this.world = world;
  }

  onCell(node: NodeId, name: string): void {
    if (name !== 'layout' || this.settled === null || !this.world.plays(node, 'coordinator')) return;
    this.movingSinceUs ??= this.world.now();
  }

  onRingSettled(node: NodeId): void {
    const { settled: before } = this;
    const layout = layoutOf(this.world, node);
    this.settled = layout;
    if (this.movingSinceUs !== null) this.handOverTimes.push(this.world.now() - this.movingSinceUs);
    this.movingSinceUs = null;
    const loads = loadsOf(layout);
    this.deviations.push(Math.sqrt(loads.reduce((sum, load) => sum + (load - 1) * (load - 1), 0) / loads.length));
    this.busiest.push(Math.max(...loads));
    this.copysets.push(copysetShareOf(layout));
    if (before === null) return;
    const isMoved = ({ holders }: Range, range: number) => holders[0] !== before.ranges[range]!.holders[0];
    this.moved.push(layout.ranges.filter(isMoved).length / layout.ranges.length);
  }

  onRingRests(_node: NodeId, { ranges }: Ranges): void {
    for (const range of ranges) this.lose(range);
  }

  onCrash(node: NodeId): void {
    for (const [range, owner] of this.owners) if (owner === node) this.lose(range);
  }

  private lose(range: number): void {
    if (!this.unservedSinceUs.has(range)) this.unservedSinceUs.set(range, this.world.now());
  }

  onRingServes(node: NodeId, { ranges }: Ranges): void {
    for (const range of ranges) {
      const since = this.unservedSinceUs.get(range);
      if (since !== undefined) this.unservedTimes.push(this.world.now() - since);
      this.unservedSinceUs.delete(range);
      this.owners.set(range, node);
    }
  }

  samples() {
    return {
      'hand-over-time': this.movingSinceUs === null ? this.handOverTimes : [...this.handOverTimes, null],
      'unserved-time': [...this.unservedTimes, ...[...this.unservedSinceUs].map(() => null)],
      'keys-moved': this.moved,
      'load-deviation': this.deviations,
      'busiest-load': this.busiest,
      'copyset-share': this.copysets,
    };
  }
}

/** Returns the fraction of keys on each node, divided by the mean over all nodes. */
function loadsOf({ present, ranges }: Layout): readonly number[] {
  const mean = ranges.length / present.length;
  return present.map((node) => ranges.filter(({ holders }) => holders[0] === node).length / mean);
}

/** The fraction of possible replica sets that contain all replicas of at least one key (Cidon et al. 2013). */
function copysetShareOf({ present, ranges }: Layout): number {
  const { length: size } = ranges[0]!.holders;
  const sets = new Set(ranges.map(({ holders }) => [...holders].sort((a, b) => a - b).join()));
  let all = 1;
  for (let chosen = 0; chosen < size; chosen += 1) all = (all * (present.length - chosen)) / (chosen + 1);
  return Math.min(1, sets.size / Math.max(1, all));
}

export const moves: MetricsDefinition = {
  metrics: {
    'hand-over-time': {
      unit: 'ms',
      about: 'The time from when the coordinator learns of a membership change until all replicas are in place.',
      words: ['rebalance', 'rebalancing', 'migration', 'handover'],
    },
    'unserved-time': {
      unit: 'ms',
      about: 'The time for which a range is unavailable while it moves to a new owner.',
    },
    'keys-moved': {
      unit: 'share',
      about: 'The fraction of keys that move to a different owner in a membership change.',
      words: ['moved', 'remapped'],
    },
    'load-deviation': {
      unit: 'share',
      about: 'The standard deviation of the number of keys per node, divided by the mean.',
      words: ['imbalance', 'balance', 'skew'],
    },
    'busiest-load': {
      unit: 'share',
      about: 'The number of keys on the most heavily loaded node, divided by the mean.',
      words: ['hot-spot', 'hottest-node'],
    },
    'copyset-share': {
      unit: 'share',
      about: 'The fraction of possible replica sets whose simultaneous failure would lose at least one key.',
      words: ['copysets'],
    },
  },
  create: (context) => new Moves(context),
};
