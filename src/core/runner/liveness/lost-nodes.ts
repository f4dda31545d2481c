import type { Episode } from '../../faults/episode.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import { reachesMajority } from '../../faults/reach.ts';
import { faultOf, takesOut } from '../../faults/traits.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/**
 * Tracks the servers and clients that a `for: forever` fault has crashed, paused, or cut off from a majority of the
 * members. Liveness properties do not apply to these nodes.
 */
export class LostNodes implements FaultWatcher {
  private readonly world: World;
  private readonly permanent = new Set<Episode>();
  private nodes: ReadonlySet<NodeId> = new Set();

  constructor(world: World) {
    this.world = world;
  }

  has(node: NodeId): boolean {
    return this.nodes.has(node);
  }

  afterFaultStart(episode: Episode): void {
    if (episode.entry.lasts !== 'forever') return;
    this.permanent.add(episode);
    this.update();
  }

  /** Only `heal` ends a permanent fault. */
  faultEnded(episode: Episode): void {
    if (this.permanent.delete(episode)) this.update();
  }

  private update(): void {
    const out = [...this.permanent].filter(({ entry }) => takesOut(entry)).flatMap(({ nodes }) => nodes);
    const cut = [...this.permanent].flatMap((episode) => cutBy(episode));
    const { servers, members, clients } = this.world;
    const lost =
      cut.length === 0 ? [] : [...servers, ...clients].filter((node) => !reachesMajority(node, members, cut));
    this.nodes = new Set([...out, ...lost]);
  }
}

/** A link that loses every message counts as cut. */
export function cutBy({ entry, cut }: Episode): Episode['cut'] {
  const fault = faultOf(entry);
  return fault.cutsLinks === true || fault.losesEverything?.(entry.modifiers) === true ? cut : [];
}
