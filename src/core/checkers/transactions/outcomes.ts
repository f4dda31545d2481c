import { FAIL, OK, type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

/**
 * Determines which transactions count as committed. These are the transactions that ended as `ok`, plus any with an
 * unknown outcome whose writes were read. If such a transaction had actually aborted, the history would contain an
 * aborted read, which is at least as severe an anomaly (Kingsbury & Alvaro 2020, section 4.1.4). The remaining
 * transactions had no visible effect.
 */
export function committedOf(log: TransactionLog): Uint8Array {
  const committed = new Uint8Array(log.length);
  for (let transaction = 0; transaction < log.length; transaction++) {
    const outcome = log.outcome.at(transaction);
    if (outcome === OK || (outcome !== FAIL && wasRead(log, transaction))) committed[transaction] = 1;
  }
  return committed;
}

function wasRead(log: TransactionLog, transaction: number): boolean {
  for (let step = log.firstStep.at(transaction); step < log.lastStepOf(transaction); step++) {
    if (log.role.at(step) === WRITE && log.versions.witnessOf(log.version.at(step)) !== NONE) return true;
  }
  return false;
}

/** Calls `visit` for every step with the given role in every committed transaction. */
export function eachStep(
  log: TransactionLog,
  committed: Uint8Array,
  role: number,
  visit: (transaction: number, step: number) => void,
): void {
  for (let transaction = 0; transaction < log.length; transaction++) {
    if (committed[transaction] === 0) continue;
    const end = log.lastStepOf(transaction);
    for (let step = log.firstStep.at(transaction); step < end; step++) {
      if (log.role.at(step) === role) visit(transaction, step);
    }
  }
}
