import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { LoadBalancerOptions } from '../options.ts';
import { KnownServers } from './known-servers.ts';

class NeverAllEjected implements Listener {
  private readonly context: PropertyContext;
  private readonly known: KnownServers;
  private readonly panic: number;
  /** The balancers that have just received a request and have not yet forwarded or rejected it. */
  private readonly fresh = new Set<NodeId>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.known = KnownServers.sharedBy(context);
    this.panic = (context.options as unknown as LoadBalancerOptions).panic;
  }

  onBalancerRotation(balancer: NodeId, { servers }: { readonly servers: readonly NodeId[] }): void {
    const { world } = this.context;
    const serving = this.known.of(balancer).filter(({ phase }) => phase === 'serving');
    if (servers.length >= this.panic * serving.length && (servers.length > 0 || serving.length === 0)) return;
    const left = serving.filter(({ node }) => !servers.includes(node)).map(({ node }) => node);
    this.context.violate(
      [balancer, ...left],
      `${world.nameOf(balancer)} forwards requests to only ${servers.length} of ${serving.length} servers, ` +
        `because it has ejected ${left.map((node) => world.nameOf(node)).join(' ')}.`,
    );
  }

  onDeliver(_from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Request') this.fresh.add(to);
    else this.fresh.delete(to);
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (!this.fresh.has(from)) return;
    this.fresh.delete(from);
    if (type !== 'Reply' || !this.context.world.plays(from, 'balancer')) return;
    const serving = this.known.of(from).filter(({ phase }) => phase === 'serving');
    if (serving.length === 0) return;
    const name = this.context.world.nameOf(from);
    this.context.violate(
      [from],
      `${name} rejected a request although ${serving.length} servers were accepting requests.`,
    );
  }
}

export const neverAllEjected: PropertyDefinition = {
  name: 'never-all-ejected',
  about:
    'Regardless of how many servers fail their health checks, at least the `panic` fraction of them stays in the rotation, and no request is rejected for lack of a server.',
  source: 'Envoy, documentation, "Panic threshold"',
  create: (context) => new NeverAllEjected(context),
};
