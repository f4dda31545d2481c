import type { Episode } from '../../faults/episode.ts';
import type { Observation } from '../../sim/listening/observation.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { AppliedIndexes, type AtIndex, type Lag } from '../../workloads/reported/applied-indexes.ts';

/** Counts the steps of recovery that servers report, so that a hunt can say what its seeds have exercised. */
export class RecoveryCounts extends AppliedIndexes {
  /** A count is missing if the servers report nothing of its kind. */
  readonly counts: Record<string, number> = {};
  private lags: readonly Lag[] = [];
  private readonly leaderRole: string;

  constructor(world: World, leaderRole: string) {
    super(world);
    this.leaderRole = leaderRole;
  }

  onObservation(_node: NodeId, observation: Observation): void {
    if ('role' in observation) this.add('elections', Number(observation.role === this.leaderRole));
  }

  /** A server that loads its own snapshot at a restart gets no further than it was. */
  override onRestore(node: NodeId, snapshot: AtIndex): void {
    const index = () => this.positionOf(node, snapshot.group)?.index ?? -1;
    const before = index();
    super.onRestore(node, snapshot);
    this.add('snapshots', Number(index() > before));
  }

  faultEnded({ nodes }: Episode): void {
    const isNew = ({ node }: Lag) => nodes.includes(node) && this.lags.every((lag) => lag.node !== node);
    this.lags = [
      ...this.lags,
      ...this.goalsAmong(this.world.members).filter((lag) => isNew(lag) && this.isBehind(lag)),
    ];
  }

  protected override move(node: NodeId, group: string | undefined, index: number): void {
    super.move(node, group, index);
    const left = this.lags.filter((lag) => this.isBehind(lag));
    this.add('catch-ups', this.lags.length - left.length);
    this.add('snapshots', 0);
    this.lags = left;
  }

  private add(name: string, count: number): void {
    this.counts[name] = (this.counts[name] ?? 0) + count;
  }
}
