import { isRecord } from './json.ts';
import type { Effect, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** Balances by account. */
export type Balances = { readonly [account: string]: number };

/** The argument of a `transfer` operation. */
export interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/**
 * Creates a model of bank accounts whose total balance never changes. A transfer fails if an account does not exist, or
 * if it would make a balance negative and overdrafts are not allowed.
 */
export function bankOf(initial: Balances, { allowOverdraft = false } = {}): Model<Balances> {
  return builtIn({
    name: 'bank',
    about: 'Bank accounts with transfers and a read of all balances. The total never changes.',
    initial,
    operations: {
      read: { about: 'returns all balances, by account', readOnly: true },
      transfer: { about: 'takes { from, to, amount }; fails if funds are insufficient', readOnly: false },
    },
    perKey: false,
    mayAbort: true,
    apply: (state, operation) => apply(state, operation, allowOverdraft),
    problemWith({ f, value }) {
      return f !== 'transfer' || isTransfer(value)
        ? null
        : 'transfer takes { from, to, amount } with a non-negative amount';
    },
  });
}

/** A bank with five accounts, `a` to `e`, each with a balance of 100. */
export const bank: Model<Balances> = bankOf({ a: 100, b: 100, c: 100, d: 100, e: 100 });

function apply(state: Balances, { f, value }: Operation, allowOverdraft: boolean): Effect<Balances> {
  if (f !== 'transfer') return { state, ok: true, value: state };
  const { from, to, amount } = value as Transfer;
  if (!Object.hasOwn(state, from) || !Object.hasOwn(state, to)) return { state, ok: false, value: null };
  const available = state[from]!;
  if (available < amount && !allowOverdraft) return { state, ok: false, value: null };
  if (from === to) return { state, ok: true, value: null };
  return { state: { ...state, [from]: available - amount, [to]: state[to]! + amount }, ok: true, value: null };
}

function isTransfer(value: unknown): boolean {
  if (!isRecord(value)) return false;
  const isAccount = (name: unknown) => typeof name === 'string' || typeof name === 'number';
  return isAccount(value.from) && isAccount(value.to) && typeof value.amount === 'number' && value.amount >= 0;
}
