import type { Reply, Request } from '../../models/client.js';
import type { Json } from '../../models/model.js';
import type { Handlers, Message, NodeId, Timeouts } from '../../sim/message.js';
import { type Host, Node } from '../../sim/node.js';
import type { Status } from '../../sim/world.js';
import type { Digest, Known, MultiPrimaryMessage, News, Push } from './messages.js';
import { type Held, merged, type ObjectType } from './objects/object-type.js';
import { objectTypeOf } from './objects/registry.js';
import type { MultiPrimaryOptions } from './options.js';
import { advanced, covers, joined, type Vector } from './vectors.js';

/**
 * A replica that takes every update at once and tells the others afterwards (Terry et al. 1995; DeCandia et al. 2007; Shapiro et
 * al. 2011). Version vectors say who knows what, and gossip makes all alike.
 */
export class Replica
  extends Node<MultiPrimaryMessage | Reply, MultiPrimaryOptions>
  implements Handlers<MultiPrimaryMessage | Request>, Timeouts<'Gossip'>
{
  // === State ===============================================================================================================

  // Persistent state
  protected readonly objects = this.disk.map<Held>('objects');
  /** Which updates are in these objects. */
  protected readonly vector = this.disk.cell<Vector>(
    'vector',
    this.nodes.map(() => 0),
  );
  /** The latest time that any of them has. */
  protected readonly latest = this.disk.cell('latest', 0);
  /** What it was sent at once, until all of it is taken in: one object without the others may be an answer without its question. */
  private readonly arriving = this.disk.cell<Pick<News, 'vector' | 'objects'> | null>('arriving', null);

  // Volatile state
  /** Updates that came before something that they follow. */
  protected early: { readonly from: NodeId; readonly push: Push }[] = [];
  /** Clients that have seen more than is here. */
  protected waiting: { readonly client: NodeId; readonly request: Request }[] = [];
  /** What others are known to know. */
  protected readonly known = new Map<NodeId, Vector>();
  private readonly type: ObjectType;

  constructor(host: Host) {
    super(host);
    const { resolve, model } = this.options;
    this.type = objectTypeOf(resolve, model!);
  }

  override onStart(): void {
    this.takeIn();
    this.recount();
    this.setTimer('Gossip', this.draw(this.options.gossip));
  }

  // === Clients =============================================================================================================

  /** Whatever a client has read or written is there when it is answered, whichever node it asks (Terry et al. 1994). */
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
    // The time first: where a crash leaves only the object, its readers would write over it with an earlier one.
    this.learnTime(time);
    this.objects.set(key, object);
    this.vector.value = vector;
    if (this.options.push) this.broadcast({ type: 'Push', key, object, ...this.whatIsKnown() });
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

  // === Updates of others ===================================================================================================

  private whatIsKnown() {
    return { vector: this.vector.value, time: this.latest.value };
  }

  onPush(from: NodeId, push: Push): void {
    this.hear(from, push);
    this.early.push({ from, push });
    this.goOn();
  }

  /** Takes in what can be by now, and answers who waited for it. */
  private goOn(): void {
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

  /** It is the next update of its node; and where that matters, all that this node had seen is here. */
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

  // === Gossip ==============================================================================================================

  onGossipTimeout(): void {
    const peer = this.peers[Math.floor(this.random() * this.peers.length)];
    if (peer !== undefined) this.send(peer, { type: 'Digest', ...this.whatIsKnown() });
    for (const { client, request } of this.waiting.splice(0)) this.sendOn(client, request);
    this.collect();
    this.setTimer('Gossip', this.draw(this.options.gossip));
  }

  /** Another node may have what this client has seen. */
  private sendOn(client: NodeId, { session, sequence }: Request): void {
    this.mark('client-sent-on');
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint: null } });
  }

  onDigest(from: NodeId, digest: Digest): void {
    this.hear(from, digest);
    if (!covers(digest.vector, this.vector.value)) this.tell(from, digest.vector, true);
    else if (!covers(this.vector.value, digest.vector)) this.send(from, { type: 'Digest', ...this.whatIsKnown() });
  }

  /** Sends all objects with something that the other one does not know of. */
  private tell(to: NodeId, vector: Vector, wantsNews: boolean): void {
    const lacking = [...this.objects.keys()].filter((key) => !covers(vector, this.objects.get(key)!.vector));
    const objects = lacking.map((key) => [key, this.objects.get(key)!] as const);
    this.send(to, { type: 'News', ...this.whatIsKnown(), objects, wantsNews });
  }

  onNews(from: NodeId, news: News): void {
    this.hear(from, news);
    if (!covers(this.vector.value, news.vector)) this.mark('caught-up-by-gossip');
    this.arriving.value = { vector: news.vector, objects: news.objects };
    this.takeIn();
    // While clients write there is always something new: the two would never come to an end.
    if (news.wantsNews && !covers(news.vector, this.vector.value)) this.tell(from, news.vector, false);
    this.goOn();
  }

  /** Takes in what has arrived, also if a crash has left the beginning of that. */
  private takeIn(): void {
    if (this.arriving.value === null) return;
    const { vector, objects } = this.arriving.value;
    for (const [key, object] of objects) this.merge(key, object);
    this.vector.value = joined(this.vector.value, vector);
    this.arriving.value = null;
  }

  /**
   * A crash may have left an object without the vector that was written after it. Without causal delivery an object can also hold an
   * update of another node whose forerunners are missing: then only its own updates count.
   */
  protected recount(): void {
    const held = [...this.objects.keys()].map((key) => this.objects.get(key)!.vector);
    const known = held.reduce(joined, this.vector.value);
    const { causal } = this.options;
    this.vector.value = this.vector.value.map((count, node) => (causal || node === this.id ? known[node]! : count));
  }

  private hear(from: NodeId, { vector, time }: Message & { readonly vector: Vector; readonly time: number }): void {
    this.known.set(from, joined(this.known.get(from) ?? vector, vector));
    this.learnTime(time);
  }

  private learnTime(time: number): void {
    if (time > this.latest.value) this.latest.value = time;
  }

  // === Tombstones ==========================================================================================================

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
   * Every node has seen the update, and this one all that they had seen by then: so whatever still comes from before that is known to
   * be old. Without causal delivery it is not, and tombstones stay.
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
