import type { Reply, Request } from '../../../core/models/client.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import type {
  Ack,
  ChainMessage,
  Configuration,
  Entry,
  Forward,
  Membership,
  Position,
  Update,
  Version,
  VersionQuery,
} from './messages.ts';
import type { ChainOptions } from './options.ts';

/**
 * The replication state of a follower, which is either this server's successor or a spare server that is copying
 * updates from the tail.
 */
interface Follower {
  readonly session: number;
  /** The number of updates sent to the follower. */
  sent: number;
  /** The history length that the follower last reported. */
  held: number;
  /** The time at which the follower last made progress or updates were last retransmitted to it. */
  movedAt: Microseconds;
}

/**
 * A chain server (van Renesse & Schneider, "Chain Replication for Supporting High Throughput and Availability", 2004).
 * Updates enter at the head and pass from each server to its successor. The tail replies, because every server has an
 * update by the time it reaches the tail.
 */
export class ChainServer
  extends Node<ChainMessage | Reply, ChainOptions>
  implements
    Handlers<Update | Position | Ack | Forward | VersionQuery | Version | Membership | Request>,
    Timeouts<'Report'>
{
  // === State =========================================================================================================

  // Persistent state
  /** The latest configuration that this server knows. The server ignores earlier configurations. */
  protected readonly configuration = this.disk.cell<Configuration>('configuration', {
    number: 1,
    chain: this.nodesOf('replica'),
    isComplete: true,
  });
  protected readonly history = this.disk.log<Entry>('history');

  // Volatile state
  /** The length of the history prefix that is known to have reached the tail. These updates have been applied. */
  protected committed = 0;
  protected readonly machine = new ReplicatedMachine(this.host);
  /** For each master, the send time of the last ping that the master answered with a read lease. */
  protected readonly promises = new Map<NodeId, Microseconds>();
  protected readonly followers = new Map<NodeId, Follower>();

  // Replication from the predecessor
  protected session = 0;
  protected isSynced = false;
  /** The length of the predecessor's history when the replication session began. */
  protected owed = 0;
  /** True once this server has caught up with its predecessor after starting or joining the chain. */
  protected isCaughtUp = false;
  /** Updates that arrived out of order, keyed by index. */
  protected readonly early = new Map<number, Entry>();

  override onStart(): void {
    this.takePlace();
    this.onReportTimeout();
  }

  protected get chain(): readonly NodeId[] {
    return this.configuration.value.chain;
  }

  /** The source of updates: the previous server in the chain, or the tail if this server is a spare. */
  protected get predecessor(): NodeId | null {
    const place = this.chain.indexOf(this.id);
    return place === 0 ? null : this.chain.at(place < 0 ? -1 : place - 1)!;
  }

  protected get isTail(): boolean {
    return this.chain.at(-1) === this.id && this.isComplete();
  }

  /** The head always has the complete history. Other servers must first catch up with their predecessor. */
  protected isComplete(): boolean {
    return this.predecessor === null || this.isCaughtUp;
  }

  // === Configurations ================================================================================================

  /**
   * Pings the masters and reports progress to the predecessor. Both messages are sent periodically, so a lost message
   * is soon replaced.
   */
  onReportTimeout(): void {
    const { number } = this.configuration.value;
    for (const master of this.nodesOf('master')) {
      this.send(master, { type: 'Ping', number, isCaughtUp: this.isComplete(), sentUs: this.now() });
    }
    this.reportPosition();
    this.setTimer('Report', this.options.pingInterval);
  }

  onMembership(from: NodeId, { configuration, servesSince }: Membership): void {
    if (configuration.number > this.configuration.value.number) {
      const wasMember = this.chain.includes(this.id);
      this.configuration.value = configuration;
      if (!wasMember || !configuration.chain.includes(this.id)) this.isCaughtUp = false;
      this.takePlace();
    }
    if (servesSince !== null) this.promises.set(from, Math.max(servesSince, this.promises.get(from) ?? 0));
  }

  protected takePlace(): void {
    const { number, chain } = this.configuration.value;
    const place = chain.indexOf(this.id);
    const roles = ['spare', 'head', place === chain.length - 1 ? 'tail' : 'middle'];
    this.becomes(roles[Math.min(place + 1, 2)]!, { epoch: number });
    this.observe({ kind: 'chain:entered', number, chain });
    this.followers.clear();
    this.beginSession();
    this.commitAsTail();
  }

  // === From the predecessor ==========================================================================================

  /** Asks the predecessor to resume replication from the end of this server's history. */
  protected beginSession(): void {
    this.session = Math.max(this.session + 1, this.now());
    this.isSynced = false;
    this.early.clear();
    this.reportPosition();
  }

  private reportPosition(): void {
    const { predecessor, session, isSynced, committed } = this;
    if (predecessor === null) return;
    const { length } = this.history;
    const lastNumber = this.history.at(length)?.number ?? 0;
    const { number } = this.configuration.value;
    this.send(predecessor, { type: 'Position', number, session, length, lastNumber, isSynced, committed });
  }

  /**
   * Only the current predecessor knows the session number. Messages with a different number come from an earlier chain
   * or from before a restart.
   */
  onUpdate(_from: NodeId, { session, isFirst, after, entries, total }: Update): void {
    if (session !== this.session) return;
    if (isFirst && !this.isSynced) {
      this.truncateTo(after);
      this.isSynced = true;
      this.owed = total;
    }
    entries.forEach((entry, offset) => {
      this.early.set(after + 1 + offset, entry);
    });
    if (!this.isSynced) return;
    this.appendBuffered();
    this.passOn();
    this.catchUp();
  }

  /**
   * Discards the updates after `length`. A server that was declared dead may have updates that no other server
   * received.
   */
  private truncateTo(length: number): void {
    if (this.history.length <= length) return;
    this.mark('history-truncated');
    this.history.truncate(length);
  }

  private appendBuffered(): void {
    for (const index of this.early.keys()) if (index <= this.history.length) this.early.delete(index);
    for (const [index, entry] of [...this.early].sort(([a], [b]) => a - b)) {
      if (!this.follows(index)) return;
      this.history.append(entry);
    }
  }

  protected follows(index: number): boolean {
    return index === this.history.length + 1;
  }

  // === To the successor ==============================================================================================

  onPosition(from: NodeId, position: Position): void {
    const { number, session, length, committed } = position;
    if (number !== this.configuration.value.number || !this.isFollowedBy(from)) return;
    const follower = this.followers.get(from);
    if (follower?.session !== session) {
      this.begin(from, position);
    } else if (position.isSynced && (length > follower.held || length === follower.sent)) {
      follower.held = length;
      follower.movedAt = this.now();
    } else if (this.now() - follower.movedAt >= 3 * this.options.pingInterval) {
      // The follower has stalled, so a message was probably lost.
      this.begin(from, position);
    }
    this.commitUpTo(committed);
  }

  private isFollowedBy(other: NodeId): boolean {
    const place = this.chain.indexOf(this.id);
    if (place < 0) return false;
    return place === this.chain.length - 1 ? !this.chain.includes(other) : this.chain[place + 1] === other;
  }

  private begin(node: NodeId, { session, length, isSynced, ...position }: Position): void {
    const sent = isSynced ? length : this.lastSent(length, position.lastNumber);
    const follower = { session, sent, held: length, movedAt: this.now() };
    this.followers.set(node, follower);
    if (length < this.history.length) this.mark('history-passed-on');
    this.sendUpdates(node, follower, !isSynced);
  }

  /** A new successor resumes from the last entry that both histories share. */
  protected lastSent(length: number, lastNumber: number): number {
    return this.lastCommon(length, lastNumber);
  }

  /**
   * Returns the length of the prefix that two histories share. Configuration numbers never decrease along a history,
   * and each configuration has one head, so these numbers are enough to identify the common prefix.
   */
  protected lastCommon(length: number, lastNumber: number): number {
    let index = Math.min(length, this.history.length);
    while (index > 0 && this.history.at(index)!.number > lastNumber) index -= 1;
    return index;
  }

  protected passOn(): void {
    for (const [node, follower] of this.followers) {
      if (follower.sent < this.history.length) this.sendUpdates(node, follower, false);
    }
  }

  private sendUpdates(node: NodeId, follower: Follower, isFirst: boolean): void {
    const { session, sent } = follower;
    const total = this.history.length;
    for (let after = sent; after < total || (isFirst && after === sent); after += this.options.batch) {
      const entries = this.history.slice(after + 1, after + this.options.batch);
      this.send(node, { type: 'Update', session, isFirst: isFirst && after === sent, after, entries, total });
      if (total === sent) break;
    }
    follower.sent = total;
  }

  // === Commit ========================================================================================================

  override onDurable(): void {
    this.catchUp();
  }

  /** A new tail serves reads from its durable history, so it must first persist every acknowledged update. */
  private catchUp(): void {
    if (this.isSynced && this.history.durableLength >= this.owed) this.isCaughtUp = true;
    this.commitAsTail();
  }

  /** An update that is durable on the tail is durable on every server in the chain. */
  protected commitAsTail(): void {
    if (this.isTail) this.commitUpTo(this.history.durableLength);
  }

  protected commitUpTo(index: number): void {
    const last = Math.min(index, this.history.length);
    if (last <= this.committed) return;
    this.committed = last;
    this.observe({ kind: 'commit', index: last, epoch: this.configuration.value.number });
    while (this.machine.applied < last) {
      const next = this.machine.applied + 1;
      const { client, request } = this.history.at(next)!;
      // Only the tail replies; replies from other servers would be duplicates.
      if (this.isTail) this.machine.answerWhenApplied(next, client);
      this.machine.apply(next, request);
    }
    if (this.options.reads === 'any') this.acknowledge();
  }

  private acknowledge(): void {
    const { predecessor } = this;
    if (predecessor === null || !this.chain.includes(this.id)) return;
    this.send(predecessor, { type: 'Ack', committed: this.committed });
  }

  /**
   * A delayed Ack message is still valid, because its sender received the acknowledged updates from this server and
   * commits are never undone.
   */
  onAck(_from: NodeId, { committed }: Ack): void {
    this.commitUpTo(committed);
  }

  // === Clients =======================================================================================================

  onRequest(client: NodeId, request: Request): void {
    if (this.tryHandle(client, request)) return;
    const target = this.machine.isRead(request) ? this.chain.at(-1)! : this.chain[0]!;
    if (target === this.id) this.machine.redirect(client, request, null);
    else this.send(target, { type: 'Forward', client, request });
  }

  onForward(_from: NodeId, { client, request, isOrdered }: Forward): void {
    if (isOrdered) this.order(client, request);
    else this.tryHandle(client, request);
  }

  private tryHandle(client: NodeId, request: Request): boolean {
    return this.machine.isRead(request) ? this.read(client, request) : this.order(client, request);
  }

  /** Appends a request to the history, if this server is the head. */
  private order(client: NodeId, request: Request): boolean {
    if (this.chain[0] !== this.id) return false;
    this.history.append({ number: this.configuration.value.number, client, request });
    this.passOn();
    this.commitAsTail();
    return true;
  }

  private read(client: NodeId, request: Request): boolean {
    if (!this.mayAnswerReads()) return false;
    if (!this.isSureOfItsPlace()) {
      // A server without a lease sends the read down the chain like an update. Updates need no lease, so the chain can
      // still serve reads while the masters are down.
      if (!this.order(client, request))
        this.send(this.chain[0]!, { type: 'Forward', client, request, isOrdered: true });
    } else if (this.isTail || !this.isDirty(request)) {
      this.machine.answerRead(client, request);
    } else {
      this.mark('version-asked-for');
      const { number } = this.configuration.value;
      this.send(this.chain.at(-1)!, { type: 'VersionQuery', number, client, request });
    }
    return true;
  }

  protected mayAnswerReads(): boolean {
    return this.options.reads === 'any' ? this.chain.includes(this.id) && this.isComplete() : this.isTail;
  }

  /**
   * Returns true if this server holds leases from a majority of the masters. The paper assumes fail-stop servers, but
   * here a slow or partitioned server may be replaced without knowing it. Before a master removes a server, it waits at
   * least `deadAfter` after the last ping that it acknowledged.
   */
  protected isSureOfItsPlace(): boolean {
    const { deadAfter, clockBound } = this.options;
    const since = this.now() - Math.floor((deadAfter * (1 - clockBound)) / (1 + clockBound));
    let promised = 0;
    for (const sentUs of this.promises.values()) if (sentUs > since) promised += 1;
    return promised >= majorityOf(this.nodesOf('master').length);
  }

  /** Returns true if the object being read has updates that are not known to be committed. */
  protected isDirty({ operation }: Request): boolean {
    const { perKey } = this.options.model!;
    const open = this.history.slice(this.committed + 1, this.history.length);
    return open.some(({ request }) => !perKey || request.operation.key === operation.key);
  }

  /** Ignores queries from other configurations, in which the same index may refer to a different update. */
  onVersionQuery(from: NodeId, { number, client, request }: VersionQuery): void {
    if (number !== this.configuration.value.number || !this.isTail || !this.isSureOfItsPlace()) return;
    this.send(from, { type: 'Version', committed: this.committed, client, request });
  }

  onVersion(_from: NodeId, { committed, client, request }: Version): void {
    this.commitUpTo(committed);
    this.machine.answerRead(client, request);
  }

  override status(): Status {
    const { number, chain } = this.configuration.value;
    return {
      configuration: number,
      chain,
      history: this.history.length,
      durable: this.history.durableLength,
      committed: this.committed,
      isCaughtUp: this.isComplete(),
    };
  }
}
