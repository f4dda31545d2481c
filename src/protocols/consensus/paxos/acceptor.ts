import type { NodeId } from '../../../core/sim/message.ts';
import { type Ballot, compareBallots, epochOf, NO_BALLOT } from '../shared/ballot.ts';
import type { Vote } from '../shared/vote.ts';
import { Learner } from './learner.ts';
import type { Accept, Prepare } from './messages.ts';

/** An acceptor (Paxos Made Simple, section 2.2) remembers its promise and its vote "even if it fails and then restarts". */
export abstract class Acceptor extends Learner {
  protected readonly promised = this.disk.cell<Ballot>('promised', NO_BALLOT);
  protected readonly accepted = this.disk.cell<Vote<string> | null>('accepted', null);

  protected override get epoch(): number {
    return epochOf(this.promised.value);
  }

  /**
   * Phase 1b: "if an acceptor receives a prepare request with number n greater than that of any prepare request to which
   * it has already responded, then it responds to the request with a promise … and with the highest-numbered proposal (if
   * any) that it has accepted".
   */
  onPrepare(from: NodeId, { ballot }: Prepare): void {
    if (!this.mayPromise(ballot)) {
      this.reject(from, ballot);
      return;
    }
    this.promised.value = ballot;
    this.observe({ kind: 'paxos:promise', ballot });
    this.send(from, { type: 'Promise', ballot, accepted: this.accepted.value });
  }

  protected mayPromise(ballot: Ballot): boolean {
    return compareBallots(ballot, this.promised.value) > 0;
  }

  /**
   * In phase 2b, an acceptor accepts a proposal "unless it has already responded to a prepare request having a number
   * greater than n".
   */
  onAccept(from: NodeId, { ballot, value }: Accept): void {
    if (!this.mayAccept(ballot)) {
      this.mark('vote-refused');
      this.reject(from, ballot);
      return;
    }
    this.promised.value = ballot;
    this.accepted.value = { ballot, value };
    this.observe({ kind: 'paxos:vote', ballot, value });
    this.send(from, { type: 'Accepted', ballot, value });
  }

  protected mayAccept(ballot: Ballot): boolean {
    return compareBallots(ballot, this.promised.value) >= 0;
  }

  /**
   * An acceptor that ignores a request "should probably inform the proposer, who should then abandon its proposal"
   * (section 2.2).
   */
  private reject(from: NodeId, ballot: Ballot): void {
    // A duplicate of a request that was already granted must not be rejected.
    if (compareBallots(this.promised.value, ballot) <= 0) return;
    this.send(from, { type: 'Rejected', ballot, promised: this.promised.value });
  }
}
