import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { Health, Standing } from '../messages.ts';

/** A balancer's knowledge of one server. */
export interface KnownServer {
  readonly node: NodeId;
  phase: Standing['phase'];
  weight: number;
  isHealthy: boolean;
  /**
   * The time at which the server returned to the load-balancing rotation, or null if it has never left the rotation.
   */
  backUs: Microseconds | null;
}

/**
 * Reconstructs each balancer's view of the servers from the messages that the balancer receives and the servers that it
 * reports as unhealthy.
 */
export class KnownServers implements Listener {
  private readonly world: World;
  private readonly byBalancer = new Map<NodeId, readonly KnownServer[]>();
  /** The initial membership, which a balancer assumes whenever it starts or restarts. */
  private atStart: readonly NodeId[] | null = null;

  constructor(world: World) {
    this.world = world;
  }

  static sharedBy(context: { shared<T extends Listener>(name: string, create: (world: World) => T): T }): KnownServers {
    return context.shared('load-balancer:known-servers', (world) => new KnownServers(world));
  }

  of(balancer: NodeId): readonly KnownServer[] {
    let known = this.byBalancer.get(balancer);
    if (known === undefined) {
      this.atStart ??= this.world.members;
      known = this.world.servers
        .filter((node) => this.world.plays(node, 'server'))
        .map((node) => {
          const phase = this.atStart!.includes(node) ? 'serving' : 'out';
          return { node, phase, weight: 1, isHealthy: true, backUs: null };
        });
      this.byBalancer.set(balancer, known);
    }
    return known;
  }

  /**
   * Returns the servers that should receive requests. These are the healthy servers or, if too few are healthy, all
   * servers that accept requests.
   */
  rotation(balancer: NodeId, panic: number): readonly KnownServer[] {
    const serving = this.of(balancer).filter(({ phase }) => phase === 'serving');
    const healthy = serving.filter(({ isHealthy }) => isHealthy);
    return healthy.length >= panic * serving.length ? healthy : serving;
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Health' || !this.world.plays(to, 'balancer')) return;
    const known = this.of(to).find(({ node }) => node === from);
    if (known === undefined) return;
    const { phase, weight } = message as Health;
    if (phase === 'serving' && known.phase !== 'serving') known.backUs = this.world.now();
    known.phase = phase;
    known.weight = weight;
  }

  onSuspect(balancer: NodeId, { suspect }: Observations['suspect']): void {
    this.note(balancer, suspect, false);
  }

  onTrust(balancer: NodeId, { trusted }: Observations['trust']): void {
    this.note(balancer, trusted, true);
  }

  private note(balancer: NodeId, server: NodeId, isHealthy: boolean): void {
    const known = this.of(balancer).find(({ node }) => node === server);
    if (known === undefined) return;
    known.isHealthy = isHealthy;
    if (isHealthy) known.backUs = this.world.now();
  }

  onCrash(node: NodeId): void {
    this.byBalancer.delete(node);
  }
}
