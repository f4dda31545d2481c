import { type Balances, bank, type Transfer } from '../models/bank.ts';
import { isRecord } from '../models/json.ts';
import type { History } from '../workloads/history.ts';

/**
 * The maximum number of transfers that may be concurrent with the chosen read. The limit is needed because every subset
 * of those transfers is tried.
 */
const MOST_OVERLAPPING = 8;

/** The maximum number of reads to examine when looking for the read with the fewest concurrent transfers. */
const MOST_READS = 1000;

interface Moved {
  readonly transfer: Transfer;
  /** The transfer failed, so it moved no money. */
  isRefused: boolean;
}

interface BankRead {
  readonly balances: Balances;
  /** The net amounts that had definitely been transferred when the read was invoked. */
  readonly moved: Balances;
  /** The concurrent transfers, which the read may or may not have seen. */
  readonly overlapping: readonly Moved[];
}

/**
 * Infers the possible opening balances of a bank history by undoing the transfers that preceded a read. The function
 * uses the read that has the fewest concurrent transfers. The result is empty if no read is suitable.
 */
export function possibleOpenings(history: History): readonly Balances[] {
  let best: BankRead | null = null;
  for (const read of readsOf(history)) {
    if (fitsOwnWorkload(read.balances)) return [bank.initial];
    if (best === null || read.overlapping.length < best.overlapping.length) best = read;
    if (best.overlapping.length === 0) break;
  }
  // Leave out the failed transfers. This cannot be done earlier, because their outcomes are known only after the
  // history has been read.
  const uncertain = best?.overlapping.filter(({ isRefused }) => !isRefused) ?? [];
  if (best === null || uncertain.length > MOST_OVERLAPPING) return [];
  const openings = new Map<string, Balances>();
  for (let choice = 0; choice < 2 ** uncertain.length; choice++) {
    const opening = { ...best.balances };
    for (const [account, amount] of Object.entries(best.moved)) opening[account] = (opening[account] ?? 0) - amount;
    uncertain.forEach(({ transfer: { from, to, amount } }, index) => {
      if ((choice & (1 << index)) === 0) return;
      opening[String(from)]! += amount;
      opening[String(to)]! -= amount;
    });
    openings.set(JSON.stringify(opening), opening);
  }
  return [...openings.values()];
}

/** Returns the earliest reads whose result is a set of balances, up to `MOST_READS` of them. */
function readsOf(history: History): readonly BankRead[] {
  const reads: BankRead[] = [];
  const moved: { [account: string]: number } = {};
  const transfers = new Map<number, Moved>();
  const reading = new Map<number, { readonly moved: Balances; readonly overlapping: Moved[] }>();
  for (let index = 0; index < history.length && reads.length < MOST_READS; index += 1) {
    const { process, type, f, value } = history.at(index)!;
    const transfer = transfers.get(process);
    if (type === 'invoke' && f === 'transfer') {
      const called = { transfer: value as Transfer, isRefused: false };
      transfers.set(process, called);
      for (const { overlapping } of reading.values()) overlapping.push(called);
    } else if (type === 'invoke') {
      reading.set(process, { moved: { ...moved }, overlapping: [...transfers.values()] });
    } else if (transfer !== undefined) {
      // A transfer with an unknown outcome stays in flight forever.
      if (type !== 'info') transfers.delete(process);
      if (type === 'fail') transfer.isRefused = true;
      if (type !== 'ok') continue;
      const { from, to, amount } = transfer.transfer;
      moved[from] = (moved[from] ?? 0) - amount;
      moved[to] = (moved[to] ?? 0) + amount;
    } else {
      const read = reading.get(process);
      reading.delete(process);
      if (type === 'ok' && isRecord(value) && read !== undefined) reads.push({ ...read, balances: value as Balances });
    }
  }
  return reads;
}

/** Returns true if the account names and the total balance match splitbrain's built-in `bank` workload. */
function fitsOwnWorkload(balances: Balances): boolean {
  const namesOf = (accounts: Balances) => Object.keys(accounts).sort().join();
  const totalOf = (accounts: Balances) => Object.values(accounts).reduce((sum, balance) => sum + balance, 0);
  return namesOf(balances) === namesOf(bank.initial) && totalOf(balances) === totalOf(bank.initial);
}
