import type { Decided } from '../../../../core/checkers/atomic-commit.ts';
import type { Moment, PropertyContext } from '../../../../core/checkers/property.ts';
import type { Hears } from '../../../../core/sim/listening/listener.ts';
import { type FirmDecision, Ledger } from './ledger.ts';

/** Base class for properties that check each decision in order, as soon as it is firm (see `Ledger`). */
export abstract class DecisionChecker implements Hears<'transaction:decided', Decided> {
  protected readonly context: PropertyContext;
  protected readonly ledger: Ledger;
  private checked = 0;

  constructor(context: PropertyContext) {
    this.context = context;
    this.ledger = context.shared('commit ledger', (world) => new Ledger(world));
    this.ledger.subscribe(this);
  }

  protected abstract check(decision: FirmDecision): void;

  /** Returns the same node's first decision on this transaction. */
  protected firstOf({ node, entry }: FirmDecision): FirmDecision {
    return entry.decisions.find((each) => each.node === node)!;
  }

  /** Returns the events to highlight in the trace: the node's vote, if any, and its decision. */
  protected momentsOf({ node, entry, madeUs }: FirmDecision): readonly Moment[] {
    const votedUs = entry.votedUs[node];
    return [...(votedUs === undefined ? [] : [{ node, atUs: votedUs }]), { node, atUs: madeUs }];
  }

  protected nameOf(node: FirmDecision['node']): string {
    return this.context.world.nameOf(node);
  }

  onTransactionDecided(): void {
    this.catchUp();
  }

  /** Checks the decisions that have become firm since the last call. */
  catchUp(): void {
    const { decisions } = this.ledger;
    while (this.checked < decisions.length) {
      this.checked += 1;
      this.check(decisions[this.checked - 1]!);
    }
  }
}
