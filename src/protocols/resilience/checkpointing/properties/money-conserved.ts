import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Checkpoint } from '../checkpoint.ts';
import type { ChannelMessage } from '../messages.ts';
import { INITIAL_BALANCE } from '../payments.ts';
import { Books } from './books.ts';

/**
 * Checks the total amount of money in every complete checkpoint, and tracks every payment. Also checks the balances
 * after each recovery and at the end of the run.
 */
class MoneyConserved implements Listener {
  private readonly context: PropertyContext;
  private readonly books: Books;
  /** The checkpoint restored by each process that has not yet resumed. */
  private readonly restored = new Map<NodeId, number>();
  /** The amounts of the received payments in order of arrival, indexed by payee and payer. */
  private readonly receivedAmounts: readonly number[][][];

  constructor(context: PropertyContext) {
    this.context = context;
    this.books = Books.sharedBy(context);
    this.receivedAmounts = eachOf(context.world.servers, () => eachOf(context.world.servers, () => []));
  }

  onMap(node: NodeId, name: string, number: string | number, value: unknown): void {
    const { world, options } = this.context;
    if (name !== 'checkpoints' || value === undefined || options?.method !== 'coordinated') return;
    let sum = 0;
    for (const each of world.servers) {
      const part = world.diskOf(each).map<Checkpoint, number>('checkpoints').get(Number(number));
      if (part === undefined) return;
      sum += part.till.money + amountOf(part.underWay.flat());
    }
    const expected = world.servers.length * INITIAL_BALANCE;
    if (sum === expected) return;
    this.context.violate(
      [node],
      `Checkpoint ${number} holds a total of ${sum}, including money in flight, instead of ${expected}.`,
      world.now(),
      () => world.servers.flatMap((each) => this.books.entryOf(each, Number(number)) ?? []),
    );
  }

  /**
   * With message logging, the payee does not roll back, so a replayed payment must match the payment that the payee
   * originally received.
   */
  onMoneyPaid(node: NodeId, { to, amount }: { readonly to: NodeId; readonly amount: number }): void {
    const count = this.books.amounts[node]![to]!.length;
    if (this.context.options?.method !== 'logging' || count > this.books.received[to]![node]!) return;
    const before = this.receivedAmounts[to]![node]![count - 1];
    if (before === amount) return;
    const { world } = this.context;
    const [payer, payee] = [world.nameOf(node), world.nameOf(to)];
    this.context.violate(
      [node, to],
      `During replay, ${payer} made payment ${count} to ${payee} with the amount ${amount}, ` +
        `but ${payee} had already received ${before} for that payment.`,
    );
  }

  /**
   * Compares the received amount with the amount that was paid. `Books` has already counted this payment, so the count
   * is this payment's number.
   */
  onMoneyReceived(node: NodeId, { from, amount }: { readonly from: NodeId; readonly amount: number }): void {
    const count = this.books.received[node]![from]!;
    this.receivedAmounts[node]![from]![count - 1] = amount;
    const paid = this.books.amounts[from]![node]![count - 1];
    if (paid === amount) return;
    const { world } = this.context;
    const [payer, payee] = [world.nameOf(from), world.nameOf(node)];
    const instead = paid === undefined ? `${payer} has made only ${count - 1}` : `${payer} paid ${paid}`;
    this.context.violate(
      [from, node],
      `${payee} received ${amount} as payment ${count} from ${payer}, but ${instead}.`,
    );
  }

  onCheckpointRestored(node: NodeId, { number }: { readonly number: number }): void {
    if (this.context.options?.method === 'coordinated') this.restored.set(node, number);
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    if (role !== 'running') return;
    this.checkBalance(node);
    const number = this.restored.get(node);
    if (number === undefined) return;
    this.restored.delete(node);
    for (const payer of this.context.world.servers) this.checkInFlight(payer, node, number);
  }

  /** Payments that were in flight at the checkpoint must be delivered before the receiver resumes. */
  private checkInFlight(payer: NodeId, node: NodeId, number: number): void {
    const paid = this.books.entryOf(payer, number)?.paid[node] ?? 0;
    const received = this.books.received[node]![payer]!;
    if (received >= paid) return;
    const { world } = this.context;
    const missing = `payment ${received + 1} from ${world.nameOf(payer)}, which belongs to checkpoint ${number}`;
    this.context.violate([payer, node], `${world.nameOf(node)} resumed without ${missing}.`);
  }

  /** Skips recovering processes, whose balances are meaningless until they have rolled back. */
  onEnd(): void {
    const { world } = this.context;
    for (const node of world.servers) if (world.roleOf(node) !== 'recovering') this.checkBalance(node);
  }

  private checkBalance(node: NodeId): void {
    const { world } = this.context;
    const money = world.statusOf(node)?.money;
    const expected = this.books.money[node]!;
    if (money === undefined || money === expected) return;
    this.context.violate(
      [node],
      `${world.nameOf(node)} holds ${money}, but its initial balance of ${INITIAL_BALANCE} and its payments add up to ${expected}.`,
    );
  }
}

function amountOf(messages: readonly ChannelMessage[]): number {
  return messages.reduce((sum, message) => sum + (message.type === 'Payment' ? message.amount : 0), 0);
}

export const moneyConserved: PropertyDefinition = {
  name: 'money-conserved',
  about:
    'Money is neither created nor lost: every payment that is not rolled back is received once, and every checkpoint has the same total.',
  source: 'Chandy & Lamport, "Distributed Snapshots", 1985: token conservation',
  create: (context) => new MoneyConserved(context),
};
