import { type Balances, bank } from '../models/bank.ts';
import type { Model } from '../models/model.ts';
import type { WorkloadDefinition } from './workload.ts';

/** The maximum transfer amount. It is large enough that two or three transfers can overdraw an account. */
const MAX_AMOUNT = 40;

const accounts = Object.keys(bank.initial as Balances);

/** The bank workload. It picks account pairs and amounts (1 to 40) uniformly at random. */
export const bankWorkload: WorkloadDefinition = {
  name: 'bank',
  about:
    'Transfers between accounts, and reads of all balances. The total must stay constant, and a transfer that fails must have no effect.',
  model: bank as unknown as Model,
  mix: { transfer: 4, read: 1 },
  properties: ['conservation', 'linearizable'],
  draw(f, key, { chance, item }) {
    if (f === 'read') return { f, key, value: null };
    const others = accounts.length - 1;
    const choice = Math.floor(chance * accounts.length * others * MAX_AMOUNT);
    const pair = Math.floor(choice / MAX_AMOUNT);
    // The item receives the money, because it may have none to give.
    const distance = 1 + (pair % others);
    const from =
      item === undefined
        ? Math.floor(pair / others)
        : (accounts.indexOf(item) + accounts.length - distance) % accounts.length;
    const to = (from + distance) % accounts.length;
    return { f, key, value: { from: accounts[from]!, to: accounts[to]!, amount: 1 + (choice % MAX_AMOUNT) } };
  },
  updatedItems(value) {
    const transfer = value as { readonly from: string; readonly to: string } | null;
    return transfer === null ? [] : [transfer.from, transfer.to];
  },
};
