import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import type { Decision, DecisionAck, DecisionRequest } from '../../../../src/protocols/commit/shared/messages.ts';
import type { Transaction } from '../../../../src/protocols/commit/shared/transaction.ts';
import { TwoPhaseCoordinator } from '../../../../src/protocols/commit/two-phase-commit/coordinator.ts';
import { TwoPhaseParticipant } from '../../../../src/protocols/commit/two-phase-commit/participant.ts';
import { violatedBy } from './variants.ts';

/** Textbook presumed abort, which forgets a transaction after the last acknowledgement. */
class Forgets extends TwoPhaseCoordinator {
  protected override forget(transaction: Transaction): void {
    super.forget(transaction);
    this.outcomes.delete(transaction.transaction);
  }
}

class ForgetsAfterFirstAck extends Forgets {
  override onDecisionAck(_from: NodeId, { transaction: name }: DecisionAck): void {
    const transaction = this.transactions.get(name);
    if (transaction?.phase === 'deciding') this.forget(transaction);
  }
}

/** Answers Commit once a decision is acknowledged, as presumed commit does after it has forgotten an abort. */
class PresumesCommit extends TwoPhaseCoordinator {
  private readonly forgotten = new Set<string>();

  protected override forget(transaction: Transaction): void {
    super.forget(transaction);
    this.forgotten.add(transaction.transaction);
  }

  override onDecisionRequest(from: NodeId, request: DecisionRequest): void {
    if (this.forgotten.has(request.transaction)) this.tell(from, request, 'commit');
    else super.onDecisionRequest(from, request);
  }
}

class ObeysLateAbort extends TwoPhaseParticipant {
  override onDecision(from: NodeId, decision: Decision): void {
    const { transaction, outcome } = decision;
    if (outcome === 'abort' && this.outcomes.get(transaction) === 'commit') {
      this.outcomes.set(transaction, outcome);
      this.observe({ kind: 'transaction:decided', transaction, outcome });
    }
    super.onDecision(from, decision);
  }
}

describe('a presumed answer to a late inquiry', () => {
  it.each(['', 'readOnly: true', 'initiator: participant'])(
    'is no decision once every participant has committed (%s)',
    (options) => {
      expect(violatedBy({ coordinator: Forgets, options })).toEqual([]);
    },
  );

  it('is no decision once every participant has aborted', () => {
    expect(violatedBy({ coordinator: PresumesCommit, options: 'presumed: nothing' })).toEqual([]);
  });

  it('violates ac4-stability if the coordinator forgets a commit before all acknowledgements', () => {
    expect(violatedBy({ coordinator: ForgetsAfterFirstAck })).toContain('ac4-stability');
  });

  it('violates ac4-stability if a participant acts on it', () => {
    expect(violatedBy({ coordinator: Forgets, participant: ObeysLateAbort })).toEqual(['ac4-stability']);
  });
});
