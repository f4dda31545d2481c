import type { Reply } from '../../../core/models/client.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Entry, Position, PrimaryBackupMessage, Replicate, ReplicateAck, Transfer } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';

/** A state transfer in progress. The state arrives in chunks and is installed atomically. */
interface Incoming {
  readonly from: NodeId;
  readonly view: number;
  /** Grows in place, because a copy for each chunk would take quadratic time. */
  readonly entries: Entry[];
  readonly installed: boolean;
}

/**
 * The backup role of a replica. A backup accepts updates from the primary of the latest view and rejects updates from
 * earlier views.
 */
export abstract class Backup extends Node<PrimaryBackupMessage | Reply, PrimaryBackupOptions> {
  /** The latest view that this replica has seen. Messages from earlier views are rejected. */
  protected readonly viewNumber = this.disk.cell('view', 0);
  protected readonly log = this.disk.log<Entry>('log');

  /** The primary of that view, if known. */
  protected primary: NodeId | null = null;
  protected committed = 0;
  protected readonly machine = new ReplicatedMachine(this.host);
  protected incoming: Incoming | null = null;

  protected get position(): Position {
    return { view: this.viewAt(this.log.length), length: this.log.length };
  }

  protected viewAt(index: number): number {
    return this.log.at(index)?.view ?? 0;
  }

  /**
   * Only the view number is persisted. After a restart, the replica gets the members of the view from the view service.
   */
  protected enterView(number: number): void {
    if (number <= this.viewNumber.value) return;
    this.viewNumber.value = number;
    this.primary = null;
    this.incoming = null;
  }

  /** Switches to the backup role, because the view has a different primary or none. */
  protected abstract followAlong(): void;

  // === Updates =============================================================================================================

  onReplicate(from: NodeId, message: Replicate): void {
    if (!this.accepts(from, message)) return;
    const { previous, entries, committed, exchange } = message;
    if (!this.holds(previous.length, previous.view)) {
      this.mark('gap-found');
      this.acknowledge(from, exchange, { position: this.position });
      return;
    }
    this.store(previous.length, entries);
    const held = previous.length + entries.length;
    this.commitUpTo(Math.min(committed, held));
    this.acknowledge(from, exchange, { held });
  }

  private acknowledge(primary: NodeId, exchange: number, what: Partial<ReplicateAck>): void {
    const nothing = { held: null, position: null, refused: false, received: null };
    this.send(primary, { type: 'ReplicateAck', view: this.viewNumber.value, ...nothing, ...what, exchange });
  }

  /** Fencing: rejects a message from an earlier view and notifies its sender. */
  protected accepts(from: NodeId, { view, entries, exchange }: Replicate | Transfer): boolean {
    if (view < this.viewNumber.value && this.options.fencing) {
      this.mark('fenced-off');
      this.acknowledge(from, exchange, { refused: true });
      return false;
    }
    this.enterView(view);
    if (entries.length > 0) this.observe({ kind: 'replica:update', view });
    if (view === this.viewNumber.value) {
      this.primary = from;
      this.followAlong();
    }
    return true;
  }

  /** Each view has only one primary, so if two logs match at an entry, they also match at all earlier entries. */
  protected holds(index: number, view: number): boolean {
    return index <= this.log.length && this.viewAt(index) === view;
  }

  protected store(after: number, entries: readonly Entry[]): void {
    entries.forEach((entry, offset) => {
      const index = after + 1 + offset;
      if (index <= this.log.length && this.viewAt(index) !== entry.view) this.truncateTo(index - 1);
      if (index > this.log.length) this.log.append(entry);
    });
  }

  /**
   * Drops entries that conflict with the primary's log. In asynchronous mode, some of those entries may already have
   * been applied. The state machine is then rebuilt from scratch.
   */
  protected truncateTo(length: number): void {
    if (this.log.length <= length) return;
    this.mark('log-truncated');
    this.log.truncate(length);
    if (this.machine.applied <= length) return;
    this.mark('applied-updates-lost');
    this.committed = 0;
    this.machine.restore(0, null);
  }

  // === Committing and applying =======================================================================================

  protected commitUpTo(index: number): void {
    const last = Math.min(index, this.log.length);
    if (last <= this.committed) return;
    this.committed = last;
    this.observe({ kind: 'commit', index: last, epoch: this.viewNumber.value });
    while (this.machine.applied < last) {
      const next = this.machine.applied + 1;
      this.machine.apply(next, this.log.at(next)!.command);
    }
  }

  // === State transfer ================================================================================================

  /**
   * Receives a chunk of a state transfer. The existing log is kept until the last chunk arrives, because a failover may
   * still need it.
   */
  onTransfer(from: NodeId, message: Transfer): void {
    if (!this.accepts(from, message)) return;
    const { view, previous, entries, total, exchange } = message;
    const same = this.incoming?.from === from && this.incoming.view === view ? this.incoming : null;
    const known = this.before(previous, same?.entries ?? []);
    // A primary's log only grows within a view. A stale or out-of-order chunk is ignored, and the reply indicates where
    // to resume.
    const adds = previous.length <= known.length && previous.length + entries.length > known.length;
    if (adds) for (const [offset, entry] of entries.entries()) known[previous.length + offset] = entry;
    const isWhole = known.length >= total;
    const isNew = adds || same === null || !same.installed;
    this.incoming = { from, view, entries: known, installed: isWhole };
    if (isWhole && isNew) this.install(known);
    this.acknowledge(from, exchange, { held: isWhole ? known.length : null, received: known.length });
  }

  /** Returns the entries received so far, or the local log prefix if it is longer and matches the primary's. */
  private before({ length, view }: Position, received: Entry[]): Entry[] {
    return received.length < length && this.holds(length, view) ? [...this.log.slice(1, length)] : received;
  }

  /**
   * Truncates only conflicting entries. A longer log is kept, because a delayed chunk of an earlier transfer may
   * contain fewer entries than this backup has acknowledged.
   */
  private install(entries: readonly Entry[]): void {
    this.mark('state-transferred');
    this.store(0, entries);
  }
}
