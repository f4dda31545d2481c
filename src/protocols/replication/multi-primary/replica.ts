import type { Reply, Request } from '../../../core/models/client.ts';
import type { Json } from '../../../core/models/model.ts';
import type { Handlers, Message, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { type Host, Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import type { Digest, Known, MultiPrimaryMessage, News, Push } from './messages.ts';
import { type Held, merged, type ObjectType } from './objects/object-type.ts';
import { objectTypeOf } from './objects/registry.ts';
import type { MultiPrimaryOptions } from './options.ts';
import { advanced, covers, joined, type Vector } from './vectors.ts';

/**
 * A replica that accepts every update locally and propagates it asynchronously (Terry et al. 1995; DeCandia et al.
 * 2007; Shapiro et al. 2011). Version vectors track which updates each node has, and gossip makes the replicas
 * converge.
 */
export class Replica
  extends Node<MultiPrimaryMessage | Reply, MultiPrimaryOptions>
  implements Handlers<MultiPrimaryMessage | Request>, Timeouts<'Gossip'>
{
  // === State =========================================================================================================

  // Persistent state
  protected readonly objects = this.disk.map<Held>('objects');
  /** The version vector of the updates that the stored objects include. */
  protected readonly vector = this.disk.cell<Vector>(
    'vector',
    this.nodes.map(() => 0),
  );
  /** The highest timestamp of any update that the stored objects include. */
  protected readonly latest = this.disk.cell('latest', 0);
  /**
   * A batch of objects received through gossip. The batch stays on disk until it is fully applied, because applying
   * only some of its objects could violate causality.
   */
  private readonly arriving = this.disk.cell<Pick<News, 'vector' | 'objects'> | null>('arriving', null);

  // Volatile state
  /** Updates that arrived before their dependencies. */
  protected early: { readonly from: NodeId; readonly push: Push }[] = [];
  /** Requests that must wait because their clients have seen updates that this replica lacks. */
  protected waiting: { readonly client: NodeId; readonly request: Request }[] = [];
  /** The latest known version vector of each peer. */
  protected readonly known = new Map<NodeId, Vector>();
  private readonly type: ObjectType;

  constructor(host: Host) {
    super(host);
    const { resolve, model } = this.options;
    this.type = objectTypeOf(resolve, model!);
  }

  override onStart(): void {
    this.applyBatch();
    this.recount();
    this.setTimer('Gossip', this.draw(this.options.gossip));
  }

  // === Clients =======================================================================================================

  /** Serves a request only once this replica has everything that the client has read or written (Terry et al. 1994). */
  onRequest(client: NodeId, request: Request): void {
    if (!this.hasSeen(request)) this.waiting.push({ client, request });
    else if (this.isRead(request)) this.answer(client, request, this.held(request.operation.key));
    else this.update(client, request);
  }

  protected hasSeen({ seen }: Request): boolean {
    return seen === undefined || covers(this.vector.value, (seen as unknown as Known).vector);
  }

  private isRead({ operation }: Request): boolean {
    return this.options.model!.operations[operation.f]!.readOnly;
  }

  protected held(key: string): Held {
    return this.objects.get(key) ?? { vector: this.nodes.map(() => 0), done: {}, content: this.type.empty };
  }

  private update(client: NodeId, request: Request): void {
    const { session, sequence, operation } = request;
    const { key } = operation;
    const before = this.held(key);
    if ((before.done[session] ?? 0) >= sequence) {
      this.mark('duplicate-suppressed');
      this.answer(client, request, before);
      return;
    }
    const time = this.timeOf(request);
    const vector = advanced(this.vector.value, this.id);
    const number = vector[this.id]!;
    const update = { operation, session, sequence, number, time };
    const object = {
      vector: before.vector.map((count, node) => (node === this.id ? number : count)),
      done: { ...before.done, [session]: sequence },
      content: this.type.update(before, { ...update, node: this.id }),
    };
    this.observe({ kind: 'takes:update', ...update, past: before.vector });
    // Persist the timestamp first. If only the object survived a crash, a client could read the object and then
    // overwrite it with an earlier timestamp.
    this.learnTime(time);
    this.objects.set(key, object);
    this.vector.value = vector;
    if (this.options.push) this.broadcast({ type: 'Push', key, object, ...this.knownState() });
    this.answer(client, request, object);
  }

  protected timeOf({ time, seen }: Request): number {
    const { clock } = this.options;
    if (clock === 'wall') return this.wallClock();
    if (clock === 'hybrid') return Math.max(this.wallClock(), this.latest.value + 1);
    return Math.max(time ?? this.wallClock(), ((seen as unknown as Known | undefined)?.time ?? 0) + 1);
  }

  private answer(client: NodeId, { session, sequence, operation }: Request, { vector, content }: Held): void {
    const read = this.options.model!.operations[operation.f]!.readOnly;
    const value: Json = read ? this.options.model!.apply(this.type.value(content), operation).value : null;
    const seen = { vector: joined(this.vector.value, vector), time: this.latest.value };
    this.reply(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value }, seen });
  }

  protected reply(client: NodeId, reply: Reply): void {
    this.send(client, reply);
  }

  // === Remote updates ================================================================================================

  private knownState() {
    return { vector: this.vector.value, time: this.latest.value };
  }

  onPush(from: NodeId, push: Push): void {
    this.recordPeerState(from, push);
    this.early.push({ from, push });
    this.deliverReady();
  }

  /** Applies all deliverable updates and serves the requests that were waiting for them. */
  private deliverReady(): void {
    for (;;) {
      const next = this.early.findIndex(({ from, push }) => this.isReady(from, push));
      if (next === -1) break;
      const [{ from, push }] = this.early.splice(next, 1) as [(typeof this.early)[number]];
      this.merge(push.key, push.object);
      this.vector.value = advanced(this.vector.value, from);
    }
    this.early = this.early.filter(({ from, push }) => push.vector[from]! > this.vector.value[from]!);
    const ready = this.waiting.filter(({ request }) => this.hasSeen(request));
    this.waiting = this.waiting.filter((each) => !ready.includes(each));
    for (const { client, request } of ready) this.onRequest(client, request);
  }

  /**
   * Returns true if this is the sender's next update and, with causal delivery, all its dependencies have been applied.
   */
  protected isReady(from: NodeId, { vector }: Push): boolean {
    const own = this.vector.value;
    if (vector[from] !== own[from]! + 1) return false;
    return !this.options.causal || vector.every((count, node) => node === from || own[node]! >= count);
  }

  protected merge(key: string, other: Held): void {
    const own = this.held(key);
    if (this.isCoveredBy(other, own)) return;
    if (this.isCoveredBy(own, other)) {
      this.objects.set(key, other);
      return;
    }
    this.mark('conflict');
    const both = this.merged(own, other);
    this.observe({ kind: 'merges:versions', key, merged: both, own, other });
    this.objects.set(key, both);
  }

  protected isCoveredBy(one: Held, other: Held): boolean {
    return covers(other.vector, one.vector);
  }

  protected merged(own: Held, other: Held): Held {
    return merged(this.type, own, other);
  }

  // === Gossip ========================================================================================================

  onGossipTimeout(): void {
    const peer = this.peers[Math.floor(this.random() * this.peers.length)];
    if (peer !== undefined) this.send(peer, { type: 'Digest', ...this.knownState() });
    for (const { client, request } of this.waiting.splice(0)) this.redirect(client, request);
    this.collect();
    this.setTimer('Gossip', this.draw(this.options.gossip));
  }

  /** Redirects the client, because a different node may have the updates that the client has seen. */
  private redirect(client: NodeId, { session, sequence }: Request): void {
    this.mark('client-sent-on');
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint: null } });
  }

  onDigest(from: NodeId, digest: Digest): void {
    this.recordPeerState(from, digest);
    if (!covers(digest.vector, this.vector.value)) this.sendMissing(from, digest.vector, true);
    else if (!covers(this.vector.value, digest.vector)) this.send(from, { type: 'Digest', ...this.knownState() });
  }

  /** Sends every object that has updates missing from `vector`. */
  private sendMissing(to: NodeId, vector: Vector, wantsNews: boolean): void {
    const lacking = [...this.objects.keys()].filter((key) => !covers(vector, this.objects.get(key)!.vector));
    const objects = lacking.map((key) => [key, this.objects.get(key)!] as const);
    this.send(to, { type: 'News', ...this.knownState(), objects, wantsNews });
  }

  onNews(from: NodeId, news: News): void {
    this.recordPeerState(from, news);
    if (!covers(this.vector.value, news.vector)) this.mark('caught-up-by-gossip');
    this.arriving.value = { vector: news.vector, objects: news.objects };
    this.applyBatch();
    // Reply only once. Otherwise, the gossip exchange would never end while clients keep writing.
    if (news.wantsNews && !covers(news.vector, this.vector.value)) this.sendMissing(from, news.vector, false);
    this.deliverReady();
  }

  /** Applies the pending gossip batch, including one that a crash interrupted. */
  private applyBatch(): void {
    if (this.arriving.value === null) return;
    const { vector, objects } = this.arriving.value;
    for (const [key, object] of objects) this.merge(key, object);
    this.vector.value = joined(this.vector.value, vector);
    this.arriving.value = null;
  }

  /**
   * Rebuilds the version vector, because an object may survive a crash while the vector that was written after it is
   * lost. Without causal delivery, an object can include a remote update whose predecessors are missing, so only local
   * updates are counted.
   */
  protected recount(): void {
    const held = [...this.objects.keys()].map((key) => this.objects.get(key)!.vector);
    const known = held.reduce(joined, this.vector.value);
    const { causal } = this.options;
    this.vector.value = this.vector.value.map((count, node) => (causal || node === this.id ? known[node]! : count));
  }

  private recordPeerState(
    from: NodeId,
    { vector, time }: Message & { readonly vector: Vector; readonly time: number },
  ): void {
    this.known.set(from, joined(this.known.get(from) ?? vector, vector));
    this.learnTime(time);
  }

  private learnTime(time: number): void {
    if (time > this.latest.value) this.latest.value = time;
  }

  // === Tombstones ====================================================================================================

  private collect(): void {
    if (this.type.collect === undefined) return;
    for (const key of this.objects.keys()) {
      const object = this.objects.get(key)!;
      const { content } = object;
      const rest = this.type.collect(content, (node, number) => this.isKnownToAll(node, number));
      if (rest === content) continue;
      this.mark('tombstones-collected');
      this.objects.set(key, { ...object, content: rest });
    }
  }

  /**
   * Returns true if an update is causally stable: every node has seen it, and this node has received all updates that
   * those nodes had seen at that point. Any older message can then be recognised as stale. Without causal delivery,
   * tombstones are never discarded.
   */
  protected isKnownToAll(node: NodeId, number: number): boolean {
    if (!this.options.causal) return false;
    return this.peers.every((peer) => {
      const known = this.known.get(peer);
      return known !== undefined && known[node]! >= number && covers(this.vector.value, known);
    });
  }

  override status(): Status {
    const values = [...this.objects.keys()]
      .sort()
      .map((key) => [key || 'value', this.type.value(this.held(key).content)]);
    return { ...Object.fromEntries(values), vector: this.vector.value };
  }
}
