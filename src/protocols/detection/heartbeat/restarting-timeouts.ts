import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { Suspicions } from '../shared/suspicions.ts';

/**
 * The plain heartbeat detector, which suspects a peer that has been silent for a timeout. It measures only intervals on
 * the local clock, so it needs no synchronised clocks.
 */
export class RestartingTimeouts {
  private readonly host: Host;
  private readonly suspicions: Suspicions;
  private readonly timeout: Microseconds;
  /** The deadline of each trusted peer, earliest first, so that one timer serves all peers. */
  private readonly deadlines = new Map<NodeId, Microseconds>();

  constructor(host: Host, suspicions: Suspicions, timeout: Microseconds) {
    this.host = host;
    this.suspicions = suspicions;
    this.timeout = timeout;
  }

  /** Trusts a peer for one more timeout. */
  restart(peer: NodeId): void {
    this.suspicions.trust(peer);
    this.deadlines.delete(peer);
    this.deadlines.set(peer, this.host.now() + this.timeout);
    this.waitForDeadline();
  }

  suspectSilentPeers(): void {
    for (const [peer, deadline] of this.deadlines) {
      if (deadline > this.host.now()) break;
      this.deadlines.delete(peer);
      this.suspicions.suspect(peer);
    }
    this.waitForDeadline();
  }

  private waitForDeadline(): void {
    const [earliest] = this.deadlines.values();
    if (earliest !== undefined) this.host.setTimer('Freshness', Math.max(0, earliest - this.host.now()));
  }
}
