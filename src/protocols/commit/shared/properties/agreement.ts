import { instant } from '../../../../core/base/text/quantities.ts';
import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import { type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { DecisionChecker } from './decision-checker.ts';
import { DECIDED, type FirmDecision } from './ledger.ts';

/** Checks that all nodes that reach a decision, including the coordinator, reach the same one. */
class AtomicAgreement extends DecisionChecker {
  protected override check(decision: FirmDecision): void {
    const { entry, outcome } = decision;
    if (entry.decisions.length > 1) this.context.compared?.();
    const other = entry.decisions.find((each) => each.outcome !== outcome && this.counts(each));
    if (other === undefined || !this.counts(decision)) return;
    const [one, two] = [other, decision].map(
      (each) => `${this.nameOf(each.node)} ${verb(each)} at ${instant(each.madeUs)}`,
    );
    reportViolation(
      this.context,
      [other.node, decision.node],
      {
        text: `transaction ${transactionName(entry.transaction)}: ${one}, but ${two}.`,
        transactions: [entry.transaction],
      },
      decision.atUs,
      () => [...this.momentsOf(other), ...this.momentsOf(decision)],
    );
  }

  /**
   * Only a node's first decision counts, because the stability property covers reversals. Read-only participants leave
   * the protocol when they vote, so their later decisions are ignored.
   */
  private counts(decision: FirmDecision): boolean {
    const { node, entry } = decision;
    return entry.votes[node] !== 'read-only' && this.firstOf(decision) === decision;
  }
}

function verb({ outcome }: FirmDecision): string {
  return outcome === 'commit' ? 'committed' : 'aborted';
}

export const agreement: PropertyDefinition = {
  name: 'ac1-agreement',
  about: 'No coordinator or participant commits a transaction that another node aborts.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3, AC1; Babaoğlu & Toueg 1993, section 2',
  subject: DECIDED,
  whyUnfailable: 'no two nodes decided the same transaction',
  create: (context) => new AtomicAgreement(context),
};
