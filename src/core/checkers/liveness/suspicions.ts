import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessSubject } from './property.ts';

/** Records that one node suspects another node of having failed, and when the suspicion began. */
export interface Suspicion {
  readonly observer: NodeId;
  readonly subject: NodeId;
  readonly sinceUs: Microseconds;
}

/**
 * Tracks which nodes currently suspect which other nodes. When a node crashes, all suspicions that it held are cleared.
 */
export class SuspicionWatch implements Listener {
  /** @internal Set if only some servers watch, or are watched. */
  scope?: { readonly observers: readonly NodeId[]; readonly subjects: readonly NodeId[] };
  protected readonly world: World;
  private readonly byObserver: Map<NodeId, Microseconds>[];

  constructor(world: World) {
    this.world = world;
    this.byObserver = world.servers.map(() => new Map());
  }

  onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    // A node that repeats a suspicion has not begun a new one.
    this.byObserver[observer]!.set(suspect, this.since(observer, suspect) ?? this.world.now());
  }

  onTrust(observer: NodeId, { trusted }: Observations['trust']): void {
    this.byObserver[observer]!.delete(trusted);
  }

  onCrash(node: NodeId): void {
    this.byObserver[node]?.clear();
  }

  /** Returns the time since which the observer has suspected the subject, or undefined if it does not. */
  since(observer: NodeId, subject: NodeId): Microseconds | undefined {
    return this.byObserver[observer]!.get(subject);
  }

  /** The nodes that are up, excluding Byzantine nodes. */
  protected get live(): readonly NodeId[] {
    const { world } = this;
    return world.servers.filter((node) => world.isUp(node) && !world.hasLied(node) && !world.isLying(node));
  }
}

/**
 * Returns the reason why a suspicion property is not checked for a protocol. Returns null if the protocol is a failure
 * detector or declares the property.
 */
export function whyNoSuspicions({ name, isDetector, liveness }: LivenessSubject, property: string): string | null {
  return isDetector === true || liveness.includes(property) ? null : `${name} is not a failure detector`;
}
