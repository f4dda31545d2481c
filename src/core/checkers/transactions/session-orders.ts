import { INITIAL } from './list-orders.ts';
import { OK, READ, type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

/** Two versions of a register that one process saw or wrote, in consecutive transactions on that key. */
export interface SessionOrder {
  readonly earlier: number;
  readonly later: number;
  /** The step in which the process read or wrote the later version. */
  readonly step: number;
}

/**
 * At a session level, a transaction sees everything that the earlier transactions of its process saw or wrote (Daudjee
 * & Salem 2006). The next version of a key that the process reads or writes is therefore not older.
 */
export function* sessionOrdersOf(log: TransactionLog, committed: Uint8Array): Generator<SessionOrder> {
  const latestByProcess = new Map<number, Map<number, number>>();
  for (let transaction = 0; transaction < log.length; transaction++) {
    if (committed[transaction] === 0) continue;
    const process = log.process.at(transaction);
    const latest = latestByProcess.getOrInsertComputed(process, () => new Map<number, number>());
    const seen = new Set<number>();
    for (let step = log.firstStep.at(transaction); step < log.lastStepOf(transaction); step++) {
      const [key, later] = [log.key.at(step), log.version.at(step)];
      if (log.role.at(step) === READ && later === INITIAL) seen.add(key);
      if (!isInstalled(log, committed, step) || (seen.has(key) && log.role.at(step) !== WRITE)) continue;
      const earlier = latest.get(key);
      if (!seen.has(key) && earlier !== undefined && earlier !== later) yield { earlier, later, step };
      seen.add(key);
      // A transaction with an unknown outcome may take effect after the next one of its process.
      if (log.outcome.at(transaction) === OK) latest.set(key, later);
    }
  }
}

/** Whether a step writes, or reads from outside its transaction, the final version of a committed transaction. */
function isInstalled(log: TransactionLog, committed: Uint8Array, step: number): boolean {
  const [role, version] = [log.role.at(step), log.version.at(step)];
  if ((role !== READ && role !== WRITE) || version < 0 || log.versions.isIntermediate(version)) return false;
  const writer = log.versions.writerOf(version);
  return writer !== NONE && committed[writer] === 1;
}
