import type { MeasuredRun, MetricsContext, MetricsDefinition } from '../../../core/metrics/metric.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import type { Held } from './objects/object-type.ts';
import { UpdateLog } from './update-log.ts';
import type { Vector } from './vectors.ts';

/** Measures how long updates take to reach every node, and how often concurrent updates conflict. */
class Spread implements Listener {
  private readonly world: World;
  private readonly log: UpdateLog;
  /** The last version vector that each node wrote. */
  private readonly vectors = new Map<NodeId, Vector>();
  /** For each node, the number of its updates that have reached all nodes. */
  private readonly spread = new Map<NodeId, number>();
  private readonly times: Microseconds[] = [];
  private readonly conflicts = new Set<string>();
  /** The time at which the replicas diverged, or null if they all have the same updates. */
  private apartUs: Microseconds | null = null;
  private apart = 0;

  constructor({ world, shared }: MetricsContext) {
    this.world = world;
    this.log = UpdateLog.sharedBy({ shared });
  }

  /**
   * Several nodes may detect the same conflict, so each conflict is identified by the version that results from the
   * merge.
   */
  onMergesVersions(_node: NodeId, { key, merged }: { readonly key: string; readonly merged: Held }): void {
    this.conflicts.add(`${key} ${merged.vector.join()}`);
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name !== 'vector') return;
    this.vectors.set(node, value as Vector);
    const now = this.world.now();
    const { servers } = this.world;
    let areApart = false;
    for (const maker of servers) {
      const counts = servers.map((each) => this.vectors.get(each)?.[maker] ?? 0);
      const [least, most] = [Math.min(...counts), Math.max(...counts)];
      const known = this.spread.get(maker) ?? 0;
      for (const { atUs } of this.log.updates[maker]!.slice(known, least)) this.times.push(now - atUs);
      this.spread.set(maker, Math.max(known, least));
      areApart ||= least < most;
    }
    if (areApart) this.apartUs ??= now;
    else this.meet(now);
  }

  private meet(now: Microseconds): void {
    if (this.apartUs !== null) this.apart += now - this.apartUs;
    this.apartUs = null;
  }

  samples({ endUs }: MeasuredRun) {
    this.meet(endUs);
    return { 'convergence-time': this.times, 'diverged-time': [this.apart], conflicts: [this.conflicts.size] };
  }
}

export const spread: MetricsDefinition = {
  metrics: {
    'convergence-time': {
      unit: 'ms',
      about: 'The time until an update has reached every node.',
      words: ['convergence', 'propagation', 'staleness'],
    },
    'diverged-time': {
      unit: 'ms',
      about: 'The total time in a run during which the replicas did not all have the same updates.',
      words: ['divergence'],
    },
    conflicts: {
      unit: 'count',
      about: 'The number of times in a run that concurrent updates to the same object were merged.',
      words: ['conflict', 'concurrent-updates'],
    },
  },
  create: (context) => new Spread(context),
};
