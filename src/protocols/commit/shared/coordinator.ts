import type { Outcome, TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Reply, Request, Result } from '../../../core/models/client.ts';
import { EXTRA_LOAD_SESSIONS } from '../../../core/models/extra-load.ts';
import type { Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { earliestOf, startWaiting, stopWaiting, takeExpired } from './deadlines.ts';
import type { DecisionAck, DecisionRequest, Executed, ThreePhaseMessage, Vote } from './messages.ts';
import type { CommitOptions } from './options.ts';
import { type Held, openingOf, partitionOf } from './partition.ts';
import type { Asked, CoordinatorRecord, OpeningRecord } from './records.ts';
import type { Share } from './shares.ts';
import { takeOut } from './short-lists.ts';
import { type CoordinatorWait, newTransaction, recoveredTransaction, type Transaction } from './transaction.ts';

/** The latest command in a client session. */
export interface Session {
  readonly sequence: number;
  /**
   * The client that is waiting for the response. After a coordinator crash, this field is null until the client
   * retries.
   */
  readonly client: NodeId | null;
  /** The result of the command, or null while its transaction is running. */
  readonly result: Result | null;
}

/**
 * The coordinator of an atomic commit protocol. The coordinator distributes the work, collects the votes, logs the
 * decision and sends it to the participants (Bernstein, Hadzilacos & Goodman 1987, section 7.4; Mohan, Lindsay &
 * Obermarck 1986, section 2). The two-phase and three-phase subclasses define what happens between a unanimous vote and
 * the decision.
 */
export abstract class Coordinator<Options extends CommitOptions>
  extends Node<ThreePhaseMessage | Reply, Options>
  implements Timeouts<CoordinatorWait>
{
  // === Protocol-specific steps =======================================================================================

  /** True if the participant that executes last initiates the commit. */
  protected abstract get participantInitiates(): boolean;

  /** Called when all participants have voted yes. */
  protected abstract allVotedYes(transaction: Transaction): void;

  /** Called when the vote timeout expires. */
  protected abstract votesAreLate(transaction: Transaction): void;

  /** True if aborts are force-logged and must be acknowledged. */
  protected abstract get forcesAborts(): boolean;

  /** Called when the decision timeout expires before the last acknowledgement has arrived. */
  protected abstract decisionIsLate(transaction: Transaction): void;

  /** Handles a DecisionRequest for a transaction that is still undecided. */
  protected abstract answerUndecided(from: NodeId, transaction: Transaction): void;

  /** Resumes a transaction that was open when the coordinator crashed. */
  protected abstract resume(transaction: Transaction): void;

  // === State ===============================================================================================================

  protected readonly coordinators = this.nodesOf('coordinator');
  protected readonly participants = this.nodesOf('participant');

  // Persistent state
  protected readonly log = this.disk.log<CoordinatorRecord>('log');
  protected readonly incarnation = this.disk.cell('incarnation', 0);
  /** The last failed command of each session, recorded so that a delayed duplicate is not executed. */
  protected readonly refused = this.disk.map<number>('refused');

  // Volatile state, rebuilt from the log
  protected transactions = new Map<TransactionId, Transaction>();
  protected outcomes = new Map<TransactionId, Outcome>();
  protected sessions = new Map<number, Session>();

  /** Transactions with a pending timeout, in the order in which they started waiting. */
  protected waiting: Transaction[] = [];
  /** The latest known incarnation of each participant. */
  private readonly heardOf = new Map<NodeId, number>();

  // === Clients =============================================================================================================

  /** Each session is assigned to one coordinator, so a retry reaches the coordinator that knows the outcome. */
  onRequest(from: NodeId, request: Request): void {
    const { session, sequence } = request;
    const home = this.coordinators[session % this.coordinators.length]!;
    if (home !== this.id) {
      this.reply(from, request, { outcome: 'redirect', hint: home });
      return;
    }
    const known = this.sessions.get(session);
    if (known === undefined || known.sequence < sequence) {
      this.sessions.set(session, { sequence, client: from, result: null });
      this.begin(request);
    } else if (known.sequence > sequence && session >= EXTRA_LOAD_SESSIONS) {
      // A flood does not wait for responses, so a request that another has overtaken is still new.
      this.begin(request);
    } else if (known.sequence > sequence) {
      // The client has already moved on to a later command, so it does not matter whether this response reports success
      // or failure.
      this.reply(from, request, { outcome: 'fail' });
    } else if (known.result === null) {
      this.sessions.set(session, { sequence, client: from, result: null });
    } else {
      this.mark('retry-answered');
      this.reply(from, request, known.result);
    }
  }

  /** Sends the result to the client and stores it for retries. */
  protected finish({ session, sequence }: Asked, result: Result): void {
    const known = this.sessions.get(session);
    if (known === undefined || known.sequence !== sequence) return;
    this.sessions.set(session, { sequence, client: known.client, result });
    if (result.outcome === 'fail') this.refused.set(String(session), sequence);
    if (known.client !== null) this.reply(known.client, { session, sequence }, result);
  }

  protected reply(client: NodeId, { session, sequence }: Asked, result: Result): void {
    this.send(client, { type: 'Reply', session, sequence, result });
  }

  // === Execution =====================================================================================================

  protected begin(request: Request): void {
    const { session, sequence, operation } = request;
    const { model } = this.options;
    const shares = partitionOf(model).sharesOf(operation, this.participants, openingOf(model));
    if (shares === null) {
      this.finish(request, { outcome: 'fail' });
      return;
    }
    const name = `${session}.${sequence}.${this.incarnation.value}`;
    const transaction = newTransaction(name, request, shares);
    this.transactions.set(name, transaction);
    this.observe({ kind: 'transaction:begun', transaction: name, session, sequence });
    this.wait('Vote', transaction, this.options.voteTimeout);
    const last = this.lastOf(transaction);
    for (const share of shares) if (share !== last) this.order(transaction, share, false);
    this.orderLast(transaction);
  }

  /** Returns the subtransaction that must execute after all the others, or null if they all run in parallel. */
  private lastOf({ shares }: Transaction): Share | null {
    return this.participantInitiates ? shares[0]! : null;
  }

  private orderLast(transaction: Transaction): void {
    const last = this.lastOf(transaction);
    if (last !== null && transaction.missing.length === 1) this.order(transaction, last, true);
  }

  private order(
    { transaction, session, sequence, participants }: Transaction,
    { participant, reads, changes }: Share,
    initiates: boolean,
  ): void {
    this.send(participant, {
      type: 'Execute',
      transaction,
      incarnation: this.incarnationOf(participant),
      session,
      sequence,
      participants,
      initiates,
      reads,
      changes,
    });
  }

  /**
   * Returns the participant's latest known incarnation number, which defaults to 1. If the number is out of date, the
   * participant rejects the subtransaction and reports its current incarnation.
   */
  private incarnationOf(participant: NodeId): number {
    return this.heardOf.get(participant) ?? 1;
  }

  onExecuted(from: NodeId, { transaction: name, done, incarnation, values }: Executed): void {
    this.heardOf.set(from, Math.max(incarnation, this.incarnationOf(from)));
    const transaction = this.transactions.get(name);
    if (transaction?.phase !== 'executing' || !takeOut(transaction.missing, from)) return;
    if (!done) {
      // The participant holds no locks, so its refusal is equivalent to a no vote.
      transaction.votes[from] = 'no';
      this.decide(transaction, 'abort');
      return;
    }
    transaction.incarnations[from] = incarnation;
    this.keep(transaction, values);
    if (transaction.missing.length > 0) {
      this.orderLast(transaction);
      return;
    }
    this.observe({ kind: 'transaction:committing', transaction: name });
    this.prepare(transaction);
  }

  /** Stores the values that a participant has read. */
  private keep({ values }: Transaction, read: Held): void {
    for (const account in read) values[account] = read[account]!;
  }

  // === Phase 1: voting ===============================================================================================

  /** Sends Prepare to every participant that has not voted yet. */
  protected prepare(transaction: Transaction): void {
    const { participants, votes, incarnations, transaction: name, operation, values } = transaction;
    const { model } = this.options;
    transaction.value = partitionOf(model).answer(operation!, values, openingOf(model));
    transaction.phase = 'voting';
    transaction.missing = participants.filter((participant) => votes[participant] === undefined);
    const onePhase = this.beforePrepare(transaction);
    for (const participant of transaction.missing) {
      const incarnation = incarnations[participant]!;
      this.send(participant, { type: 'Prepare', transaction: name, incarnation, onePhase });
    }
    this.countVotes(transaction);
  }

  /** Logs any record that must precede the vote. Returns true if the decision is delegated to a sole participant. */
  protected beforePrepare(_transaction: Transaction): boolean {
    return false;
  }

  onVote(from: NodeId, { transaction: name, vote, values }: Vote): void {
    const transaction = this.transactions.get(name);
    if (transaction === undefined || !this.awaitsVote(transaction) || !takeOut(transaction.missing, from)) return;
    transaction.votes[from] = vote;
    this.keep(transaction, values);
    this.voted(transaction, vote);
  }

  private awaitsVote({ phase }: Transaction): boolean {
    return phase === 'voting' || phase === 'delegated' || (phase === 'executing' && this.participantInitiates);
  }

  protected voted(transaction: Transaction, vote: Vote['vote']): void {
    if (vote === 'no') this.decide(transaction, 'abort');
    else if (transaction.phase === 'executing') this.prepare(transaction);
    else this.countVotes(transaction);
  }

  /** A commit requires a unanimous vote. */
  protected countVotes(transaction: Transaction): void {
    if (transaction.missing.length === 0) this.allVotedYes(transaction);
  }

  onVoteTimeout(): void {
    for (const transaction of takeExpired(this.waiting, 'Vote', this.now())) this.votesAreLate(transaction);
    this.arm('Vote');
  }

  /** The coordinator may abort unilaterally as long as no site can have committed. */
  protected giveUp(transaction: Transaction): void {
    this.mark('vote-timeout');
    for (const participant of transaction.missing) {
      this.observe({ kind: 'suspect', suspect: participant });
    }
    this.decide(transaction, 'abort');
  }

  // === Logging and announcing the decision ===========================================================================

  protected decide(transaction: Transaction, outcome: Outcome): void {
    const { transaction: name } = transaction;
    this.stopWaiting(transaction);
    this.outcomes.set(name, outcome);
    this.record(transaction, outcome);
    this.observe({ kind: 'transaction:decided', transaction: name, outcome });
    this.announce(transaction, outcome);
    if (outcome === 'commit') this.finish(transaction, { outcome: 'ok', value: transaction.value });
    else this.finish(transaction, { outcome: 'fail' });
  }

  /**
   * Logs the decision, which takes effect once the log record is durable. Under the presumed-abort optimisation, an
   * abort needs no log record.
   */
  private record(transaction: Transaction, outcome: Outcome): void {
    if (outcome === 'commit') {
      this.recordCommit(transaction);
      this.observeCommitted(this.log.length, transaction);
    } else if (this.forcesAborts) {
      this.log.append(this.opening(transaction, 'abort'));
    }
  }

  /** The commit record is forced to disk, so no message reveals the decision before it is durable. */
  protected recordCommit(transaction: Transaction): void {
    this.log.append(this.opening(transaction, 'commit'));
  }

  /** Reports the command as applied, because the coordinator's commit record is the commit point. */
  protected observeCommitted(index: number, { session, sequence }: Asked): void {
    this.observe({ kind: 'apply', index, session, sequence, duplicate: false });
  }

  /** Builds a log record with everything needed to recover the transaction. */
  protected opening(
    { transaction, session, sequence, participants, value }: Transaction,
    record: OpeningRecord['record'],
  ) {
    return { record, transaction, session, sequence, participants, value } as const;
  }

  private announce(transaction: Transaction, outcome: Outcome): void {
    const { transaction: name, participants, votes } = transaction;
    const concerned = participants.filter((participant) => this.hearsDecision(votes[participant]));
    for (const participant of concerned) this.tell(participant, transaction, outcome);
    if (outcome === 'abort' && !this.forcesAborts) {
      this.transactions.delete(name);
      return;
    }
    transaction.phase = 'deciding';
    transaction.missing = concerned;
    if (concerned.length === 0) this.forget(transaction);
    else this.wait('Decision', transaction, this.options.decisionTimeout);
  }

  /** A participant that voted no has already aborted, and a read-only participant has left the protocol. */
  private hearsDecision(vote: 'yes' | 'no' | 'read-only' | undefined): boolean {
    return vote !== 'no' && vote !== 'read-only';
  }

  protected tell(participant: NodeId, { transaction }: Pick<Transaction, 'transaction'>, outcome: Outcome): void {
    this.send(participant, { type: 'Decision', transaction, outcome });
  }

  onDecisionAck(from: NodeId, { transaction: name }: DecisionAck): void {
    const transaction = this.transactions.get(name);
    if (transaction?.phase !== 'deciding') return;
    takeOut(transaction.missing, from);
    if (transaction.missing.length === 0) this.forget(transaction);
  }

  onDecisionTimeout(): void {
    for (const transaction of takeExpired(this.waiting, 'Decision', this.now())) this.decisionIsLate(transaction);
    this.arm('Decision');
  }

  /** Resends the decision to the participants that have not acknowledged it. */
  protected resend(transaction: Transaction): void {
    this.mark('decision-resent');
    const outcome = this.outcomes.get(transaction.transaction)!;
    for (const participant of transaction.missing) this.tell(participant, transaction, outcome);
    this.wait('Decision', transaction, this.options.decisionTimeout);
  }

  /**
   * Logs the end of the transaction. The log record is not forced to disk, because losing it only causes the decision
   * to be resent.
   */
  protected forget(transaction: Transaction): void {
    const { transaction: name } = transaction;
    this.log.appendUnforced({ record: 'end', transaction: name });
    this.stopWaiting(transaction);
    this.transactions.delete(name);
  }

  onDecisionRequest(from: NodeId, { transaction: name }: DecisionRequest): void {
    const outcome = this.outcomes.get(name);
    const transaction = this.transactions.get(name);
    if (outcome !== undefined) {
      this.tell(from, { transaction: name }, outcome);
    } else if (transaction !== undefined) {
      this.answerUndecided(from, transaction);
    } else {
      // Under the presumed-abort rule, a transaction that is neither running nor in the log has not committed and never
      // will.
      this.mark('abort-presumed');
      this.tell(from, { transaction: name }, 'abort');
    }
  }

  // === Recovery ============================================================================================================

  override onStart(): void {
    this.incarnation.value += 1;
    this.becomes('coordinator', { epoch: this.incarnation.value });
    this.replay();
    for (const transaction of [...this.transactions.values()]) this.resume(transaction);
  }

  private replay(): void {
    for (let index = 1; index <= this.log.length; index += 1) {
      const entry = this.log.at(index)!;
      if (entry.record === 'end') this.transactions.delete(entry.transaction);
      else this.replayOpening(index, entry);
    }
    for (const key of this.refused.keys()) {
      const [session, sequence] = [Number(key), this.refused.get(key)!];
      if ((this.sessions.get(session)?.sequence ?? 0) <= sequence) {
        this.sessions.set(session, { sequence, client: null, result: { outcome: 'fail' } });
      }
    }
  }

  private replayOpening(index: number, opening: OpeningRecord): void {
    const { record, transaction, session, sequence, value } = opening;
    const isDecided = record === 'commit' || record === 'abort';
    const phase = isDecided ? 'deciding' : record === 'start' ? 'recovering' : 'delegated';
    this.transactions.set(transaction, recoveredTransaction(opening, phase));
    if (isDecided) this.outcomes.set(transaction, record);
    if (record === 'commit') this.observeCommitted(index, opening);
    const result: Result | null =
      record === 'commit' ? { outcome: 'ok', value } : record === 'abort' ? { outcome: 'fail' } : null;
    // Keep the session's newest command, even if an older command finished after it.
    if ((this.sessions.get(session)?.sequence ?? 0) > sequence) return;
    this.sessions.set(session, { sequence, client: null, result });
  }

  // === Timeouts ======================================================================================================

  protected wait(timer: CoordinatorWait, transaction: Transaction, delayUs: Microseconds): void {
    startWaiting(this.waiting, timer, transaction, this.now() + delayUs);
    this.arm(timer);
  }

  protected stopWaiting(transaction: Transaction): void {
    stopWaiting(this.waiting, transaction);
  }

  /** All transactions that wait for the same event share one timer, which is set to the earliest deadline. */
  protected arm(timer: CoordinatorWait): void {
    const earliest = earliestOf(this.waiting, timer);
    if (earliest === null) this.cancelTimer(timer);
    else this.setTimer(timer, Math.max(1, earliest - this.now()));
  }

  /** The decision that a coordinator has made last, or null if it knows none. */
  static decisionOf({ outcomes }: Coordinator<CommitOptions>): Outcome | null {
    return [...outcomes.values()].at(-1) ?? null;
  }

  override status(): Status {
    const inPhase = (deciding: boolean) =>
      [...this.transactions.values()]
        .filter(({ phase }) => (phase === 'deciding') === deciding)
        .map(({ transaction, phase }) => `${transaction} ${phase}`);
    return {
      incarnation: this.incarnation.value,
      open: inPhase(false),
      unacknowledged: inPhase(true),
      log: this.log.length,
      durable: this.log.durableLength,
    };
  }
}
