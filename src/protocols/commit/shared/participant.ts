import type { Outcome, TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Reply, Request } from '../../../core/models/client.ts';
import type { Json } from '../../../core/models/model.ts';
import type { Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { earliestOf, startWaiting, stopWaiting, takeExpired } from './deadlines.ts';
import { acquire, type LockTable, release } from './locks.ts';
import type { Decision, DecisionRequest, Execute, Prepare, ThreePhaseMessage, Vote } from './messages.ts';
import type { CommitOptions } from './options.ts';
import { openingOf, type Partition, partitionOf } from './partition.ts';
import type { AfterImages, Asked, DecisionRecord, ParticipantRecord } from './records.ts';
import { isInDoubt, recoveredWork, type Wait, type Work, workOf } from './work.ts';

/**
 * A participant in an atomic commit protocol. The participant executes its subtransaction under strict two-phase
 * locking, votes and waits for the decision. If the decision does not arrive, the participant runs a termination
 * protocol (Bernstein, Hadzilacos & Goodman 1987, section 7.4).
 */
export abstract class Participant<Options extends CommitOptions>
  extends Node<ThreePhaseMessage | Reply, Options>
  implements Timeouts<Wait>
{
  // === Protocol-specific steps =======================================================================================

  /** True if the abort of a prepared transaction is force-logged. */
  protected abstract get forcesAborts(): boolean;
  /** True if a read-only participant leaves the protocol when it votes. */
  protected abstract get readersLeaveEarly(): boolean;

  /** Tries to learn the outcome of an in-doubt transaction. */
  protected abstract inquire(work: Work): void;

  /** Handles a DecisionRequest for a transaction that is also in doubt at this participant. */
  protected abstract answerInDoubt(from: NodeId, work: Work): void;

  // === State ===============================================================================================================

  protected readonly coordinators = this.nodesOf('coordinator');
  protected readonly participants = this.nodesOf('participant');

  // Persistent state
  protected readonly log = this.disk.log<ParticipantRecord>('log');
  protected readonly incarnation = this.disk.cell('incarnation', 0);

  // Volatile state, rebuilt from the log
  /** The committed value of each account. */
  protected held = new Map<string, Json>();
  protected works = new Map<TransactionId, Work>();
  protected outcomes = new Map<TransactionId, Outcome | 'read-only'>();

  protected locks: LockTable = new Map();
  /** Transactions with a pending timeout, in the order in which they started waiting. */
  protected waiting: Work[] = [];

  // === Locking and execution =========================================================================================

  onExecute(from: NodeId, order: Execute): void {
    // Ignore a duplicate Execute message. The duplicate may arrive even after the transaction has finished.
    if (this.works.has(order.transaction) || this.outcomes.has(order.transaction)) return;
    const work = workOf(from, order);
    if (order.incarnation !== this.incarnation.value) {
      // Refuse a subtransaction that was sent to an earlier incarnation. This participant may have aborted the
      // subtransaction and reported the abort before it restarted. Under the presumed-abort rule, that abort left no
      // log record.
      this.mark('order-outdated');
      this.answer(work, false);
      return;
    }
    this.works.set(order.transaction, work);
    this.advance(work);
  }

  /** Acquires the locks one at a time. If a lock is unavailable, execution resumes when it is granted. */
  protected advance(work: Work): void {
    const { transaction, accounts } = work;
    while (work.phase === 'waiting' && work.locked < accounts.length) {
      const account = accounts[work.locked]!;
      const mode = Object.hasOwn(work.changes, account) ? 'exclusive' : 'shared';
      if (!acquire(this.locks, account, { transaction, mode })) {
        this.wait('Lock', work, this.options.lockTimeout);
        return;
      }
      this.noteLock(work);
    }
    if (work.phase === 'waiting') this.execute(work);
  }

  private noteLock(work: Work): void {
    work.locked += 1;
    if (work.locked === 1) this.observe({ kind: 'transaction:locked', transaction: work.transaction });
  }

  /** Performs the reads and computes the writes. The writes are applied only after the commit decision. */
  private execute(work: Work): void {
    const { transaction, changes, values, writes } = work;
    const partition = partitionOf(this.options.model);
    for (const account of work.reads) values[account] = this.read(work, account, partition);
    for (const account in changes) {
      writes[account] = partition.changed(this.read(work, account, partition), changes[account]!);
    }
    work.phase = 'executed';
    if (work.initiates) {
      this.observe({ kind: 'transaction:committing', transaction });
      this.vote(work, false);
      return;
    }
    this.wait('Prepare', work, this.options.voteTimeout);
    this.answer(work, true);
  }

  private read({ transaction }: Work, account: string, { untouched }: Partition): Json {
    this.observe({ kind: 'transaction:accessed', transaction, account, mode: 'read' });
    return this.held.get(account) ?? untouched;
  }

  private answer({ transaction, coordinator, values }: Work, done: boolean): void {
    this.send(coordinator, { type: 'Executed', transaction, done, incarnation: this.incarnation.value, values });
  }

  /** No single participant can see a distributed deadlock, so deadlocks are resolved by timeout. */
  onLockTimeout(): void {
    for (const work of takeExpired(this.waiting, 'Lock', this.now())) {
      // This transaction may no longer be waiting, because aborting another expired transaction may have freed the lock
      // that it needed. The participant may even have voted on this transaction since then.
      if (work.phase !== 'waiting') continue;
      this.mark('lock-timeout');
      this.decide(work, 'abort');
      this.answer(work, false);
    }
    this.arm('Lock');
  }

  // === Voting ========================================================================================================

  onPrepare(from: NodeId, { transaction, incarnation, onePhase }: Prepare): void {
    const work = this.works.get(transaction);
    const hasVoted = work === undefined ? this.hasAgreed(transaction) : isInDoubt(work);
    if (hasVoted) return;
    if (work?.phase === 'executed' && incarnation === this.incarnation.value) {
      this.vote(work, onePhase);
      return;
    }
    // The locks and reads of an earlier incarnation were lost in the crash.
    this.mark('work-lost');
    if (work !== undefined) this.decide(work, 'abort');
    this.send(from, { type: 'Vote', transaction, vote: 'no', values: {} });
  }

  /** Returns true if this participant has finished the transaction and had voted yes or read-only on it. */
  private hasAgreed(transaction: TransactionId): boolean {
    const outcome = this.outcomes.get(transaction);
    return outcome !== undefined && outcome !== 'abort';
  }

  /**
   * Aborts transactions for which Prepare did not arrive. A participant may abort unilaterally until it votes yes
   * (section 7.3).
   */
  onPrepareTimeout(): void {
    for (const work of takeExpired(this.waiting, 'Prepare', this.now())) {
      this.mark('aborted-before-vote');
      this.decide(work, 'abort');
    }
    this.arm('Prepare');
  }

  protected vote(work: Work, onePhase: boolean): void {
    if (!this.agrees(work)) {
      this.mark('voted-no');
      this.decide(work, 'abort');
      this.sendVote(work, 'no');
    } else if (onePhase) {
      this.log.append(this.recordOf(work, 'committed-alone'));
      this.conclude(work, 'commit');
      this.sendVote(work, 'yes');
    } else if (this.readersLeaveEarly && Object.keys(work.writes).length === 0) {
      this.leave(work);
      this.sendVote(work, 'read-only');
    } else {
      this.prepare(work);
      this.sendVote(work, 'yes');
      this.wait('Decision', work, this.options.decisionTimeout);
    }
  }

  /**
   * A participant may vote no for local reasons. This implementation votes no at random (see `voteYes`) or if an
   * account would be overdrawn.
   */
  private agrees(work: Work): boolean {
    const isWilling = this.random() < this.options.voteYes;
    return isWilling && this.isAllowed(work);
  }

  private isAllowed({ writes }: Work): boolean {
    const { isAllowed } = partitionOf(this.options.model);
    for (const account in writes) if (!isAllowed(writes[account]!)) return false;
    return true;
  }

  /**
   * Force-writes the prepare record before the yes vote is sent. From then on, the participant is able to either commit
   * or abort, but cannot decide unilaterally.
   */
  protected prepare(work: Work): void {
    this.log.append(this.recordOf(work, 'prepared'));
    work.phase = 'prepared';
  }

  protected recordOf(work: Work, record: 'prepared' | 'committed-alone') {
    const { transaction, session, sequence, coordinator, participants, writes } = work;
    return { record, transaction, session, sequence, coordinator, participants, writes } as const;
  }

  /** A read-only participant has nothing to write, so it does not need to learn the decision (R*, section 3). */
  private leave(work: Work): void {
    this.mark('read-only-vote');
    this.works.delete(work.transaction);
    this.outcomes.set(work.transaction, 'read-only');
    this.stopWaiting(work);
    this.releaseLocks(work);
  }

  private sendVote({ transaction, coordinator, values, initiates }: Work, vote: Vote['vote']): void {
    this.send(coordinator, { type: 'Vote', transaction, vote, values: initiates ? values : {} });
  }

  // === Logging and applying the decision =============================================================================

  onDecision(from: NodeId, { transaction, outcome }: Decision): void {
    const work = this.works.get(transaction);
    if (work !== undefined && (outcome === 'abort' || isInDoubt(work))) this.decide(work, outcome);
    // The abort has arrived before the Execute message. Record the abort, so that the late Execute message does not
    // acquire any locks.
    else if (outcome === 'abort' && !this.outcomes.has(transaction)) this.outcomes.set(transaction, 'abort');
    this.acknowledge(from, transaction, outcome);
  }

  /** An acknowledgement is needed only if the coordinator has to remember the decision. */
  private acknowledge(from: NodeId, transaction: TransactionId, outcome: Outcome): void {
    const isWaitedFor = outcome === 'commit' || this.forcesAborts;
    if (isWaitedFor && this.coordinators.includes(from)) {
      this.send(from, { type: 'DecisionAck', transaction });
    }
  }

  /** Logs the decision, applies any committed writes and releases the locks. */
  protected decide(work: Work, outcome: Outcome): void {
    this.record(work, outcome);
    this.conclude(work, outcome);
  }

  /**
   * A commit record is forced to disk before the acknowledgement is sent. Under the presumed-abort rule, an abort
   * record does not have to be forced.
   */
  private record(work: Work, outcome: Outcome): void {
    const record = { record: outcome, transaction: work.transaction } as const;
    if (outcome === 'commit' || (isInDoubt(work) && this.forcesAborts)) this.log.append(record);
    else if (isInDoubt(work)) this.log.appendUnforced(record);
  }

  protected conclude(work: Work, outcome: Outcome): void {
    const { transaction } = work;
    this.works.delete(transaction);
    this.outcomes.set(transaction, outcome);
    this.stopWaiting(work);
    const decided = { kind: 'transaction:decided', transaction, outcome } as const;
    this.observe(outcome === 'abort' && !this.isAllowed(work) ? { ...decided, refused: true } : decided);
    if (outcome === 'commit') this.apply(work);
    this.releaseLocks(work);
  }

  private apply(work: Work): void {
    const { transaction, writes } = work;
    for (const account in writes) {
      this.observe({ kind: 'transaction:accessed', transaction, account, mode: 'write' });
    }
    this.write(writes);
    this.observeApplied(this.log.length, work);
  }

  protected write(images: AfterImages): void {
    for (const account in images) this.held.set(account, images[account]!);
  }

  protected observeApplied(index: number, { session, sequence }: Asked): void {
    this.observe({ kind: 'apply', index, session, sequence, duplicate: false });
  }

  protected releaseLocks({ transaction, locked }: Work): void {
    if (locked > 0) this.observe({ kind: 'transaction:unlocked', transaction });
    for (const next of release(this.locks, transaction)) {
      const work = this.works.get(next);
      if (work === undefined || work.phase !== 'waiting') continue;
      this.noteLock(work);
      this.stopWaiting(work);
      this.advance(work);
    }
  }

  // === In-doubt transactions =========================================================================================

  onDecisionTimeout(): void {
    for (const work of takeExpired(this.waiting, 'Decision', this.now())) this.doubtLasts(work);
    this.arm('Decision');
  }

  /** Called when a transaction has been in doubt for too long, which suggests that the coordinator has failed. */
  protected doubtLasts(work: Work): void {
    if (!work.asked) this.observe({ kind: 'suspect', suspect: work.coordinator });
    this.inquire(work);
  }

  /**
   * Records the first request for the outcome. The participant counts as blocked from now until it learns the outcome.
   */
  protected noteDoubt(work: Work): void {
    if (work.asked) return;
    work.asked = true;
    this.observe({ kind: 'transaction:doubted', transaction: work.transaction });
  }

  /**
   * A participant that has not voted yes can still abort the transaction, so it replies that the outcome is abort
   * (cooperative termination protocol, section 7.4).
   */
  onDecisionRequest(from: NodeId, { transaction }: DecisionRequest): void {
    const outcome = this.outcomes.get(transaction);
    const work = this.works.get(transaction);
    if (outcome === 'read-only') return;
    if (outcome !== undefined) this.send(from, { type: 'Decision', transaction, outcome });
    else if (work !== undefined && isInDoubt(work)) this.answerInDoubt(from, work);
    else this.refuse(from, transaction, work);
  }

  private refuse(from: NodeId, transaction: TransactionId, work: Work | undefined): void {
    if (work !== undefined) this.decide(work, 'abort');
    // A read-only participant forgets its vote in a crash, so it must not report an abort for an unknown transaction.
    else if (this.readersLeaveEarly && this.participants.includes(from)) return;
    this.send(from, { type: 'Decision', transaction, outcome: 'abort' });
  }

  // === Recovery ============================================================================================================

  override onStart(): void {
    this.incarnation.value += 1;
    const { model } = this.options;
    const opening = openingOf(model);
    for (const [account, held] of Object.entries(opening)) {
      if (partitionOf(model).holderOf(account, this.participants, opening) === this.id) this.held.set(account, held);
    }
    this.replay();
    for (const work of this.works.values()) this.resume(work);
  }

  /** Replays the log from the beginning, redoing committed transactions and finding those that are in doubt. */
  private replay(): void {
    for (let index = 1; index <= this.log.length; index += 1) {
      const entry = this.log.at(index)!;
      switch (entry.record) {
        case 'prepared':
          this.works.set(entry.transaction, recoveredWork(entry));
          break;
        case 'pre-commit':
          this.works.get(entry.transaction)!.phase = 'pre-committed';
          break;
        case 'committed-alone':
          this.outcomes.set(entry.transaction, 'commit');
          this.redo(index, recoveredWork(entry));
          break;
        default:
          this.recall(index, entry);
      }
    }
  }

  /** Restores a decision that was logged before the crash. */
  protected recall(index: number, { transaction, record }: DecisionRecord): void {
    this.outcomes.set(transaction, record);
    if (record === 'commit') this.redo(index, this.works.get(transaction)!);
    this.works.delete(transaction);
  }

  /** Reapplies the writes of a transaction that committed before the crash. */
  protected redo(index: number, work: Work): void {
    this.write(work.writes);
    this.observeApplied(index, work);
  }

  /** Reacquires the write locks of an in-doubt transaction and immediately asks for its outcome. */
  private resume(work: Work): void {
    this.mark('in-doubt-after-crash');
    this.lockAgain(work);
    this.inquire(work);
  }

  protected lockAgain(work: Work): void {
    for (const account of work.accounts) {
      acquire(this.locks, account, { transaction: work.transaction, mode: 'exclusive' });
    }
    work.locked = work.accounts.length;
    if (work.locked > 0) this.observe({ kind: 'transaction:locked', transaction: work.transaction });
  }

  // === Timeouts and client redirects =================================================================================

  protected wait(timer: Wait, work: Work, delayUs: Microseconds): void {
    startWaiting(this.waiting, timer, work, this.now() + delayUs);
    this.arm(timer);
  }

  protected stopWaiting(work: Work): void {
    stopWaiting(this.waiting, work);
  }

  /** All transactions that wait for the same event share one timer, which is set to the earliest deadline. */
  protected arm(timer: Wait): void {
    const earliest = earliestOf(this.waiting, timer);
    if (earliest === null) this.cancelTimer(timer);
    else this.setTimer(timer, Math.max(1, earliest - this.now()));
  }

  /** Redirects the client to the coordinator of its session. */
  onRequest(from: NodeId, { session, sequence }: Request): void {
    const hint = this.coordinators[session % this.coordinators.length] ?? null;
    this.send(from, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint } });
  }

  /** The decision that a participant has learned last, or null if it knows none. */
  static decisionOf({ outcomes }: Participant<CommitOptions>): Outcome | null {
    return [...outcomes.values()].findLast((outcome) => outcome !== 'read-only') ?? null;
  }

  override status(): Status {
    const works = [...this.works.values()];
    const names = (some: readonly Work[]) => some.map(({ transaction }) => transaction);
    return {
      held: Object.fromEntries(this.held),
      active: names(works.filter((work) => !isInDoubt(work))),
      inDoubt: names(works.filter(isInDoubt)),
      log: this.log.length,
      durable: this.log.durableLength,
    };
  }
}
