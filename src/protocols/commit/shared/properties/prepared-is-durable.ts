import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import type { TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Vote } from '../messages.ts';
import type { Accessed } from '../observations.ts';
import type { ParticipantRecord } from '../records.ts';

/** Checks a participant's log when it sends a yes vote. A read-only vote or a no vote does not need a log record. */
class PreparedIsDurable implements Listener, Hears<'transaction:accessed', Accessed> {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Vote') this.check(from, message as Vote);
  }

  /** Only the commit shows which accounts a participant writes, because it may skip a write that changes nothing. */
  onTransactionAccessed(node: NodeId, { transaction, account, mode }: Accessed): void {
    if (mode !== 'write' || !this.isPreparedWithout(node, transaction, account)) return;
    reportViolation(this.context, [node], {
      text:
        `${this.context.world.nameOf(node)} wrote ${account} in transaction ${transactionName(transaction)}, but its prepare record ` +
        'lacks that write, so a crash after the vote would have lost it.',
      transactions: [transaction],
    });
  }

  private isPreparedWithout(node: NodeId, transaction: TransactionId, account: string): boolean {
    const log = this.context.world.diskOf(node).log<ParticipantRecord>('log');
    let isPrepared = false;
    for (let index = log.length; index >= log.firstIndex; index -= 1) {
      const entry = log.at(index)!;
      if (entry.transaction !== transaction || !('writes' in entry)) continue;
      if (Object.hasOwn(entry.writes, account)) return false;
      isPrepared ||= entry.record === 'prepared';
    }
    return isPrepared;
  }

  private check(from: NodeId, sent: Vote): void {
    if (sent.vote !== 'yes') return;
    this.context.compared?.();
    if (this.canStillCommit(from, sent.transaction)) return;
    const name = this.context.world.nameOf(from);
    reportViolation(this.context, [from], {
      text:
        `${name} voted yes on transaction ${transactionName(sent.transaction)} before its prepare record was durable, ` +
        'so it would be unable to commit after a crash.',
      transactions: [sent.transaction],
    });
  }

  /**
   * Returns true if the transaction's writes are durable. The search runs backwards because the record is written
   * shortly before the vote.
   */
  private canStillCommit(node: NodeId, transaction: TransactionId): boolean {
    const log = this.context.world.diskOf(node).log<ParticipantRecord>('log');
    for (let index = log.survivingLength; index >= log.firstIndex; index -= 1) {
      const entry = log.at(index)!;
      if (entry.transaction === transaction && 'writes' in entry) return true;
    }
    return false;
  }
}

export const preparedIsDurable: PropertyDefinition = {
  name: 'prepared-is-durable',
  about: 'A participant votes yes only after its prepare record, including the writes, is durable.',
  source:
    'Bernstein, Hadzilacos & Goodman 1987, section 7.4 (a participant logs its yes vote before it sends the vote); ' +
    'Gray & Lamport 2006, section 3',
  subject: { callback: 'onSend', whyIdle: 'no message was sent' },
  whyUnfailable: 'no participant voted yes',
  create: (context) => new PreparedIsDurable(context),
};
