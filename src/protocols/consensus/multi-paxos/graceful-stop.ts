import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';

/**
 * Handles the `stop` fault. The leader names a successor in its heartbeats, and exits once the successor has started a
 * higher ballot. The successor does not have to catch up first, because it recovers the undecided slots in phase 1.
 */
export class GracefulStop {
  private readonly host: Host;
  private deadline: Microseconds | null = null;

  constructor(host: Host) {
    this.host = host;
  }

  get isStopping(): boolean {
    return this.deadline !== null;
  }

  begin(timeoutUs: Microseconds): void {
    this.deadline = this.host.now() + timeoutUs;
  }

  /**
   * Returns the peer that responded most recently. If there is no peer or the deadline has passed, the replica exits
   * without a successor.
   */
  successor(peers: readonly NodeId[], respondedAt: readonly Microseconds[]): NodeId | undefined {
    if (this.deadline === null) return undefined;
    if (peers.length === 0 || this.host.now() >= this.deadline) this.exit();
    return peers.toSorted((a, b) => respondedAt[b]! - respondedAt[a]!)[0];
  }

  exit(): void {
    if (this.isStopping) this.host.exit?.();
  }
}
