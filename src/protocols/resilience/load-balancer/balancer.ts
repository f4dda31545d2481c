import type { Reply, Request, Result } from '../../../core/models/client.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { type Host, Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { type Candidate, choose, setShares, skipTurns } from './choose.ts';
import { HealthChecks } from './health-checks.ts';
import type { Check, Done, Health, Standing, Work } from './messages.ts';
import type { LoadBalancerOptions } from './options.ts';

/** A client request that is waiting for a backend's response. */
export interface PendingRequest {
  readonly client: NodeId;
  readonly request: Request;
}

/** The balancer's state for one backend server. */
export interface Backend extends Candidate {
  weight: number;
  standing: Standing;
  /**
   * The time at which the backend returned to the load-balancing rotation, or null if it has never left the rotation.
   */
  backUs: Microseconds | null;
  readonly open: Map<number, PendingRequest>;
}

/**
 * The minimum fraction of its normal traffic that a backend receives during slow start. The fraction is positive so
 * that a returning backend gets some requests immediately.
 */
const MIN_SLOW_START_FRACTION = 0.1;

/** Forwards requests to healthy backends and relays their responses. The balancer has no persistent state. */
export class Balancer
  extends Node<Work | Check | Health | Reconfigure | Reply, LoadBalancerOptions>
  implements Handlers<Request | Done | Health | Check | Reconfigure>, Timeouts<'Check'>
{
  protected readonly backends: ReadonlyMap<NodeId, Backend>;
  /** The backends that currently receive requests. */
  protected rotation: readonly Backend[];
  protected readonly checks: HealthChecks;
  /** Request IDs start from the current time, so they are not reused after a restart. */
  private nextId = this.now();

  constructor(host: Host) {
    super(host);
    const servers = this.nodesOf('server');
    this.backends = new Map(servers.map((node) => [node, newBackend(node, this.initialMembers.includes(node))]));
    this.checks = new HealthChecks(host, servers, this.options);
    this.rotation = this.inRotation();
  }

  override onStart(): void {
    if (this.now() < 0) skipTurns(this.rotation, () => this.random());
    this.onCheckTimeout();
  }

  // === Requests ======================================================================================================

  onRequest(client: NodeId, request: Request): void {
    if (this.rotation.length === 0) {
      this.mark('no-server');
      this.refuse({ client, request });
      return;
    }
    if (this.options.slowStart > 0) setShares(this.rotation, (backend) => this.shareOf(backend));
    this.passOn(
      choose(this.rotation, this.options, request.operation.key, () => this.random()),
      { client, request },
    );
  }

  protected passOn({ node, open }: Backend, asked: PendingRequest): void {
    const { session, sequence, operation } = asked.request;
    this.nextId += 1;
    open.set(this.nextId, asked);
    this.send(node, { type: 'Work', id: this.nextId, session, sequence, operation });
  }

  protected shareOf({ backUs }: Backend): number {
    if (backUs === null) return 1;
    return Math.min(1, Math.max(MIN_SLOW_START_FRACTION, (this.now() - backUs) / this.options.slowStart));
  }

  onDone(server: NodeId, { id, served, value }: Done): void {
    const asked = this.take(this.backends.get(server)!.open, id, served);
    // Ignore the response if the request is no longer pending. In that case, the connection was lost and the client has
    // already been notified.
    if (asked === undefined) return;
    if (served) this.answer(asked, { outcome: 'ok', value });
    else this.refuse(asked);
  }

  /** Removes and returns the pending request with this ID. */
  protected take(open: Map<number, PendingRequest>, id: number, _served: boolean): PendingRequest | undefined {
    const asked = open.get(id);
    open.delete(id);
    return asked;
  }

  /** Fails the pending requests of a disconnected backend, because either the request or its response was lost. */
  override onDisconnect(peer: NodeId): void {
    const { open } = this.backends.get(peer) ?? {};
    if (open === undefined || open.size === 0) return;
    this.mark('server-lost');
    const lost = [...open.values()];
    open.clear();
    for (const asked of lost) this.lose(asked);
  }

  protected lose(asked: PendingRequest): void {
    this.refuse(asked);
  }

  /** The balancer never retries; the client decides whether to retry. */
  private refuse(asked: PendingRequest): void {
    this.answer(asked, { outcome: 'redirect', hint: null });
  }

  protected answer({ client, request: { session, sequence } }: PendingRequest, result: Result): void {
    this.send(client, { type: 'Reply', session, sequence, result });
  }

  // === Rotation ======================================================================================================

  onCheckTimeout(): void {
    const round = this.checks.next();
    this.updateRotation();
    for (const node of this.backends.keys()) this.send(node, { type: 'Check', round });
    this.setTimer('Check', this.options.interval);
  }

  onHealth(server: NodeId, { round, phase, changes, weight }: Health): void {
    const backend = this.backends.get(server)!;
    if (this.options.policy === 'weighted') backend.weight = weight;
    const before = backend.standing;
    const wasUnhealthy = this.checks.unhealthy.has(server);
    backend.standing = { phase, changes };
    this.checks.hear(server, round);
    const isBack = wasUnhealthy && !this.checks.unhealthy.has(server);
    if (isBack || (phase === 'serving' && before.phase !== 'serving')) backend.backUs = this.now();
    if (changes !== before.changes) this.reportMembers();
    this.updateRotation();
  }

  /**
   * Returns the backends that are healthy and accept requests. If too few are healthy, returns all backends that accept
   * requests (panic mode).
   */
  protected inRotation(): readonly Backend[] {
    const serving = [...this.backends.values()].filter((backend) => this.takesRequests(backend));
    const healthy = serving.filter(({ node }) => !this.checks.unhealthy.has(node));
    return this.areEnough(healthy.length, serving.length) ? healthy : serving;
  }

  protected takesRequests({ standing }: Backend): boolean {
    return standing.phase === 'serving';
  }

  protected areEnough(healthy: number, all: number): boolean {
    return healthy >= this.options.panic * all;
  }

  /** Updates the set of backends that receive requests, and reports any change to that set. */
  private updateRotation(): void {
    const before = this.rotation;
    const rotation = this.inRotation();
    if (rotation.length === before.length && rotation.every((backend, index) => backend === before[index])) return;
    this.rotation = rotation;
    for (const backend of rotation) {
      if (this.checks.unhealthy.has(backend.node)) this.mark('panic');
      backend.credit = 0;
    }
    this.observe({ kind: 'balancer:rotation', servers: rotation.map(({ node }) => node) });
  }

  /** Reports the cluster membership, which excludes servers in the `out` phase. */
  private reportMembers(): void {
    const backends = [...this.backends.values()];
    const members = this.nodes.filter((node) => this.backends.get(node)?.standing.phase !== 'out');
    const index = backends.reduce((sum, { standing }) => sum + standing.changes, 0);
    this.observe({ kind: 'configuration', index, members });
  }

  /** Forwards the request to the affected server, because an operator may contact any node. */
  onReconfigure(_from: NodeId, change: Reconfigure): void {
    if (this.backends.has(change.node)) this.send(change.node, change);
  }

  /** Responds to a health check from the DNS node. */
  onCheck(from: NodeId, { round }: Check): void {
    this.send(from, { type: 'Health', round, phase: 'serving', changes: 0, weight: 1 });
  }

  override status(): Status {
    return {
      rotation: this.rotation.map(({ node }) => node),
      open: [...this.backends.values()].reduce((sum, { open }) => sum + open.size, 0),
    };
  }
}

function newBackend(node: NodeId, isMember: boolean): Backend {
  const standing: Standing = { phase: isMember ? 'serving' : 'out', changes: 0 };
  return { node, weight: 1, share: 1, standing, credit: 0, backUs: null, open: new Map() };
}
