import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { participantBugs, textbook } from '../shared/bugs.ts';
import type { DecisionRequest, Vote } from '../shared/messages.ts';
import type { Transaction } from '../shared/transaction.ts';
import type { Work } from '../shared/work.ts';
import { TwoPhaseCoordinator } from './coordinator.ts';
import { TwoPhaseParticipant } from './participant.ts';

/** Sends the decision before its log record is durable. */
class DecisionSentBeforeForced extends TwoPhaseCoordinator {
  protected override recordCommit(transaction: Transaction): void {
    this.log.appendUnforced(this.opening(transaction, 'commit'));
  }
}

/** An in-doubt participant aborts unilaterally on timeout. */
class AbortsAloneAfterYes extends TwoPhaseParticipant {
  protected override doubtLasts(work: Work): void {
    this.decide(work, 'abort');
  }
}

/** An in-doubt participant commits unilaterally on timeout. */
class CommitsAloneAfterYes extends TwoPhaseParticipant {
  protected override doubtLasts(work: Work): void {
    this.decide(work, 'commit');
  }
}

/** Commits as soon as a majority has voted yes, regardless of the other votes. */
class CommitsOnMajority extends TwoPhaseCoordinator {
  protected override voted(transaction: Transaction, _vote: Vote['vote']): void {
    this.countVotes(transaction);
  }

  protected override countVotes(transaction: Transaction): void {
    const { votes, participants } = transaction;
    const agreed = participants.filter((participant) => (votes[participant] ?? 'no') !== 'no').length;
    if (agreed * 2 > participants.length) this.decide(transaction, 'commit');
    else if (transaction.missing.length === 0) this.decide(transaction, 'abort');
  }
}

/** Discards unacknowledged commits during recovery, so those transactions are later presumed to have aborted. */
class PresumesAbortAfterCommit extends TwoPhaseCoordinator {
  protected override resume(transaction: Transaction): void {
    this.transactions.delete(transaction.transaction);
    this.outcomes.delete(transaction.transaction);
  }
}

/** After a restart, neither resends earlier decisions nor responds to requests for them. */
class DoesNotResend extends TwoPhaseCoordinator {
  protected override resume(transaction: Transaction): void {
    this.transactions.delete(transaction.transaction);
  }

  override onDecisionRequest(from: NodeId, request: DecisionRequest): void {
    if (Number(request.transaction.split('.')[2]) === this.incarnation.value) super.onDecisionRequest(from, request);
  }
}

/** Deletes a decision when its retries run out, so the transaction is later presumed to have aborted. */
class ForgetsAbandonedDecision extends TwoPhaseCoordinator {
  protected override abandonDecision(transaction: Transaction): void {
    super.abandonDecision(transaction);
    this.forget(transaction);
    this.outcomes.delete(transaction.transaction);
  }
}

/** Expects votes in the order in which it requested them, and treats an out-of-order vote as a no vote. */
class AbortsOnReorderedVotes extends TwoPhaseCoordinator {
  protected override voted(transaction: Transaction, vote: Vote['vote']): void {
    const { participants, votes } = transaction;
    const hasVoted = (participant: NodeId) => votes[participant] !== undefined;
    const count = participants.filter(hasVoted).length;
    const inOrder = participants.slice(0, count).every(hasVoted);
    super.voted(transaction, inOrder ? vote : 'no');
  }
}

/** Restores decisions from the log after a crash, but does not redo their writes. */
class RecoverySkipsRedo extends TwoPhaseParticipant {
  protected override redo(index: number, work: Work): void {
    this.observeApplied(index, work);
  }
}

/** Each bug replaces either the coordinator or the participant. The other class stays correct. */
export const twoPhaseBugs: readonly BugDefinition[] = [
  {
    name: 'decision-sent-before-forced',
    about:
      'The coordinator sends Commit before its commit record is durable, so after a crash it presumes that the transaction aborted.',
    source: 'Gray & Lamport 2006, section 3.1; Mohan, Lindsay & Obermarck 1986, section 2',
    caughtBy: 'ac4-stability',
    node: { coordinator: DecisionSentBeforeForced },
  },
  {
    name: 'aborts-alone-after-yes',
    about: 'A participant that voted yes aborts unilaterally if the decision does not arrive in time.',
    source: `${textbook} 7.3. A participant that has voted yes is uncertain and cannot decide unilaterally.`,
    caughtBy: 'ac1-agreement',
    node: { participant: AbortsAloneAfterYes },
  },
  {
    name: 'commits-alone-after-yes',
    about:
      'A participant that voted yes commits unilaterally if the decision does not arrive in time, regardless of the other votes.',
    source: `${textbook} 7.3. A participant that has voted yes is uncertain and cannot decide unilaterally.`,
    caughtBy: 'ac1-agreement',
    node: { participant: CommitsAloneAfterYes },
  },
  {
    name: 'commits-on-majority',
    about: 'The coordinator commits as soon as more than half of the participants have voted yes.',
    source: `${textbook} 7.3, AC3. A commit requires a unanimous vote, not a quorum.`,
    caughtBy: 'ac2-commit-validity',
    node: { coordinator: CommitsOnMajority },
  },
  {
    name: 'presumes-abort-after-commit',
    about: 'A restarted coordinator forgets unacknowledged commits and presumes that those transactions aborted.',
    source:
      'Mohan, Lindsay & Obermarck 1986, section 3. The coordinator may forget a commit only after all participants have acknowledged it.',
    caughtBy: 'ac4-stability',
    node: { coordinator: PresumesAbortAfterCommit },
  },
  {
    name: 'does-not-resend',
    about:
      'A restarted coordinator ignores the transactions that it started before the crash, so in-doubt participants block forever.',
    source: `${textbook} 7.4, coordinator recovery; AC5`,
    caughtBy: 'ac5-termination',
    node: { coordinator: DoesNotResend },
  },
  ...participantBugs(TwoPhaseParticipant),
  {
    name: 'aborts-on-reordered-votes',
    about: 'The coordinator aborts if the votes do not arrive in the order in which it requested them.',
    source: `${textbook} 7.3, AC4. If there are no failures and all participants vote yes, the transaction commits.`,
    caughtBy: 'ac3-abort-validity',
    node: { coordinator: AbortsOnReorderedVotes },
  },
  {
    name: 'recovery-skips-redo',
    about:
      'A restarted participant restores its decisions but does not redo their writes, so its accounts revert to their initial balances.',
    source: `${textbook} 6.4. Recovery redoes the writes of committed transactions.`,
    caughtBy: 'conservation',
    node: { participant: RecoverySkipsRedo },
  },
  {
    name: 'forgets-abandoned-decision',
    about:
      'If `decisionRetries` is set, the coordinator deletes a commit when the retries run out, and then presumes that the transaction aborted.',
    source:
      'Mohan, Lindsay & Obermarck 1986, section 3. The coordinator may forget a commit only after all participants have acknowledged it.',
    caughtBy: 'ac4-stability',
    shownBy: 'retries-run-out',
    // A correct coordinator that gives up may also block its participants.
    huntedWith: { protocol: { decisionRetries: 0 }, expect: { eventually: [] } },
    node: { coordinator: ForgetsAbandonedDecision },
  },
];
