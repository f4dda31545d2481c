import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { PrimaryBackupOptions } from './options.ts';

/** The oldest request to a replica that has no response yet. */
interface Unanswered {
  sinceUs: Microseconds;
  /** The request leaves only when the primary's log is durable up to this length. */
  readonly logLength: number;
}

/** Tracks the primary's replication connections, for the options `minReplicas`, `dropDisconnected` and `disconnectAfter`. */
export class Connections {
  private readonly host: Host;
  private readonly options: PrimaryBackupOptions;
  private readonly acknowledgedUs = new Map<NodeId, Microseconds>();
  private readonly closed = new Set<NodeId>();
  private readonly unanswered = new Map<NodeId, Unanswered>();
  private readonly timeoutUs: Microseconds | null;

  constructor(host: Host) {
    this.host = host;
    this.options = host.options as PrimaryBackupOptions;
    this.timeoutUs = this.options.dropDisconnected ? (this.options.disconnectAfter ?? null) : null;
  }

  /** A new connection does not inherit the silence of an earlier one. */
  noteOpened(replica: NodeId): void {
    this.unanswered.delete(replica);
  }

  noteRequest(replica: NodeId, logLength: number): void {
    if (this.timeoutUs === null || this.unanswered.has(replica)) return;
    this.unanswered.set(replica, { sinceUs: this.host.now(), logLength });
  }

  /** Closes the connections of silent replicas, as PostgreSQL does after `wal_sender_timeout`. */
  closeSilent(durableLength: number): void {
    if (this.timeoutUs === null) return;
    for (const [replica, request] of this.unanswered) {
      // A replica cannot respond to a request that the primary's own disk holds back.
      if (durableLength < request.logLength) request.sinceUs = this.host.now();
      else if (this.host.now() - request.sinceUs >= this.timeoutUs) this.noteClosed(replica);
    }
  }

  noteAcknowledgement(replica: NodeId): void {
    this.closed.delete(replica);
    this.unanswered.delete(replica);
    if (this.options.minReplicas > 0) this.acknowledgedUs.set(replica, this.host.now());
  }

  noteClosed(replica: NodeId): void {
    this.acknowledgedUs.delete(replica);
    if (this.options.dropDisconnected) this.closed.add(replica);
  }

  /** The backups whose connections have closed. */
  closedAmong(backups: readonly NodeId[]): readonly NodeId[] {
    return backups.filter((backup) => this.closed.has(backup));
  }

  /**
   * True if fewer than `minReplicas` replicas have sent an acknowledgement within `replicaTimeout`. Like Redis's
   * `min-replicas-to-write`, this check needs no view service, so it also stops an isolated primary.
   */
  get areTooFew(): boolean {
    const { minReplicas, replicaTimeout } = this.options;
    if (minReplicas === 0) return false;
    return (
      [...this.acknowledgedUs.values()].filter((atUs) => this.host.now() - atUs <= replicaTimeout).length < minReplicas
    );
  }

  clear(): void {
    this.acknowledgedUs.clear();
    this.closed.clear();
    this.unanswered.clear();
  }
}
