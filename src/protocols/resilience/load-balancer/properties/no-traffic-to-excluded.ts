import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { LoadBalancerOptions } from '../options.ts';
import { KnownServers } from './known-servers.ts';

class NoTrafficToExcluded implements Listener {
  private readonly context: PropertyContext;
  private readonly known: KnownServers;
  private readonly panic: number;

  constructor(context: PropertyContext) {
    this.context = context;
    this.known = KnownServers.sharedBy(context);
    this.panic = (context.options as unknown as LoadBalancerOptions).panic;
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Work' || this.known.rotation(from, this.panic).some(({ node }) => node === to)) return;
    const { world } = this.context;
    const { phase } = this.known.of(from).find(({ node }) => node === to)!;
    const why = { serving: 'was failing its health checks', draining: 'was draining', out: 'had been removed' }[phase];
    this.context.violate(
      [from, to],
      `${world.nameOf(from)} forwarded a request to ${world.nameOf(to)} although it knew that the server ${why}.`,
    );
  }
}

export const noTrafficToExcluded: PropertyDefinition = {
  name: 'no-traffic-to-excluded',
  about:
    'A balancer sends no requests to a server that it knows is draining or removed. It also avoids unhealthy servers as long as enough servers are healthy.',
  source: 'Kubernetes, documentation, "Pod Lifecycle"',
  create: (context) => new NoTrafficToExcluded(context),
};
