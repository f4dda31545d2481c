import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import type { Decided, TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { Accessed } from '../observations.ts';
import type { AfterImages, ParticipantRecord } from '../records.ts';
import { takeOut } from '../short-lists.ts';
import { Redos } from './redos.ts';

/** A transaction that a participant has prepared but whose outcome it does not know. */
interface Undecided {
  readonly transaction: TransactionId;
  readonly writes: AfterImages;
  /** The log index of the prepare record. */
  readonly index: number;
  readonly atUs: Microseconds;
}

/**
 * Checks that no transaction accesses an account in the write set of a prepared transaction. The prepare record
 * survives a crash, so the locks must too.
 */
class LockedUntilDecided
  implements Listener, Hears<'transaction:accessed', Accessed>, Hears<'transaction:decided', Decided>
{
  private readonly context: PropertyContext;
  private readonly redos: Redos;
  /** The in-doubt transactions of each node. */
  private readonly undecided: Undecided[][];

  constructor(context: PropertyContext) {
    this.context = context;
    this.redos = context.shared('commit redos', (world) => new Redos(world));
    this.undecided = eachOf(context.world.servers, () => []);
  }

  onAppend(node: NodeId, _log: string, index: number, entry: unknown): void {
    const written = entry as ParticipantRecord;
    if (written.record !== 'prepared') return;
    const { transaction, writes } = written;
    this.context.compared?.();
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

  onTransactionAccessed(node: NodeId, accessed: Accessed): void {
    // A redo restores the value on which a prepared transaction has worked, so it needs no lock.
    if (this.redos.isRedo(node, accessed)) return;
    const { transaction, account, mode } = accessed;
    for (const other of this.undecided[node]!) {
      if (other.transaction === transaction || !Object.hasOwn(other.writes, account)) continue;
      const { world } = this.context;
      reportViolation(
        this.context,
        [node],
        {
          text:
            `on ${world.nameOf(node)}, transaction ${transactionName(transaction)} ${mode === 'read' ? 'read' : 'wrote'} ${account} while transaction ` +
            `${transactionName(other.transaction)} was prepared to write that account and was still undecided.`,
          transactions: [transaction, other.transaction],
        },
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
    "Until a participant knows the outcome of a prepared transaction, no other transaction accesses that transaction's write set, even across restarts.",
  source:
    'Bernstein, Hadzilacos & Goodman 1987, section 3.1 (strict two-phase locking) and section 7.4 (recovery of an in-doubt participant)',
  whyUnfailable: 'no participant prepared a transaction',
  create: (context) => new LockedUntilDecided(context),
};
