import type { Reply } from '../../../core/models/client.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { RaftMessage } from './messages.ts';

/**
 * Implements `leaderSync: parallel`, as in the loop of etcd's `raftNode.start`. A leader sends new entries and then
 * syncs them, so its followers sync at the same time (thesis, section 10.2.1). The loop blocks during the sync: it
 * sends nothing else, and its clock does not tick.
 *
 * The early send is safe, because a leader counts its own copy of an entry only once that copy is durable.
 */
export class SyncLoop extends Feature {
  /** When the current sync began, or null if the whole log is durable. */
  private syncingSince: Microseconds | null = null;
  /** The messages that wait for the current sync. */
  private held: { readonly to: NodeId; readonly message: RaftMessage | Reply }[] = [];
  /** The time in which the clock did not tick, since `takeLostTime` was last called. */
  private lostUs: Microseconds = 0;
  private lostCountedUntil: Microseconds = Number.NEGATIVE_INFINITY;

  /** A leader that has missed a tick does not learn of its successor, and still claims to lead (etcd, issue 13527). */
  get isStuck(): boolean {
    if (this.raft.role !== 'leader' || this.syncingSince === null) return false;
    return this.host.now() - this.syncingSince > this.options.heartbeat;
  }

  /** A disk that syncs in no time never calls `onDurable`, so its writes start no sync. */
  noteAppended(): void {
    const { log } = this.raft;
    if (log.durableLength < log.length) this.syncingSince ??= this.host.now();
  }

  /** Sends a leader's message with the next iteration of the loop. */
  send(to: NodeId, message: RaftMessage | Reply): void {
    const isBlocked = this.syncingSince !== null && this.syncingSince < this.host.now();
    if (isBlocked) this.held.push({ to, message });
    else this.host.sendUnforced(to, message);
  }

  onDurable(): void {
    const { log } = this.raft;
    this.countLostTime();
    this.syncingSince = log.durableLength < log.length ? this.host.now() : null;
    for (const { to, message } of this.held) this.host.sendUnforced(to, message);
    this.held = [];
  }

  /** Returns the time by which the syncs have delayed the leader's clock since the previous call. */
  takeLostTime(): Microseconds {
    this.countLostTime();
    const { lostUs } = this;
    this.lostUs = 0;
    return lostUs;
  }

  /** The first tick of a sync is only delayed. Later ones are dropped. */
  private countLostTime(): void {
    if (!this.isStuck) return;
    const now = this.host.now();
    this.lostUs += now - Math.max(this.syncingSince! + this.options.heartbeat, this.lostCountedUntil);
    this.lostCountedUntil = now;
  }
}
