// The roles of real servers come from patterns for their logs, which another version of the product may not match.
import { hostOf } from '../../protocols/kit/host.js';
import type { Listener } from '../../sim/listening/listener.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { MeasuredRun, MetricsContext } from '../metric.js';

/** Records when each node was down or paused. */
class Downtimes implements Listener {
  readonly periods: { readonly node: NodeId; readonly fromUs: Microseconds; untilUs: Microseconds }[] = [];
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  onCrash(node: NodeId): void {
    this.periods.push({ node, fromUs: this.world.now(), untilUs: Number.POSITIVE_INFINITY });
  }

  onRestart(node: NodeId): void {
    for (const period of this.periods)
      if (period.node === node) period.untilUs = Math.min(period.untilUs, this.world.now());
  }

  onPause(node: NodeId): void {
    this.onCrash(node);
  }

  onResume(node: NodeId): void {
    if (this.world.isUp(node)) this.onRestart(node);
  }
}

/** Returns null unless roles come from log patterns. The first call must precede the run. */
export function downtimesOf({ protocol, shared }: MetricsContext): Downtimes | null {
  return hostOf(protocol).kind === 'server' ? shared('downtimes', (world) => new Downtimes(world)) : null;
}

/** Whether a write began and succeeded while the leader that a fault hit was not running, which implies a successor. */
export function wasWrittenWithout(
  { holder, hitUs }: MeasuredEpisode,
  { service }: MeasuredRun,
  context: MetricsContext,
): boolean {
  const periods = downtimesOf(context)?.periods.filter(({ node, untilUs }) => node === holder && untilUs > hitUs) ?? [];
  return periods.some(({ fromUs, untilUs }) =>
    service.answered.some(
      (each) =>
        each.outcome === 'ok' && service.rule.isWrite(each) && each.invokedUs > fromUs && each.endedUs! < untilUs,
    ),
  );
}
