import type { Outcome, TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Request } from '../../../core/models/client.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import type {
  Decision,
  DecisionRequest,
  Execute,
  PreAbort,
  PreAbortAck,
  PreCommit,
  PreCommitAck,
  Prepare,
  State,
} from '../shared/messages.ts';
import type { CommitOptions } from '../shared/options.ts';
import { Participant } from '../shared/participant.ts';
import { isInDoubt, type Wait, type Work } from '../shared/work.ts';
import { type Answers, type NextStep, nextStep } from './termination.ts';

/**
 * A participant in three-phase commit (Skeen 1981; Bernstein, Hadzilacos & Goodman 1987, section 7.5). A participant
 * that stays in doubt for too long presumes that the coordinator has crashed. The surviving participants then exchange
 * their states, and the one with the lowest ID leads them to a decision.
 */
export class ThreePhaseParticipant
  extends Participant<CommitOptions>
  implements
    Handlers<Execute | Prepare | Decision | DecisionRequest | Request>,
    Handlers<PreCommit | PreCommitAck | PreAbort | PreAbortAck | State>,
    Timeouts<Wait>
{
  /** The states that other sites have reported so far, keyed by transaction. */
  protected rounds = new Map<TransactionId, Answers>();
  /**
   * The participants that have not yet sent an acknowledgement, keyed by transaction. The map has an entry only if this
   * node leads the transaction's termination protocol.
   */
  protected followers = new Map<TransactionId, Set<NodeId>>();

  protected override get forcesAborts(): boolean {
    return true;
  }

  protected override get readersLeaveEarly(): boolean {
    return false;
  }

  onPreCommit(from: NodeId, { transaction }: PreCommit): void {
    const work = this.works.get(transaction);
    if (work === undefined || !isInDoubt(work)) return;
    // This PreCommit was in flight when the coordinator crashed. The message is ignored because the leader of the
    // termination protocol relies on this participant staying uncertain.
    if (work.preAborted && from === work.coordinator) return;
    this.preCommit(work);
    this.send(from, { type: 'PreCommitAck', transaction });
    this.rounds.delete(transaction);
    this.wait('Decision', work, this.options.decisionTimeout);
  }

  private preCommit(work: Work): void {
    if (work.phase === 'pre-committed') return;
    work.phase = 'pre-committed';
    this.log.append({ record: 'pre-commit', transaction: work.transaction });
  }

  /** Requests the state of every site. The replies are evaluated when the timeout expires. */
  protected override inquire(work: Work): void {
    const { transaction, coordinator, participants } = work;
    this.noteDoubt(work);
    this.rounds.set(transaction, new Map());
    const others = participants.filter((other) => other !== this.id);
    for (const site of [coordinator, ...others]) this.send(site, { type: 'DecisionRequest', transaction });
    this.wait('Decision', work, this.options.decisionTimeout);
  }

  protected override answerInDoubt(from: NodeId, { transaction, phase, recovered }: Work): void {
    const state = phase === 'pre-committed' ? 'pre-committed' : 'uncertain';
    this.send(from, { type: 'State', transaction, state, recovered });
  }

  onState(from: NodeId, answer: State): void {
    const { transaction, state } = answer;
    const answers = this.rounds.get(transaction);
    if (answers === undefined) return;
    answers.set(from, answer);
    // This node was about to abort, but another participant has since received the coordinator's PreCommit.
    const work = this.works.get(transaction)!;
    const learned = state === 'pre-committed' && work.phase === 'prepared';
    if (learned && this.followers.has(transaction)) this.goOn(work, nextStep(this.id, work, answers));
  }

  protected override doubtLasts(work: Work): void {
    const { transaction } = work;
    const answers = this.rounds.get(transaction);
    // A participant that does not acknowledge in time is presumed to have crashed.
    if (this.followers.has(transaction)) this.resolve(work, leadsTo(work));
    else if (answers === undefined) super.doubtLasts(work);
    else this.goOn(work, nextStep(this.id, work, answers));
  }

  private goOn(work: Work, next: NextStep): void {
    if (next.kind === 'lead') {
      this.mark(next.outcome === 'commit' ? 'terminated-by-commit' : 'terminated-by-abort');
      if (work.recovered) this.mark('total-failure-resolved');
      this.lead(work, next.outcome, next.uncertain);
      return;
    }
    if (next.kind === 'blocked') this.mark('participant-blocked');
    this.inquire(work);
  }

  /**
   * Runs the first round of the termination protocol. No site may commit while another is uncertain, so the leader
   * first sends PreCommit, as the coordinator would have. Likewise, no site may abort while another could still accept
   * a delayed PreCommit from the coordinator, so the leader first sends PreAbort, as in the quorum-based protocol of
   * Skeen 1982.
   */
  protected lead(work: Work, outcome: Outcome, uncertain: readonly NodeId[]): void {
    const { transaction } = work;
    if (outcome === 'commit') this.preCommit(work);
    else work.preAborted = true;
    this.followers.set(transaction, new Set(uncertain));
    const type = outcome === 'commit' ? 'PreCommit' : 'PreAbort';
    for (const follower of uncertain) this.send(follower, { type, transaction });
    this.wait('Decision', work, this.options.decisionTimeout);
    this.countFollowers(work);
  }

  onPreAbort(from: NodeId, { transaction }: PreAbort): void {
    const work = this.works.get(transaction);
    if (work?.phase !== 'prepared') {
      this.onDecisionRequest(from, { type: 'DecisionRequest', transaction });
      return;
    }
    work.preAborted = true;
    this.send(from, { type: 'PreAbortAck', transaction });
  }

  onPreCommitAck(from: NodeId, { transaction }: PreCommitAck): void {
    this.acknowledged(from, transaction, 'commit');
  }

  onPreAbortAck(from: NodeId, { transaction }: PreAbortAck): void {
    this.acknowledged(from, transaction, 'abort');
  }

  private acknowledged(from: NodeId, transaction: TransactionId, outcome: Outcome): void {
    const work = this.works.get(transaction);
    if (work === undefined || leadsTo(work) !== outcome) return;
    if (this.followers.get(transaction)?.delete(from) === true) this.countFollowers(work);
  }

  private countFollowers(work: Work): void {
    if (this.followers.get(work.transaction)?.size === 0) this.resolve(work, leadsTo(work));
  }

  /** Decides the outcome and announces it to all sites. */
  protected resolve(work: Work, outcome: Outcome): void {
    const { transaction, coordinator, participants } = work;
    this.decide(work, outcome);
    for (const site of [coordinator, ...participants]) {
      if (site !== this.id) this.send(site, { type: 'Decision', transaction, outcome });
    }
  }

  protected override conclude(work: Work, outcome: Outcome): void {
    this.rounds.delete(work.transaction);
    this.followers.delete(work.transaction);
    super.conclude(work, outcome);
  }
}

/** Returns the outcome that the leader of the termination protocol intends to decide, given the leader's phase. */
function leadsTo({ phase }: Work): Outcome {
  return phase === 'pre-committed' ? 'commit' : 'abort';
}
