import type { Request } from '../../../core/models/client.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Coordinator } from '../shared/coordinator.ts';
import type {
  Decision,
  DecisionAck,
  DecisionRequest,
  Executed,
  PreCommitAck,
  State,
  Vote,
} from '../shared/messages.ts';
import type { CommitOptions } from '../shared/options.ts';
import { takeOut } from '../shared/short-lists.ts';
import type { CoordinatorWait, Transaction } from '../shared/transaction.ts';

/**
 * The coordinator of three-phase commit (Skeen 1981; Bernstein, Hadzilacos & Goodman 1987, section 7.5). Before
 * committing, the coordinator informs all participants that the vote was unanimous. If a site does not reply in time,
 * the coordinator assumes that the site has crashed, although it cannot verify the crash.
 */
export class ThreePhaseCoordinator
  extends Coordinator<CommitOptions>
  implements
    Handlers<Executed | Vote | PreCommitAck | Decision | DecisionAck | DecisionRequest | State | Request>,
    Timeouts<CoordinatorWait>
{
  /**
   * The participants can decide without the coordinator, so the coordinator cannot presume an outcome and must log
   * aborts.
   */
  protected override get forcesAborts(): boolean {
    return true;
  }

  protected override get participantInitiates(): boolean {
    return false;
  }

  /**
   * Once a participant has voted yes, the outcome can be decided without the coordinator. The coordinator therefore
   * logs a start record, so that it knows to ask for the outcome after a restart.
   */
  protected override beforePrepare(transaction: Transaction): boolean {
    this.log.append(this.opening(transaction, 'start'));
    return false;
  }

  /** Phase 2. Once all participants have acknowledged PreCommit, none of them is uncertain. */
  protected override allVotedYes(transaction: Transaction): void {
    transaction.phase = 'pre-committing';
    transaction.missing = [...transaction.participants];
    for (const participant of transaction.participants) {
      this.send(participant, { type: 'PreCommit', transaction: transaction.transaction });
    }
    this.wait('Decision', transaction, this.options.decisionTimeout);
  }

  onPreCommitAck(from: NodeId, { transaction: name }: PreCommitAck): void {
    const transaction = this.transactions.get(name);
    if (transaction?.phase !== 'pre-committing') return;
    takeOut(transaction.missing, from);
    if (transaction.missing.length === 0) this.decide(transaction, 'commit');
  }

  protected override votesAreLate(transaction: Transaction): void {
    this.giveUp(transaction);
  }

  /**
   * A participant that does not acknowledge PreCommit in time is presumed to have crashed. That participant asks for
   * the outcome when it recovers.
   */
  protected override decisionIsLate(transaction: Transaction): void {
    if (transaction.phase === 'pre-committing') {
      this.mark('committed-without-all-acks');
      this.decide(transaction, 'commit');
    } else if (transaction.phase === 'recovering') {
      this.inquire(transaction);
    } else {
      this.resend(transaction);
    }
  }

  protected override answerUndecided(from: NodeId, { transaction, phase }: Transaction): void {
    const recovered = phase === 'recovering';
    const state = recovered ? 'uncertain' : 'coordinating';
    this.send(from, { type: 'State', transaction, state, recovered });
  }

  /** After a restart, resends logged decisions and asks the participants for the outcome of undecided transactions. */
  protected override resume(transaction: Transaction): void {
    if (transaction.phase === 'recovering') this.inquire(transaction);
    else this.resend(transaction);
  }

  private inquire(transaction: Transaction): void {
    for (const participant of transaction.participants) {
      this.send(participant, { type: 'DecisionRequest', transaction: transaction.transaction });
    }
    this.wait('Decision', transaction, this.options.decisionTimeout);
  }

  /** Adopts a decision that the participants reached without the coordinator. */
  onDecision(_from: NodeId, { transaction: name, outcome }: Decision): void {
    const transaction = this.transactions.get(name);
    if (transaction === undefined || transaction.phase === 'deciding') return;
    this.mark('decided-without-coordinator');
    this.decide(transaction, outcome);
  }

  /** Ignores replies from participants that do not know the outcome either. */
  onState(): void {}
}
