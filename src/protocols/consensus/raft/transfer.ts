import type { NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { TimeoutNow } from './messages.ts';
import { mayLead } from './priority.ts';

/**
 * Leadership transfer (thesis, section 3.10). The leader brings the target up to date and then instructs it to start an
 * election.
 */
export class Transfer extends Feature {
  /** The target of the transfer in progress, if any. */
  private successor: NodeId | null = null;

  /**
   * "The prior leader stops accepting new client requests." Rejected requests have no effect, and clients retry them.
   */
  get isUnderWay(): boolean {
    return this.successor !== null;
  }

  /**
   * Starts a transfer, unless the target has been silent for an election timeout. A transfer to an unresponsive target
   * would only block client requests.
   */
  begin(to: NodeId): void {
    const { raft } = this;
    if (this.isUnderWay || !raft.others.includes(to) || !raft.checkQuorum.isInTouch(to)) return;
    if (!mayLead(raft.progress[to]!)) return;
    this.successor = to;
    this.host.setTimer('Transfer', this.options.quorumTimeout ?? raft.electionTimeout.max);
    this.continueWith(to);
  }

  /** "The prior leader fully updates the target server's log to match its own", then "sends a TimeoutNow request". */
  continueWith(server: NodeId): void {
    const { raft } = this;
    if (server !== this.successor) return;
    if (!this.hasWholeLog(server)) {
      raft.sendNewEntries(server);
      return;
    }
    this.handOver(server);
    raft.membership.finishLeaving();
  }

  hasWholeLog(server: NodeId): boolean {
    return this.raft.progress[server]!.matchIndex >= this.raft.log.length;
  }

  /** Sends TimeoutNow and relinquishes the lease, because the target may be elected before the lease expires. */
  handOver(to: NodeId): void {
    this.host.mark('leadership-handed-over');
    this.raft.reads.giveUpLease();
    this.raft.send(to, { type: 'TimeoutNow', term: this.raft.currentTerm.value });
  }

  /** "If leadership transfer does not complete after about an election timeout, the prior leader aborts the transfer". */
  onTransferTimeout(): void {
    this.host.mark('transfer-aborted');
    this.successor = null;
    this.raft.membership.finishLeaving();
  }

  stopLeading(): void {
    this.successor = null;
    this.host.cancelTimer('Transfer');
  }

  /** "The target server starts a new election", skipping the pre-vote phase. */
  onTimeoutNow({ term }: TimeoutNow): void {
    const { raft } = this;
    if (term < raft.currentTerm.value || raft.role !== 'follower' || !raft.isMember) return;
    if (raft.loweredPriority?.neverLeads) return;
    raft.adoptTerm(term);
    raft.becomeCandidate(true);
  }
}
