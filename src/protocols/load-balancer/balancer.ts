import type { Reply, Request, Result } from '../../models/client.js';
import type { Reconfigure } from '../../sim/membership.js';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../sim/message.js';
import { type Host, Node } from '../../sim/node.js';
import type { Status } from '../../sim/world.js';
import { type Candidate, choose, setShares } from './choose.js';
import { HealthChecks } from './health-checks.js';
import type { Check, Done, Health, Standing, Work } from './messages.js';
import type { LoadBalancerOptions } from './options.js';

/** Who waits for an answer from a server. */
export interface Asked {
  readonly client: NodeId;
  readonly request: Request;
}

/** What a balancer knows of a server. */
export interface Backend extends Candidate {
  weight: number;
  standing: Standing;
  /** Since when it gets requests again; null: from the start. */
  backUs: Microseconds | null;
  readonly open: Map<number, Asked>;
}

/** The least share that a server starts with: from nothing it would never grow. */
const FIRST_SHARE = 0.1;

/** Passes requests on to servers that are well, and their answers back. Nothing of it needs a disk. */
export class Balancer
  extends Node<Work | Check | Health | Reconfigure | Reply, LoadBalancerOptions>
  implements Handlers<Request | Done | Health | Check | Reconfigure>, Timeouts<'Check'>
{
  protected readonly backends: ReadonlyMap<NodeId, Backend>;
  /** Who gets requests now. */
  protected rotation: readonly Backend[];
  protected readonly checks: HealthChecks;
  /** Time goes on over a restart, so that nothing is called as something was before. */
  private nextId = this.now();

  constructor(host: Host) {
    super(host);
    const servers = this.nodesOf('server');
    this.backends = new Map(servers.map((node) => [node, newBackend(node, this.initialMembers.includes(node))]));
    this.checks = new HealthChecks(host, servers, this.options);
    this.rotation = this.inRotation();
  }

  override onStart(): void {
    this.onCheckTimeout();
  }

  // === Requests ============================================================================================================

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

  protected passOn({ node, open }: Backend, asked: Asked): void {
    const { session, sequence, operation } = asked.request;
    this.nextId += 1;
    open.set(this.nextId, asked);
    this.send(node, { type: 'Work', id: this.nextId, session, sequence, operation });
  }

  protected shareOf({ backUs }: Backend): number {
    if (backUs === null) return 1;
    return Math.min(1, Math.max(FIRST_SHARE, (this.now() - backUs) / this.options.slowStart));
  }

  onDone(server: NodeId, { id, served, value }: Done): void {
    const asked = this.take(this.backends.get(server)!.open, id, served);
    // Its connection broke: the client was told so.
    if (asked === undefined) return;
    if (served) this.answer(asked, { outcome: 'ok', value });
    else this.refuse(asked);
  }

  /** Who asked for what is done now. */
  protected take(open: Map<number, Asked>, id: number, _served: boolean): Asked | undefined {
    const asked = open.get(id);
    open.delete(id);
    return asked;
  }

  /** What was asked of a server is lost, or its answer is. */
  override onDisconnect(peer: NodeId): void {
    const { open } = this.backends.get(peer) ?? {};
    if (open === undefined || open.size === 0) return;
    this.mark('server-lost');
    const lost = [...open.values()];
    open.clear();
    for (const asked of lost) this.lose(asked);
  }

  protected lose(asked: Asked): void {
    this.refuse(asked);
  }

  /** Whether to ask again is for the client to say. */
  private refuse(asked: Asked): void {
    this.answer(asked, { outcome: 'redirect', hint: null });
  }

  protected answer({ client, request: { session, sequence } }: Asked, result: Result): void {
    this.send(client, { type: 'Reply', session, sequence, result });
  }

  // === Who gets them =======================================================================================================

  onCheckTimeout(): void {
    const round = this.checks.next();
    this.turn();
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
    if (changes !== before.changes) this.tellMembers();
    this.turn();
  }

  /** Those that take requests; but for the ones that are unhealthy, as long as enough are left. */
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

  /** Notices who has come and who has gone. */
  private turn(): void {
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

  /** Who is out is no member any more. */
  private tellMembers(): void {
    const backends = [...this.backends.values()];
    const members = this.nodes.filter((node) => this.backends.get(node)?.standing.phase !== 'out');
    const index = backends.reduce((sum, { standing }) => sum + standing.changes, 0);
    this.observe({ kind: 'configuration', index, members });
  }

  /** Operators ask anybody. */
  onReconfigure(_from: NodeId, change: Reconfigure): void {
    if (this.backends.has(change.node)) this.send(change.node, change);
  }

  /** From DNS. */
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
