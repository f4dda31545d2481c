import type { Request } from '../../../core/models/client.ts';
import type { Model, Operation } from '../../../core/models/model.ts';
import { builtIn } from '../../../core/models/origin.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { WorkloadDefinition } from '../../../core/workloads/workload.ts';

/** The initial balance of each process. */
export const INITIAL_BALANCE = 100;

/** The maximum amount of one payment. */
const MAX_PAYMENT = 9;

/** The result of a session's last payment. */
export interface Receipt {
  readonly sequence: number;
  readonly number: number;
  /** The first checkpoint that includes the payment. */
  readonly heldBy: number;
}

/** The application state of a process. It is immutable, so checkpoints can share it safely. */
export interface Wallet {
  readonly money: number;
  /** The number of payments made from each account. */
  readonly payments: Readonly<Record<string, number>>;
  /** The receipt for the last payment of each client session. */
  readonly receipts: Readonly<Record<number, Receipt>>;
}

export const initialWallet: Wallet = { money: INITIAL_BALANCE, payments: {}, receipts: {} };

/** The arguments of a payment request. */
interface Order {
  readonly to: string;
  readonly amount: number;
}

/**
 * Returns the process that owns an account. Accounts with consecutive numbers are assigned to the processes in
 * round-robin order.
 */
export function processOf(account: string, processes: readonly NodeId[]): NodeId {
  let sum = 0;
  for (let index = 0; index < account.length; index += 1) sum += account.charCodeAt(index);
  return processes[sum % processes.length]!;
}

/**
 * Makes a payment. The amount is capped at the available balance. This function must be deterministic for log replay to
 * work.
 */
export function pay(till: Wallet, { session, sequence, operation }: Request, heldBy: number) {
  const { key: account, value } = operation;
  const { to, amount: ordered } = value as Order;
  const amount = Math.min(ordered, till.money);
  const number = (till.payments[account] ?? 0) + 1;
  const after: Wallet = {
    money: till.money - amount,
    payments: { ...till.payments, [account]: number },
    receipts: { ...till.receipts, [session]: { sequence, number, heldBy } },
  };
  return { till: after, to, amount, number };
}

export function receive(till: Wallet, amount: number): Wallet {
  return { ...till, money: till.money + amount };
}

/** The client-visible model: a count of the payments made from each account. */
const receipts: Model<number> = builtIn({
  name: 'receipts',
  about: 'One account per key. Clients make payments and read the payment count, which starts at 0.',
  initial: 0,
  operations: {
    read: { about: 'returns the number of payments made', readOnly: true },
    pay: { about: 'takes { to, amount } and returns the number of the payment', readOnly: false },
  },
  perKey: true,
  apply(count, { f }: Operation) {
    return f === 'read' ? { state: count, ok: true, value: count } : { state: count + 1, ok: true, value: count + 1 };
  },
  growth: { grows: () => true, mayBecome: (count, returned) => typeof returned === 'number' && count <= returned },
  observed: (_operation, value) => value,
});

export const paymentsWorkload: WorkloadDefinition = {
  name: 'payments',
  about: 'Payments between accounts. Receipts are numbered, which exposes lost or repeated payments.',
  model: receipts as unknown as Model,
  mix: { pay: 4, read: 1 },
  properties: ['linearizable'],
  draw(f, key, { keys, chance }) {
    if (f === 'read') return { f, key, value: null };
    const choice = Math.floor(chance * keys * MAX_PAYMENT);
    return {
      f,
      key,
      value: { to: `x${1 + Math.floor(choice / MAX_PAYMENT)}`, amount: 1 + (choice % MAX_PAYMENT) } satisfies Order,
    };
  },
};
