import { instant } from '../../../../core/base/text/quantities.ts';
import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import { type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { DecisionChecker } from './decision-checker.ts';
import { DECIDED, type FirmDecision } from './ledger.ts';

class Stability extends DecisionChecker {
  protected override check(decision: FirmDecision): void {
    const { node, entry, outcome, atUs } = decision;
    if (entry.votes[node] === 'read-only') return;
    const first = this.firstOf(decision);
    if (first === decision) return;
    const name = this.nameOf(node);
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${name} decided at ${instant(first.atUs)} to ${first.outcome} transaction ${transactionName(entry.transaction)}, ` +
          `but at ${instant(atUs)} it decided to ${outcome} it.`,
        transactions: [entry.transaction],
        timesUs: [first.atUs, atUs],
      },
      atUs,
      () => [...this.momentsOf(first), ...this.momentsOf(decision)],
    );
  }
}

export const stability: PropertyDefinition = {
  name: 'ac4-stability',
  about: 'A coordinator or participant never reverses its decision, even across restarts.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3, AC2; Babaoğlu & Toueg 1993, section 2',
  subject: DECIDED,
  create: (context) => new Stability(context),
};
