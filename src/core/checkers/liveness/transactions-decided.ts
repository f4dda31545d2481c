import { instant } from '../../base/text/quantities.ts';
import { transactionName } from '../../base/text/transaction-name.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty } from './property.ts';

interface Step {
  readonly transaction: string;
}

/** A client that gives up moves on, and so hides a transaction that its coordinator never decides. */
class TransactionsDecided implements LivenessMonitor {
  private readonly world: World;
  private readonly open = new Map<string, { readonly coordinator: NodeId; readonly sinceUs: Microseconds }>();
  /** The time of each coordinator's latest decision. */
  private readonly decidedUs = new Map<NodeId, Microseconds>();

  constructor(world: World) {
    this.world = world;
  }

  onTransactionBegun(coordinator: NodeId, { transaction }: Step): void {
    this.open.set(transaction, { coordinator, sinceUs: this.world.now() });
  }

  onTransactionDecided(node: NodeId, { transaction }: Step): void {
    if (this.open.get(transaction)?.coordinator !== node) return;
    this.open.delete(transaction);
    this.decidedUs.set(node, this.world.now());
  }

  /** A coordinator that crashes may forget a transaction, which counts as an abort. */
  onCrash(node: NodeId): void {
    for (const [transaction, { coordinator }] of this.open) if (coordinator === node) this.open.delete(transaction);
  }

  begin(): void {}

  end({ fromUs }: Window): WindowOutcome {
    const { world } = this;
    for (const [transaction, { coordinator, sinceUs }] of this.open) {
      if (sinceUs > fromUs || !world.servers.includes(coordinator)) continue;
      const message = `${world.nameOf(coordinator)} has not decided transaction ${transactionName(transaction)}, which it began at ${instant(sinceUs)}.`;
      const topics = { transactions: [transaction], timesUs: [sinceUs] };
      return { kind: 'late', nodes: [coordinator], message, topics };
    }
    const timesUs = world.servers.flatMap((node) => this.decidedUs.get(node) ?? []);
    return timesUs.length === 0 ? { kind: 'idle' } : { kind: 'met', tookUs: Math.max(fromUs, ...timesUs) - fromUs };
  }
}

export const transactionsDecided: LivenessProperty = {
  name: 'transactions-decided',
  about: 'a coordinator that stays up decides every transaction that it has begun',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3, AC5',
  mustLast: true,
  followsFrom: ({ transactions }) => transactions !== undefined,
  whyNotJudged: ({ name, transactions }) => (transactions === undefined ? `${name} has no transactions` : null),
  whyIdle: 'no remaining coordinator decided a transaction',
  create: ({ remaining }) => new TransactionsDecided(remaining),
};
