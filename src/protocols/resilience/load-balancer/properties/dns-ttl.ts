import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Reply } from '../../../../core/models/client.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { LoadBalancerOptions } from '../options.ts';

interface CachedAddress {
  readonly balancer: NodeId;
  readonly sinceUs: Microseconds;
}

interface AgedRecord {
  readonly ageUs: Microseconds;
}

class DnsTtl implements Listener, Hears<'dns:cached', AgedRecord> {
  private readonly context: PropertyContext;
  private readonly ttl: Microseconds;
  /** The address that each DNS node has cached for each client. */
  private readonly cached = new Map<NodeId, Map<NodeId, CachedAddress>>();
  private readonly unhealthy = new Map<NodeId, Set<NodeId>>();
  /** The age of the record that is about to be sent. */
  private ageUs: Microseconds = 0;

  constructor(context: PropertyContext) {
    this.context = context;
    this.ttl = (context.options as unknown as LoadBalancerOptions).ttl;
  }

  onSend(from: NodeId, client: NodeId, message: Message, type = message.type): void {
    const { world } = this.context;
    if (type !== 'Reply' || !world.plays(from, 'dns')) return;
    const { result } = message as Reply;
    const balancer = (result.outcome === 'redirect' ? result.hint : null) as NodeId | null;
    const all = this.cached.getOrInsertComputed(from, () => new Map<NodeId, CachedAddress>());
    const before = all.get(client);
    const isKept = before !== undefined && world.now() - before.sinceUs < this.ttl;
    if (balancer !== null && isKept && before.balancer === balancer) return;
    if (balancer === null || isKept) {
      this.report(from, client, 'a different address before the TTL of its cached address had expired');
      return;
    }
    const ill = this.unhealthy.get(from) ?? new Set();
    const isAnyHealthy = world.servers.some((node) => world.plays(node, 'balancer') && !ill.has(node));
    if (ill.has(balancer) && isAnyHealthy) {
      this.report(from, client, `the address of ${world.nameOf(balancer)}, which is failing its health checks`);
    }
    all.set(client, { balancer, sinceUs: world.now() - this.ageUs });
    this.ageUs = 0;
  }

  private report(dns: NodeId, client: NodeId, what: string): void {
    const { world } = this.context;
    this.context.violate([dns, client], `${world.nameOf(dns)} gave ${world.nameOf(client)} ${what}.`);
  }

  onDnsCached(_: NodeId, { ageUs }: AgedRecord): void {
    this.ageUs = ageUs;
  }

  onSuspect(node: NodeId, { suspect }: Observations['suspect']): void {
    this.unhealthy.getOrInsertComputed(node, () => new Set()).add(suspect);
  }

  onTrust(node: NodeId, { trusted }: Observations['trust']): void {
    this.unhealthy.get(node)?.delete(trusted);
  }

  onCrash(node: NodeId): void {
    this.cached.delete(node);
    this.unhealthy.delete(node);
  }
}

export const dnsTtl: PropertyDefinition = {
  name: 'dns-ttl',
  about:
    'A client keeps the address that DNS returned until the TTL expires, and then receives the address of a healthy balancer.',
  source: 'Mockapetris, RFC 1034, "Domain Names: Concepts and Facilities", 1987, section 3.6: TTL',
  create: (context) => new DnsTtl(context),
};
