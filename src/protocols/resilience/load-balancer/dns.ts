import type { Reply, Request } from '../../../core/models/client.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { type Host, Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { HealthChecks } from './health-checks.ts';
import type { Check, Health } from './messages.ts';
import type { LoadBalancerOptions } from './options.ts';

/** A client's cached DNS record. */
interface Cached {
  readonly balancer: NodeId;
  readonly untilUs: Microseconds;
}

/**
 * A DNS server that returns the addresses of healthy balancers in round-robin order. This node also models each
 * client's DNS cache, which keeps an address until its TTL expires.
 */
export class Dns
  extends Node<Check | Reconfigure | Reply, LoadBalancerOptions>
  implements Handlers<Request | Health | Reconfigure>, Timeouts<'Check'>
{
  protected readonly checks: HealthChecks;
  protected readonly caches = new Map<NodeId, Cached>();
  private turn = 0;
  private readonly hasStartedEarly = this.now() < 0;

  constructor(host: Host) {
    super(host);
    this.checks = new HealthChecks(host, this.nodesOf('balancer'), this.options);
  }

  override onStart(): void {
    this.onCheckTimeout();
  }

  onRequest(client: NodeId, { session, sequence }: Request): void {
    let cached = this.caches.get(client);
    if (cached === undefined || this.isOld(cached)) {
      const ageUs = cached === undefined && this.hasStartedEarly ? this.drawAge(client) : 0;
      cached = { balancer: this.next(), untilUs: this.now() - ageUs + this.options.ttl };
      this.caches.set(client, cached);
    }
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint: cached.balancer } });
  }

  /** All clients begin at time 0. Their first records have random ages, or they would expire together in every seed. */
  private drawAge(client: NodeId): Microseconds {
    const ageUs = Math.floor(this.options.ttl * this.random());
    this.observe({ kind: 'dns:cached', client, ageUs });
    return ageUs;
  }

  protected isOld({ untilUs }: Cached): boolean {
    return this.now() >= untilUs;
  }

  /** Returns the next healthy balancer. If no balancer is healthy, all balancers are eligible. */
  private next(): NodeId {
    const all = this.nodesOf('balancer');
    const healthy = all.filter((balancer) => !this.checks.unhealthy.has(balancer));
    const choice = healthy.length > 0 ? healthy : all;
    this.turn += 1;
    return choice[this.turn % choice.length]!;
  }

  onCheckTimeout(): void {
    const round = this.checks.next();
    for (const balancer of this.nodesOf('balancer')) this.send(balancer, { type: 'Check', round });
    this.setTimer('Check', this.options.interval);
  }

  onHealth(balancer: NodeId, { round }: Health): void {
    this.checks.hear(balancer, round);
  }

  onReconfigure(_from: NodeId, change: Reconfigure): void {
    if (this.nodesOf('server').includes(change.node)) this.send(change.node, change);
  }

  override status(): Status {
    return { unhealthy: this.checks.unhealthy.all };
  }
}
