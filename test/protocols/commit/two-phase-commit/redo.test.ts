import { describe, expect, it } from 'vitest';
import type { Work } from '../../../../src/protocols/commit/shared/work.ts';
import { TwoPhaseParticipant } from '../../../../src/protocols/commit/two-phase-commit/participant.ts';
import { violatedBy } from './variants.ts';

/** Reports the writes of its recovery, as a participant does that has one method for commit and redo. */
class ReportsRedo extends TwoPhaseParticipant {
  protected override redo(index: number, work: Work): void {
    for (const account in work.writes) {
      this.observe({ kind: 'transaction:accessed', transaction: work.transaction, account, mode: 'write' });
    }
    super.redo(index, work);
  }
}

class RedoesNewestFirst extends ReportsRedo {
  private readonly committed: [index: number, work: Work][] = [];

  protected override redo(index: number, work: Work): void {
    this.committed.unshift([index, work]);
  }

  override onStart(): void {
    super.onStart();
    for (const [index, work] of this.committed) super.redo(index, work);
  }
}

describe('a redo after a restart', () => {
  it.each(['', 'readOnly: true', 'onePhase: true'])('is no second write, and needs no lock (%s)', (options) => {
    expect(violatedBy({ participant: ReportsRedo, options })).toEqual([]);
  });

  it("violates serializable if it overwrites a later transaction's write", () => {
    expect(violatedBy({ participant: RedoesNewestFirst })).toContain('serializable');
  });
});
