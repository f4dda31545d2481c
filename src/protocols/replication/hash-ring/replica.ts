import type { Reply, Request, Result } from '../../../core/models/client.ts';
import type { Operation } from '../../../core/models/model.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { Numbered } from '../../../core/protocol/retransmitter.ts';
import { IDLE, type Reconfigure } from '../../../core/sim/membership.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { carryOut, type Entries, entryOf, newerThan } from './entries.ts';
import {
  type Copy,
  type Fetch,
  type Fetched,
  type Forward,
  type Layout,
  type News,
  NO_LAYOUT,
  type Noted,
  type Question,
  type Range,
  type RingMessage,
  replacedRanges,
  type Store,
  type Stored,
} from './messages.ts';
import type { HashRingOptions } from './options.ts';
import { rangeOf } from './placement.ts';

/** A node's local copy of a range. */
export interface Held {
  /** The highest epoch that this node has seen for the range. The node rejects requests from earlier epochs. */
  readonly epoch: number;
  readonly entries: Entries;
}

/** A Copy message for a range that this node does not yet store, together with the sender of the message. */
interface CopyFrom {
  readonly owner: NodeId;
  readonly copy: Numbered<Copy>;
}

interface PendingRequest {
  readonly client: NodeId;
  readonly request: Request;
}

/**
 * A request from a range owner to other nodes. The request stays pending until all those nodes have responded or the
 * range enters a new epoch.
 */
interface Round {
  readonly question: Numbered<Question>;
  readonly open: Set<NodeId>;
  /** The number of further responses needed for a quorum. */
  missing: number;
  /** The client operation and its result, or null for a handover. */
  readonly operation: (PendingRequest & { readonly result: Result }) | null;
}

/**
 * Stores key ranges and owns some of them. An owner executes client requests and replies once a majority of the
 * replicas has the result. A new owner first fetches the range from a majority of the previous replicas.
 */
