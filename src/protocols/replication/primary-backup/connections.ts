import type { Microseconds, NodeId } from '../../../sim/message.js';
import type { Host } from '../../../sim/node.js';
import type { PrimaryBackupOptions } from './options.js';

/** Tracks the primary's replication connections, to implement the options `minReplicas` and `dropDisconnected`. */
export class Connections {
  private readonly host: Host;
  private readonly options: PrimaryBackupOptions;
  private readonly acknowledgedUs = new Map<NodeId, Microseconds>();
  private readonly closed = new Set<NodeId>();

  constructor(host: Host) {
    this.host = host;
    this.options = host.options as PrimaryBackupOptions;
  }

  noteAcknowledgement(replica: NodeId): void {
    this.closed.delete(replica);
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
  }
}
