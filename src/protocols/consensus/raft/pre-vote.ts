import type { NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { PreVote, PreVoteReply } from './messages.ts';

/**
 * PreVote (thesis, section 9.6). A server increments its term only after a majority has indicated that it would vote
 * for the server. The extra phase prevents a partitioned server from deposing a healthy leader when it rejoins.
 */
export class PreVotes extends Feature {
  /** The servers that granted a pre-vote for the next term, or null if no pre-vote is in progress. */
  private supporters: Set<NodeId> | null = null;

  /** The pre-vote phase is skipped in a single-server cluster. */
  areNeeded(): boolean {
    const { raft } = this;
    return this.options.preVote && !(raft.isMember && raft.quorum === 1);
  }

  collect(): void {
    const { raft } = this;
    raft.becomeFollower();
    this.supporters = new Set(raft.isMember ? [raft.id] : []);
    raft.resetElectionTimer();
    raft.broadcast({
      type: 'PreVote',
      term: raft.currentTerm.value + 1,
      lastLogIndex: raft.log.length,
      lastLogTerm: raft.lastLogTerm,
    });
  }

  /** Ends the pre-vote phase, either because a leader has made contact or because the election has started. */
  stopCollecting(): void {
    this.supporters = null;
  }

  /** A pre-vote does not change the voter's term, vote or election timer. */
  onPreVote(from: NodeId, { term, lastLogIndex, lastLogTerm }: PreVote): void {
    const { raft } = this;
    const granted = this.wouldVoteIn(term) && raft.isUpToDate(lastLogIndex, lastLogTerm);
    raft.send(from, { type: 'PreVoteReply', term: granted ? term : raft.currentTerm.value, granted });
  }

  /**
   * A server grants a pre-vote only if it has "not received heartbeats from a valid leader for at least a baseline
   * election timeout" (thesis, section 9.6).
   */
  private wouldVoteIn(term: number): boolean {
    const { raft } = this;
    return term > raft.currentTerm.value && raft.role !== 'leader' && !raft.heardFromLeaderLately();
  }

  onPreVoteReply(from: NodeId, { term, granted }: PreVoteReply): void {
    const { raft, supporters } = this;
    if (!granted) {
      raft.adoptTerm(term);
      return;
    }
    if (term !== raft.currentTerm.value + 1 || supporters === null || !raft.members.includes(from)) return;
    supporters.add(from);
    if (supporters.size < raft.quorum) return;
    this.stopCollecting();
    raft.becomeCandidate();
  }
}
