import type { Raft } from './raft.ts';

/** A server that joins a running cluster still has time to hear from its leader. */
const HEARTBEATS_LEFT = 2;

/** Implements `earlyElection`, as in etcd, which advances the election ticks of a server that has just started. */
export function advanceFirstElection(raft: Raft): void {
  if (raft.role === 'idle') return;
  const advanceUs = Math.max(0, raft.electionTimeout.min - HEARTBEATS_LEFT * raft.options.heartbeat);
  raft.host.setTimer('Election', raft.electionDelay() - advanceUs);
}
