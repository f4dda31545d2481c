import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import type { Begun, Decided, TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { reportViolation } from '../../../../core/checkers/property.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import { DECIDED, Ledger } from './ledger.ts';

/** @internal Tracks the time of the latest crash, pause, message loss or timeout in order to detect unjustified aborts. */
export class AbortValidity
  implements Listener, Hears<'transaction:begun', Begun>, Hears<'transaction:decided', Decided>
{
  private readonly context: PropertyContext;
  private readonly ledger: Ledger;
  private readonly begun = new Map<TransactionId, { readonly by: NodeId; readonly atUs: Microseconds }>();
  private lastTroubleUs: Microseconds = -1;

  constructor(context: PropertyContext) {
    this.context = context;
    this.ledger = context.shared('commit ledger', (world) => new Ledger(world));
  }

  private trouble(): void {
    this.lastTroubleUs = this.context.world.now();
  }

  onCrash(): void {
    this.trouble();
  }

  onPause(): void {
    this.trouble();
  }

  onResume(): void {
    this.trouble();
  }

  onDrop(): void {
    this.trouble();
  }

  /** Server timeouts can justify an abort, but client timeouts cannot. */
  onTimeout(node: NodeId): void {
    if (node < this.context.world.servers.length) this.trouble();
  }

  onTransactionBegun(by: NodeId, { transaction }: Begun): void {
    this.begun.set(transaction, { by, atUs: this.context.world.now() });
  }

  protected waive(transaction: TransactionId): void {
    this.begun.delete(transaction);
  }

  onTransactionDecided(node: NodeId, { transaction, outcome }: Decided): void {
    const begun = this.begun.get(transaction);
    if (begun?.by !== node) return;
    this.begun.delete(transaction);
    if (this.lastTroubleUs >= begun.atUs || this.ledger.isRefused(transaction)) return;
    this.context.compared?.();
    if (outcome === 'commit') return;
    reportViolation(this.context, [node], {
      text:
        `${this.context.world.nameOf(node)} aborted transaction ${transactionName(transaction)}, although no participant voted no and there was no ` +
        'crash, message loss or timeout after it began.',
      transactions: [transaction],
    });
  }
}

export const abortValidity: PropertyDefinition = {
  name: 'ac3-abort-validity',
  about: 'If all participants vote yes and there is no fault, message loss or timeout, the transaction commits.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3, AC4; Babaoğlu & Toueg 1993, section 2, AC3',
  subject: DECIDED,
  whyUnfailable: 'every transaction met a no vote, a fault, a lost message or a timeout',
  create: (context) => new AbortValidity(context),
};
