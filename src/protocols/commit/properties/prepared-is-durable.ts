import type { PropertyContext, PropertyDefinition } from '../../../checkers/property.js';
import type { Listener } from '../../../sim/listening/listener.js';
import type { Message, NodeId } from '../../../sim/message.js';
import type { TransactionId, Vote } from '../messages.js';
import type { ParticipantRecord } from '../records.js';

/** Looks at a participant's log at the moment when its yes leaves. Who only read, or votes no, needs no record. */
class PreparedIsDurable implements Listener {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Vote') this.judge(from, message as Vote);
  }

  private judge(from: NodeId, sent: Vote): void {
    if (sent.vote !== 'yes' || this.canStillCommit(from, sent.transaction)) return;
    const name = this.context.world.nameOf(from);
    this.context.violate(
      [from],
      `${name}'s yes to transaction ${sent.transaction} leaves, but its disk does not hold that it is prepared: ` +
        'after a crash it could not commit any more.',
    );
  }

  /** Whether its disk holds what the transaction writes. The record is among the last: a vote leaves soon after it. */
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
  about: 'A participant votes yes only when its disk holds that it is prepared, with what the transaction writes.',
  source:
    'Bernstein, Hadzilacos & Goodman 1987, section 7.4: the yes record is written before the yes is sent; ' +
    'Gray & Lamport 2006, section 3',
  create: (context) => new PreparedIsDurable(context),
};
