import type { Link } from './dependency-graph.ts';
import { DIVERGENT, UNKNOWN } from './list-orders.ts';
import { eachStep } from './outcomes.ts';
import { READ, type TransactionLog, WRITE } from './transaction-log.ts';

/**
 * Two committed transactions that read the same version of a key and then both wrote the key. Each transaction is
 * paired with the step that performed its read.
 */
export type LostUpdate = readonly [first: Link, second: Link];

/** Returns the first two transactions that read and overwrote each version (Berenson et al. 1995, P4). */
export function findLostUpdates(log: TransactionLog, committed: Uint8Array): readonly LostUpdate[] {
  /**
   * The first transaction that overwrote each version, or null once a second such transaction is found. The index of a
   * key's initial value is `-1 - key`.
   */
  const replacedBy = new Map<number, Link | null>();
  const found: LostUpdate[] = [];
  eachStep(log, committed, READ, (transaction, step) => {
    const version = log.version.at(step);
    if (version === UNKNOWN || version === DIVERGENT || !writesAfter(log, transaction, step)) return;
    const place = version >= 0 ? version : -1 - log.key.at(step);
    const first = replacedBy.get(place);
    const replacing = { transaction, reason: step };
    if (first === undefined) replacedBy.set(place, replacing);
    else if (first !== null) {
      found.push([first, replacing]);
      replacedBy.set(place, null);
    }
  });
  return found;
}

function writesAfter(log: TransactionLog, transaction: number, read: number): boolean {
  for (let step = read + 1; step < log.lastStepOf(transaction); step++) {
    if (log.key.at(step) === log.key.at(read) && log.role.at(step) === WRITE) return true;
  }
  return false;
}
