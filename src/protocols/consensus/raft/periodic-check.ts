import type { Microseconds } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';

/**
 * Implements `leaderCheck: periodic`, as in hashicorp/raft (`runFollower` and `requestVote` in raft.go). Heartbeats do
 * not restart a follower's timer. Each time the timer fires, the follower checks whether the leader has been silent for
 * the minimum election timeout. The follower refuses to vote until a check finds the leader silent, so an election
 * cannot succeed until a majority of the servers have noticed the failure.
 */
export class PeriodicCheck extends Feature {
  private nextCheckAt: Microseconds = 0;

  get isFollowing(): boolean {
    return this.options.leaderCheck === 'periodic' && this.raft.role === 'follower' && this.raft.leader !== null;
  }

  /**
   * Returns the delay until the first periodic check that would detect a failure if the leader sent nothing from now
   * on.
   */
  delay(): Microseconds {
    const { electionTimeout } = this.raft;
    const now = this.host.now();
    if (this.nextCheckAt < now) this.nextCheckAt = now;
    while (this.nextCheckAt < now + electionTimeout.min)
      this.nextCheckAt += electionTimeout.quantile(this.host.random());
    return this.nextCheckAt - now;
  }
}
