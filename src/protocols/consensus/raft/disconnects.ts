import type { NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';

/**
 * Implements the `failoverOnDisconnect` option. If the leader closes its connection, a follower skips the minimum
 * election timeout.
 */
export class Disconnects extends Feature {
  onConnectionReset(peer: NodeId): void {
    const { raft, options } = this;
    // A connection reset can arrive after the peer has restarted and acquired a new lease, which this follower has to
    // respect.
    if (!options.failoverOnDisconnect || options.reads === 'lease') return;
    if (raft.role !== 'follower' || peer !== raft.leader) return;
    this.host.observe({ kind: 'suspect', suspect: peer });
    raft.leader = null;
    raft.heardFromLeaderAt = Number.NEGATIVE_INFINITY;
    // The follower still waits for the random part of the timeout, because all followers notice the disconnect at
    // nearly the same time.
    this.host.setTimer('Election', Math.max(0, raft.electionDelay() - raft.electionTimeout.min));
  }
}
