import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import { type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { DecisionChecker } from './decision-checker.ts';
import { DECIDED, type FirmDecision } from './ledger.ts';

class CommitValidity extends DecisionChecker {
  protected override check(decision: FirmDecision): void {
    const { entry, outcome } = decision;
    if (outcome !== 'commit' || entry.participants.length === 0) return;
    this.context.compared?.();
    if (!entry.participants.every((node) => this.ledger.agrees(node, entry))) this.report(decision);
  }

  private report(decision: FirmDecision): void {
    const { node, entry, atUs } = decision;
    const { transaction, participants, votes, votedUs } = entry;
    const against = participants.filter((other) => !this.ledger.agrees(other, entry));
    const reasons = against.map(
      (other) => `${this.nameOf(other)} ${votes[other] === undefined ? 'has not voted' : 'voted no'}`,
    );
    reportViolation(
      this.context,
      [node, ...against],
      {
        text: `${this.nameOf(node)} committed transaction ${transactionName(transaction)}, but ${reasons.join(' and ')}.`,
        transactions: [transaction],
      },
      atUs,
      () => [
        ...participants.flatMap((other) =>
          votes[other] === undefined ? [] : [{ node: other, atUs: votedUs[other]! }],
        ),
        ...this.momentsOf(decision),
      ],
    );
  }
}

export const commitValidity: PropertyDefinition = {
  name: 'ac2-commit-validity',
  about: 'A transaction is committed only if every participant voted yes.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3, AC3; Babaoğlu & Toueg 1993, section 2, AC2',
  subject: DECIDED,
  whyUnfailable: 'no transaction with a known participant was committed',
  create: (context) => new CommitValidity(context),
};
