import type { PropertyContext, PropertyDefinition } from '../../../checkers/property.js';
import { eachOf } from '../../../sim/each-of.js';
import type { Hears, Listener } from '../../../sim/listening/listener.js';
import type { Microseconds, NodeId } from '../../../sim/message.js';
import type { TransactionId } from '../messages.js';
import type { Accessed, Decided } from '../observations.js';
import type { AfterImages, ParticipantRecord } from '../records.js';
import { takeOut } from '../short-lists.js';

/** A transaction for which a participant has voted yes, and of which it does not know the outcome. */
interface Undecided {
  readonly transaction: TransactionId;
  readonly writes: AfterImages;
  /** Where its record stands in the log. */
  readonly index: number;
  readonly atUs: Microseconds;
}

/** Looks at each access of an account for a transaction that is about to change it: its record outlives a crash, and so must its locks. */
class LockedUntilDecided
  implements Listener, Hears<'transaction:accessed', Accessed>, Hears<'transaction:decided', Decided>
{
  private readonly context: PropertyContext;
  /** By node. */
  private readonly undecided: Undecided[][];

  constructor(context: PropertyContext) {
    this.context = context;
    this.undecided = eachOf(context.world.servers, () => []);
  }

  onAppend(node: NodeId, _log: string, index: number, entry: unknown): void {
    const written = entry as ParticipantRecord;
    if (written.record !== 'prepared') return;
    const { transaction, writes } = written;
    this.undecided[node]!.push({ transaction, writes, index, atUs: this.context.world.now() });
  }

  onTransactionDecided(node: NodeId, { transaction }: Decided): void {
    const undecided = this.undecided[node]!;
    const decided = undecided.find((each) => each.transaction === transaction);
    if (decided !== undefined) takeOut(undecided, decided);
  }

  onCrash(node: NodeId): void {
    const undecided = this.undecided[node];
    if (undecided === undefined || undecided.length === 0) return;
    const { survivingLength } = this.context.world.diskOf(node).log('log');
    this.undecided[node] = undecided.filter(({ index }) => index <= survivingLength);
  }

  onTransactionAccessed(node: NodeId, { transaction, account, mode }: Accessed): void {
    for (const other of this.undecided[node]!) {
      if (other.transaction === transaction || !Object.hasOwn(other.writes, account)) continue;
      const { world } = this.context;
      this.context.violate(
        [node],
        `on ${world.nameOf(node)} transaction ${transaction} ${mode === 'read' ? 'reads' : 'writes'} ${account}, which transaction ` +
          `${other.transaction} is about to change: it has voted yes to that one and does not know the outcome.`,
        world.now(),
        () => [
          { node, atUs: other.atUs },
          { node, atUs: world.now() },
        ],
      );
    }
  }
}

export const lockedUntilDecided: PropertyDefinition = {
  name: 'locked-until-decided',
  about:
    'What a participant has voted yes to change is read and written by no other transaction before it knows the outcome, after a restart too.',
  source:
    'Bernstein, Hadzilacos & Goodman 1987, section 3.1: strict two-phase locking; section 7.4: a restarted participant that is in doubt',
  create: (context) => new LockedUntilDecided(context),
};
