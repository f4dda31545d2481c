import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Done, Work } from '../messages.ts';
import type { LoadBalancerOptions } from '../options.ts';
import { type KnownServer, KnownServers } from './known-servers.ts';

/** Tracks the requests that one balancer has forwarded. */
class Passed {
  /** The outstanding requests of each server. */
  readonly open = new Map<NodeId, Set<number>>();
  /**
   * The servers that are currently in the rotation, encoded as a string, and the number of requests that each server
   * has received since the rotation last changed.
   */
  among = '';
  counts = new Map<NodeId, number>();
  total = 0;
  /** The number of requests that each server should have received. */
  due = new Map<NodeId, number>();
  /**
   * For each key, the server that received the last request for that key, and the servers that were in the rotation at
   * that time.
   */
  readonly keys = new Map<string, { readonly server: NodeId; readonly among: readonly NodeId[] }>();

  openOf(server: NodeId): number {
    return this.open.get(server)?.size ?? 0;
  }
}

/**
 * The number of requests per server to sample under the random policy. This sample is large enough to detect a server
 * that receives less than half of its expected traffic.
 */
const SAMPLE_SIZE = 100;

class PolicyConformance implements Listener {
  private readonly context: PropertyContext;
  private readonly options: LoadBalancerOptions;
  private readonly known: KnownServers;
  private readonly byBalancer = new Map<NodeId, Passed>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.options = context.options as unknown as LoadBalancerOptions;
    this.known = KnownServers.sharedBy(context);
  }

  private of(balancer: NodeId): Passed {
    return this.byBalancer.get(balancer) ?? this.byBalancer.getOrInsert(balancer, new Passed());
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Work') return;
    const passed = this.of(from);
    const rotation = this.known.rotation(from, this.options.panic);
    const { id, operation } = message as Work;
    const among = rotation.map(({ node, weight }) => `${node} ${weight}`).join();
    if (among !== passed.among) {
      passed.among = among;
      passed.counts = new Map(rotation.map(({ node }) => [node, 0]));
      passed.due = new Map();
      passed.total = 0;
    }
    this.check(from, to, rotation, operation.key);
    passed.total += 1;
    passed.counts.set(to, (passed.counts.get(to) ?? 0) + 1);
    const open = passed.open.get(to) ?? new Set();
    passed.open.set(to, open.add(id));
  }

  /**
   * Any change to the set of servers in the rotation resets the request counts, even if the change is reverted before
   * the next request.
   */
  onBalancerRotation(balancer: NodeId): void {
    this.of(balancer).among = '';
  }

  /** Slow start begins at 10% of a server's normal traffic. */
  private shareOf({ backUs }: KnownServer): number {
    const { slowStart } = this.options;
    if (backUs === null || slowStart === 0) return 1;
    return Math.min(1, Math.max(0.1, (this.context.world.now() - backUs) / slowStart));
  }

  private check(balancer: NodeId, server: NodeId, rotation: readonly KnownServer[], key: string): void {
    const { policy, choices } = this.options;
    if (policy === 'hash') this.checkKey(balancer, server, rotation, key);
    else if (policy === 'round-robin') this.checkRoundRobin(balancer, server, rotation, () => 1);
    else if (policy === 'weighted') this.checkRoundRobin(balancer, server, rotation, ({ weight }) => weight);
    else if (policy === 'random') this.checkRandom(balancer, rotation);
    else this.checkLoad(balancer, server, rotation, policy === 'least-loaded' ? rotation.length : choices);
  }

  /** Under round robin, it is a violation if a server has received two or more requests above its expected number. */
  private checkRoundRobin(
    balancer: NodeId,
    server: NodeId,
    rotation: readonly KnownServer[],
    weightOf: (server: KnownServer) => number,
  ): void {
    const { due, counts, total } = this.of(balancer);
    const sum = rotation.reduce((all, each) => all + weightOf(each) * this.shareOf(each), 0);
    for (const each of rotation) {
      due.set(each.node, (due.get(each.node) ?? 0) + (weightOf(each) * this.shareOf(each)) / sum);
    }
    const [meant, got] = [due.get(server) ?? 0, (counts.get(server) ?? 0) + 1];
    if (got < meant + 2) return;
    this.report(balancer, server, `received ${got} of ${total + 1} requests instead of about ${meant.toFixed(1)}`);
  }

  /**
   * If the least loaded of `drawn` servers was chosen, at least `drawn - 1` others must have an equal or higher load.
   */
  private checkLoad(balancer: NodeId, server: NodeId, rotation: readonly KnownServer[], drawn: number): void {
    const passed = this.of(balancer);
    const chosen = rotation.find(({ node }) => node === server);
    // Requests to servers outside the rotation are reported by a different property.
    if (chosen === undefined) return;
    const loadOf = (each: KnownServer) => (passed.openOf(each.node) + 1) / this.shareOf(each);
    const own = loadOf(chosen);
    const busier = rotation.filter((each) => each !== chosen && loadOf(each) >= own).length;
    if (busier >= Math.min(drawn, rotation.length) - 1) return;
    const others = rotation.length - 1 - busier;
    const who = others === 1 ? 'another server had' : `${others} other servers had`;
    const open = `${passed.openOf(server)} outstanding${this.shareOf(chosen) < 1 ? ' during slow start' : ''}`;
    this.report(balancer, server, `received a request while it had ${open}, although ${who} a lower load`);
  }

  private checkRandom(balancer: NodeId, rotation: readonly KnownServer[]): void {
    const passed = this.of(balancer);
    // The request counts are reset as long as any server is in slow start.
    if (rotation.some((each) => this.shareOf(each) < 1)) passed.among = '';
    const { total, counts } = passed;
    if (total !== SAMPLE_SIZE * rotation.length) return;
    for (const { node } of rotation) {
      const got = counts.get(node) ?? 0;
      if (got < SAMPLE_SIZE / 2)
        this.report(balancer, node, `received only ${got} of ${total} randomly distributed requests`);
    }
  }

  /** A key may move only away from a server that left, or to a server that joined. */
  private checkKey(balancer: NodeId, server: NodeId, rotation: readonly KnownServer[], key: string): void {
    const { keys } = this.of(balancer);
    const before = keys.get(key);
    const among = rotation.map(({ node }) => node);
    keys.set(key, { server, among });
    if (before === undefined || before.server === server) return;
    if (!among.includes(before.server) || !before.among.includes(server)) return;
    const { world } = this.context;
    this.report(
      balancer,
      server,
      `received a request for ${key}. That key previously went to ${world.nameOf(before.server)}, ` +
        `and neither server has joined or left since`,
    );
  }

  private report(balancer: NodeId, server: NodeId, what: string): void {
    const { world } = this.context;
    const message = `${world.nameOf(server)} ${what}; the policy of ${world.nameOf(balancer)} is '${this.options.policy}'.`;
    this.context.violate([balancer, server], message);
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Done')
      this.of(to)
        .open.get(from)
        ?.delete((message as Done).id);
  }

  onDisconnect(node: NodeId, { disconnected }: Observations['disconnect']): void {
    this.byBalancer.get(node)?.open.delete(disconnected);
  }

  onCrash(node: NodeId): void {
    this.byBalancer.delete(node);
  }
}

export const policyConformance: PropertyDefinition = {
  name: 'policy-conformance',
  about: 'A balancer distributes requests according to its configured policy.',
  source: 'Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", 2001; nginx, "HTTP load balancing"',
  create: (context) => new PolicyConformance(context),
};