export class Replica
  extends Node<RingMessage | Numbered<Question> | Reply | Reconfigure, HashRingOptions>
  implements
    Handlers<News | Noted | Numbered<Fetch | Copy | Store> | Fetched | Stored | Forward | Request | Reconfigure>,
    Timeouts<'Report' | 'Retry'>,
    Timeouts<'Copied', CopyFrom>
{
  // === State =========================================================================================================

  // Persistent state
  protected readonly layout = this.disk.cell<Layout>('layout', NO_LAYOUT);
  /** This node's local copy of each range. */
  protected readonly held = this.disk.map<Held, number>('held');

  // Volatile state
  /** The membership that this node last reported to the simulator. */
  private announced: readonly NodeId[] = [];
  /** The ranges that this node currently serves. */
  protected readonly served = new Set<number>();
  protected readonly rounds = new Map<number, Round>();
  private latest = 0;
  /** Requests that this node cannot yet serve or forward, keyed by session. */
  private readonly waiting = new Map<number, PendingRequest>();
  /** The range copies that this node is currently loading, keyed by range and epoch. */
  private readonly copying = new Set<string>();

  override onStart(): void {
    // This node may have been replaced while it was down, so it contacts the other replicas before serving clients.
    if (this.layout.value.number > 0) for (const range of this.enter([])) this.takeOver(range);
    this.onReportTimeout();
  }

  protected rangeAt(range: number): Range {
    return this.layout.value.ranges[range]!;
  }

  protected heldOf(range: number): Held {
    return this.held.get(range) ?? { epoch: 0, entries: {} };
  }

  // === The coordinator ===============================================================================================

  onReportTimeout(): void {
    for (const coordinator of this.nodesOf('coordinator')) {
      this.send(coordinator, { type: 'Ping', number: this.layout.value.number, sentUs: this.now() });
    }
    this.setTimer('Report', this.options.pingInterval);
  }

  /** Forwards the request to the coordinator, because an operator may contact any node. */
  onReconfigure(_from: NodeId, change: Reconfigure): void {
    for (const coordinator of this.nodesOf('coordinator')) this.send(coordinator, change);
  }

  onNews(_from: NodeId, { layout }: News): void {
    const { number, ranges } = this.layout.value;
    if (layout.number <= number) return;
    this.layout.value = layout;
    const own = this.enter(ranges);
    // When the cluster starts with its first layout, no data exists yet, so there is nothing to fetch.
    if (layout.number === 1) this.serve(own);
    else for (const range of own) this.takeOver(range);
    this.dropTransferred();
    this.takeWaiting();
  }

  /** Adopts the current layout and returns the ranges that this node owns in a new epoch. */
  private enter(before: readonly Range[]): readonly number[] {
    const { number, members, ranges } = this.layout.value;
    if (members.join() !== this.announced.join()) {
      this.announced = members;
      this.observe({ kind: 'configuration', index: number, members: [...members, ...this.nodesOf('coordinator')] });
      this.becomes(members.includes(this.id) ? 'member' : IDLE, { epoch: 0 });
    }
    const changed = replacedRanges(before, ranges).filter((range) => ranges[range]!.epoch !== before[range]?.epoch);
    this.stopServing(changed);
    return changed.filter((range) => ranges[range]!.holders[0] === this.id);
  }

  /**
   * Stops serving the ranges whose epoch has changed, abandons their quorum rounds, and requeues the pending client
   * requests.
   */
  private stopServing(changed: readonly number[]): void {
    const ranges = changed.filter((range) => this.served.delete(range));
    if (ranges.length > 0) this.observe({ kind: 'ring:rests', ranges });
    if (changed.length === 0) return;
    const abandoned = new Set(changed);
    for (const [number, { question, operation, missing }] of this.rounds) {
      if (!abandoned.has(question.range)) continue;
      this.rounds.delete(number);
      if (operation !== null && missing > 0) this.keepWaiting(operation);
    }
  }

  private serve(ranges: readonly number[]): void {
    const begun = ranges.filter((range) => !this.served.has(range));
    if (begun.length === 0) return;
    for (const range of begun) this.served.add(range);
    this.observe({ kind: 'ring:serves', ranges: begun });
    this.takeWaiting();
  }

  /** Deletes the ranges that have been fully transferred to other nodes. */
  private dropTransferred(): void {
    for (const range of [...this.held.keys()]) {
      const { epoch, entries } = this.heldOf(range);
      const now = this.rangeAt(range);
      if (now.epoch < epoch || !this.isGone(now) || Object.keys(entries).length === 0) continue;
      this.mark('range-dropped');
      this.held.set(range, { epoch: now.epoch, entries: {} });
    }
  }

  protected isGone({ holders, isWhole }: Range): boolean {
    return isWhole && !holders.includes(this.id);
  }

  // === Handover ======================================================================================================

  /**
   * Starts a handover. The previous owner is fenced off once a majority of the previous replicas have received the
   * Fetch message.
   */
  protected takeOver(range: number): void {
    const { epoch, holders, from } = this.rangeAt(range);
    if (this.takeIn(range, epoch, {})) this.ask({ type: 'Fetch', range, epoch }, from ?? holders);
  }

  onFetch(from: NodeId, { range, epoch, number }: Numbered<Fetch>): void {
    if (!this.takeIn(range, epoch, {})) return;
    this.send(from, { type: 'Fetched', number, entries: this.heldOf(range).entries });
  }

  onFetched(from: NodeId, { number, entries }: Fetched): void {
    const round = this.rounds.get(number);
    if (round === undefined) return;
    this.takeIn(round.question.range, round.question.epoch, entries);
    this.recordResponse(from, number);
  }

  protected copyToOthers(range: number): void {
    const { epoch, holders, from } = this.rangeAt(range);
    const { entries } = this.heldOf(range);
    this.ask({ type: 'Copy', range, epoch, entries, from: from ?? holders }, holders);
  }

  onCopy(owner: NodeId, copy: Numbered<Copy>): void {
    const { range, epoch, from } = copy;
    const name = `${range} ${epoch}`;
    if (from.includes(this.id)) {
      this.onStore(owner, copy);
    } else if (!this.copying.has(name)) {
      this.copying.add(name);
      this.work('Copied', this.options.copyTime, { owner, copy });
    }
  }

  onCopiedTimeout({ owner, copy }: CopyFrom): void {
    this.copying.delete(`${copy.range} ${copy.epoch}`);
    this.onStore(owner, copy);
  }

  onNoted(from: NodeId, { number }: Noted): void {
    this.recordResponse(from, number);
  }

  // === Replication ===================================================================================================

  onStore(from: NodeId, { range, epoch, entries, number }: Numbered<Store | Copy>): void {
    if (this.takeIn(range, epoch, entries)) this.send(from, { type: 'Stored', number });
  }

  onStored(from: NodeId, { number }: Stored): void {
    this.recordResponse(from, number);
  }

  /** Merges entries into the local copy. Returns false if this node has already seen a later epoch. */
  protected takeIn(range: number, epoch: number, entries: Entries): boolean {
    const held = this.heldOf(range);
    if (epoch < held.epoch) return false;
    const newer = newerThan(entries, held.entries);
    if (epoch > held.epoch || Object.keys(newer).length > 0) {
      this.held.set(range, { epoch, entries: { ...held.entries, ...newer } });
    }
    return true;
  }

  // === Quorum rounds =================================================================================================

  private ask(question: Question, nodes: readonly NodeId[], operation: Round['operation'] = null): void {
    // Round numbers are derived from the clock so that they keep increasing across restarts. Responses to earlier
    // rounds may still be in flight.
    this.latest = Math.max(this.latest + 1, this.now());
    const numbered = { ...question, number: this.latest };
    const open = new Set(nodes.filter((node) => node !== this.id));
    const missing = this.needed(nodes, operation?.request.operation ?? null) - (nodes.includes(this.id) ? 1 : 0);
    if (this.rounds.size === 0) this.setTimer('Retry', this.options.retryTimeout);
    const round = { question: numbered, open, missing, operation };
    this.rounds.set(this.latest, round);
    for (const node of open) this.send(node, numbered);
    if (missing === 0) this.advance(round);
  }

  /**
   * Returns the quorum size. Any two majorities intersect. `operation` is the client operation, or null for a handover.
   */
  protected needed(nodes: readonly NodeId[], _operation: Operation | null): number {
    return majorityOf(nodes.length);
  }

  onRetryTimeout(): void {
    for (const { question, open } of this.rounds.values()) for (const node of open) this.send(node, question);
    if (this.rounds.size > 0) this.setTimer('Retry', this.options.retryTimeout);
  }

  private recordResponse(from: NodeId, number: number): void {
    const round = this.rounds.get(number);
    if (round === undefined || !round.open.delete(from)) return;
    round.missing -= 1;
    this.advance(round);
  }

  private advance({ question, open, missing, operation }: Round): void {
    const { type, range, number } = question;
    const hasEnough = missing === 0;
    const hasAll = open.size === 0;
    if (hasAll || (type === 'Fetch' && hasEnough)) this.rounds.delete(number);
    if (type === 'Copy') {
      if (hasEnough || hasAll) this.report(range, hasAll);
    } else if (hasEnough) {
      if (type === 'Fetch') this.copyToOthers(range);
      else if (type === 'Ready') this.serve([range]);
      else this.answer(operation!);
    }
  }

  /**
   * The coordinator must record the new epoch before the owner serves clients in that epoch. Otherwise a later owner
   * could fetch the range from replicas that lack the new writes.
   */
  private report(range: number, isWhole: boolean): void {
    const { epoch, from, isWhole: isKnown } = this.rangeAt(range);
    if (from === null) this.serve([range]);
    if (from !== null || (isWhole && !isKnown)) {
      this.ask({ type: 'Ready', range, epoch, isWhole }, this.nodesOf('coordinator'));
    }
  }

  // === Clients =======================================================================================================

  onRequest(client: NodeId, request: Request): void {
    this.take({ client, request });
  }

  onForward(_from: NodeId, { number, ...asked }: Forward): void {
    // Queue the request if the sender has a newer layout. Otherwise, two nodes with different layouts would forward the
    // request back and forth.
    if (this.layout.value.number < number) this.keepWaiting(asked);
    else this.take(asked);
  }

  private take({ client, request }: PendingRequest): void {
    const range = rangeOf(request.operation.key, this.options.ranges);
    const { number, ranges } = this.layout.value;
    const owner = ranges[range]?.holders[0] ?? this.id;
    if (this.served.has(range)) this.carryOut(range, { client, request });
    else if (owner === this.id) this.keepWaiting({ client, request });
    else this.send(owner, { type: 'Forward', number, client, request });
  }

  private keepWaiting({ client, request }: PendingRequest): void {
    this.waiting.set(request.session, { client, request });
  }

  private takeWaiting(): void {
    const waiting = [...this.waiting.values()];
    this.waiting.clear();
    for (const asked of waiting) this.take(asked);
  }

  /**
   * Before every reply, even a reply to a read, the owner waits for a new acknowledgement from a majority of the
   * replicas. Reads therefore need no lease, and a replaced owner cannot reply.
   */
  private carryOut(range: number, { client, request }: PendingRequest): void {
    const { key } = request.operation;
    const { epoch, holders } = this.rangeAt(range);
    const { entry, result } = carryOut(this.options.model!, entryOf(this.heldOf(range).entries, key), request, epoch);
    const entries = entry === undefined ? {} : { [key]: entry };
    if (!this.takeIn(range, epoch, entries)) {
      // A newer owner has already fenced off this node. Queue the request until the new layout arrives.
      this.keepWaiting({ client, request });
      return;
    }
    // Stop retransmitting earlier versions of this key that have reached a quorum, because lagging replicas need only
    // the latest version.
    for (const [number, { operation, missing }] of this.rounds) {
      if (missing <= 0 && operation?.request.operation.key === key) this.rounds.delete(number);
    }
    this.ask({ type: 'Store', range, epoch, entries }, holders, { client, request, result });
  }

  private answer({
    client,
    request: { session, sequence },
    result,
  }: PendingRequest & { readonly result: Result }): void {
    this.send(client, { type: 'Reply', session, sequence, result });
  }

  override status(): Status {
    const { number, ranges } = this.layout.value;
    const holds = ranges.filter(({ holders }) => holders.includes(this.id)).length;
    return { layout: number, holds, serves: this.served.size };
  }
}
