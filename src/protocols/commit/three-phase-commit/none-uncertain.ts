import { transactionName } from '../../../core/base/text/transaction-name.ts';
import type { TransactionId } from '../../../core/checkers/atomic-commit.ts';
import { type PropertyDefinition, reportViolation } from '../../../core/checkers/property.ts';
import { eachOf } from '../../../core/sim/each-of.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { DecisionChecker } from '../shared/properties/decision-checker.ts';
import type { FirmDecision } from '../shared/properties/ledger.ts';
import type { ParticipantRecord } from '../shared/records.ts';

/**
 * Checks the invariant that makes the protocol non-blocking: no site commits while an operational participant is
 * uncertain.
 */
class NoneUncertain extends DecisionChecker {
  /**
   * The transactions about which each node is uncertain. A node that has restarted does not count, because it asks the
   * others for the outcome.
   */
  private readonly uncertain: Set<TransactionId>[] = eachOf(this.context.world.servers, () => new Set());

  onAppend(node: NodeId, _name: string, _index: number, entry: unknown): void {
    const { record, transaction } = entry as ParticipantRecord;
    if (record === 'prepared') this.uncertain[node]!.add(transaction);
    else this.uncertain[node]!.delete(transaction);
  }

  onCrash(node: NodeId): void {
    this.uncertain[node]?.clear();
  }

  protected override check({ node, entry, outcome, atUs, madeUs }: FirmDecision): void {
    if (outcome !== 'commit') return;
    const { transaction, participants, votedUs } = entry;
    const left = participants.find((each) => each !== node && this.uncertain[each]!.has(transaction));
    if (left === undefined) return;
    reportViolation(
      this.context,
      [node, left],
      {
        text: `transaction ${transactionName(transaction)}: ${this.nameOf(node)} committed while ${this.nameOf(left)}, which voted yes and stayed up, was still uncertain.`,
        transactions: [transaction],
      },
      atUs,
      () => [
        { node: left, atUs: votedUs[left] ?? madeUs },
        { node, atUs: madeUs },
      ],
    );
  }
}

export const noneUncertain: PropertyDefinition = {
  name: 'none-uncertain',
  about:
    'No site commits while any participant is still uncertain (neither pre-committed nor decided). Participants that have crashed since they voted are exempt.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.5: the nonblocking property NB; Skeen 1981',
  create: (context) => new NoneUncertain(context),
};
