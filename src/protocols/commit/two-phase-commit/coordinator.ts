import type { Outcome } from '../../../core/checkers/atomic-commit.ts';
import type { Request } from '../../../core/models/client.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Coordinator } from '../shared/coordinator.ts';
import type { Decision, DecisionAck, DecisionRequest, Executed, Vote } from '../shared/messages.ts';
import type { CoordinatorWait, Transaction } from '../shared/transaction.ts';
import type { TwoPhaseOptions } from './options.ts';
import { RetryLimit } from './retry-limit.ts';

/**
 * The coordinator of two-phase commit, which commits as soon as all participants have voted yes (Gray & Lamport 2006,
 * section 3).
 */
export class TwoPhaseCoordinator
  extends Coordinator<TwoPhaseOptions>
  implements Handlers<Executed | Vote | Decision | DecisionAck | DecisionRequest | Request>, Timeouts<CoordinatorWait>
{
  private readonly decisionRetryLimit: RetryLimit | null = RetryLimit.of(this.options);

  protected override get forcesAborts(): boolean {
    return this.options.presumed === 'nothing';
  }

  protected override get participantInitiates(): boolean {
    return this.options.initiator === 'participant';
  }

  /**
   * A sole participant can decide by itself. The delegation is logged so that the coordinator knows about it after a
   * crash.
   */
  protected override beforePrepare(transaction: Transaction): boolean {
    if (!this.options.onePhase || transaction.participants.length > 1 || transaction.missing.length === 0) return false;
    this.mark('one-phase');
    this.log.append(this.opening(transaction, 'delegated'));
    transaction.phase = 'delegated';
    return true;
  }

  protected override voted(transaction: Transaction, vote: Vote['vote']): void {
    if (transaction.phase === 'delegated') this.conclude(transaction, vote === 'no' ? 'abort' : 'commit');
    else super.voted(transaction, vote);
  }

  protected override allVotedYes(transaction: Transaction): void {
    this.decide(transaction, 'commit');
  }

  protected override votesAreLate(transaction: Transaction): void {
    if (transaction.phase === 'delegated') this.ask(transaction);
    else this.giveUp(transaction);
  }

  /** Asks the sole participant for the outcome of a delegated transaction. */
  private ask(transaction: Transaction): void {
    for (const participant of transaction.participants) {
      this.send(participant, { type: 'DecisionRequest', transaction: transaction.transaction });
    }
    this.wait('Vote', transaction, this.options.decisionTimeout);
  }

  /** Records the sole participant's decision and responds to the client. */
  private conclude(transaction: Transaction, outcome: Outcome): void {
    const { transaction: name } = transaction;
    this.outcomes.set(name, outcome);
    this.stopWaiting(transaction);
    this.transactions.delete(name);
    this.log.appendUnforced(this.opening(transaction, outcome));
    if (outcome === 'commit') this.observeCommitted(this.log.length, transaction);
    this.log.appendUnforced({ record: 'end', transaction: name });
    this.observe({ kind: 'transaction:decided', transaction: name, outcome });
    this.finish(transaction, outcome === 'commit' ? { outcome: 'ok', value: transaction.value } : { outcome: 'fail' });
  }

  onDecision(_from: NodeId, { transaction: name, outcome }: Decision): void {
    const transaction = this.transactions.get(name);
    if (transaction?.phase === 'delegated') this.conclude(transaction, outcome);
  }

  protected override decisionIsLate(transaction: Transaction): void {
    this.decisionRetryLimit?.noteTimeout(transaction.transaction);
    if (this.decisionRetryLimit?.isExceededBy(transaction.transaction)) this.abandonDecision(transaction);
    else this.resend(transaction);
  }

  /** The decision stays in the log, because a coordinator without a record would presume an abort. */
  protected abandonDecision(_transaction: Transaction): void {
    this.mark('decision-abandoned');
  }

  /** A coordinator does not answer for a transaction that it has abandoned. */
  override onDecisionRequest(from: NodeId, request: DecisionRequest): void {
    if (!this.decisionRetryLimit?.isExceededBy(request.transaction)) super.onDecisionRequest(from, request);
  }

  protected override forget(transaction: Transaction): void {
    super.forget(transaction);
    this.decisionRetryLimit?.forget(transaction.transaction);
  }

  /** No reply is needed, because the participant receives the decision once it is made. */
  protected override answerUndecided(_from: NodeId, _transaction: Transaction): void {}

  /** Resends logged decisions after a restart. Transactions with no log record are presumed aborted. */
  protected override resume(transaction: Transaction): void {
    if (transaction.phase === 'delegated') this.ask(transaction);
    else if (this.isAcknowledged(transaction)) this.resend(transaction);
    else this.forget(transaction);
  }

  /**
   * Under the presumed-abort rule, the coordinator logs an abort only if the transaction's sole participant made the
   * decision. That participant already knows the outcome, so it does not need to be notified.
   */
  private isAcknowledged({ transaction }: Transaction): boolean {
    return this.forcesAborts || this.outcomes.get(transaction) === 'commit';
  }
}
