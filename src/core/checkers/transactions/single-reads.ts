import type { AnomalyExplainer } from './anomaly-explainer.ts';
import { type AnomalyName, anomalyNamed, type Level, levels } from './levels.ts';
import { DIVERGENT } from './list-orders.ts';
import { eachStep } from './outcomes.ts';
import { FAIL, READ, REREAD, type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

/**
 * An anomaly that is visible in the reads of one or two transactions. `transactions` lists them in the order T1, T2.
 */
export interface ReadAnomaly {
  readonly name: AnomalyName;
  readonly refutes: readonly Level[];
  readonly transactions: readonly number[];
  readonly message: (explainer: AnomalyExplainer) => string;
}

/** Finds reads of unwritten, aborted or intermediate values, and reads that contradict themselves or each other. */
export function findSingleReads(log: TransactionLog, committed: Uint8Array): readonly ReadAnomaly[] {
  return [
    ...findInternal(log),
    ...findDuplicates(log),
    ...findStrangeVersions(log),
    ...findIntermediate(log, committed),
    ...findIncompatible(log),
    ...findOutOfOrder(log, committed),
  ];
}

function finding(
  name: AnomalyName,
  transactions: readonly number[],
  message: ReadAnomaly['message'],
  refutes = anomalyNamed(name).refutes,
): ReadAnomaly {
  return { name, refutes, transactions, message };
}

function findInternal(log: TransactionLog): ReadAnomaly[] {
  return log.internalFaults.map(({ read, kind, expected, isWhole }) => {
    const transaction = log.transactionOf(read);
    const message = (explainer: AnomalyExplainer) => {
      const saw = `${explainer.nameOf(transaction)} read ${explainer.reading(read)}`;
      const values = explainer.contentOf(expected);
      if (kind === 'future') return `${saw} before it wrote ${values} itself`;
      const should = isWhole ? values : `a list that ends with ${values}`;
      return `${saw} instead of ${should}, ${kind === 'own' ? 'which it had written itself' : 'which it had read earlier'}`;
    };
    // Every level requires a transaction to see its own earlier writes and none of its later ones (Adya 1999, section
    // 3.1.2).
    return finding('internal', [transaction], message, kind === 'again' ? undefined : levels);
  });
}

function findDuplicates(log: TransactionLog): ReadAnomaly[] {
  return log.lists.duplicates.map(({ read, version }) => {
    const transaction = log.transactionOf(read);
    return finding(
      'duplicate-read',
      [transaction],
      (explainer) =>
        `${explainer.nameOf(transaction)} read ${explainer.reading(read)}, which contains ${explainer.valueOf(version)} twice`,
    );
  });
}

/** Finds reads of values that were never written, or that were written by a failed transaction. */
function findStrangeVersions(log: TransactionLog): ReadAnomaly[] {
  const findings: ReadAnomaly[] = [];
  for (let version = 0; version < log.versions.length; version++) {
    const read = log.versions.witnessOf(version);
    if (read === NONE) continue;
    const writer = log.versions.writerOf(version);
    const reader = log.transactionOf(read);
    if (writer === NONE) {
      const message = (explainer: AnomalyExplainer) =>
        `${explainer.nameOf(reader)} read ${explainer.reading(read)}, but no transaction wrote ${explainer.valueOf(version)}`;
      findings.push(finding('garbage-read', [reader], message));
    } else if (log.outcome.at(writer) === FAIL) {
      const message = (explainer: AnomalyExplainer) =>
        `${explainer.nameOf(reader)} read ${explainer.reading(read)}, but ${explainer.nameOf(writer)}, which wrote ${explainer.valueOf(version)}, failed`;
      findings.push(finding('G1a', [reader, writer], message));
    }
  }
  return findings;
}

/**
 * Finds reads of intermediate versions, which are versions that the writing transaction later overwrote. For each such
 * version, the first read by a different transaction is reported.
 */
function findIntermediate(log: TransactionLog, committed: Uint8Array): ReadAnomaly[] {
  const findings: ReadAnomaly[] = [];
  const reported = new Set<number>();
  const visit = (reader: number, read: number) => {
    const version = lastSeen(log, read);
    if (version < 0 || reported.has(version) || !log.versions.isIntermediate(version)) return;
    const writer = log.versions.writerOf(version);
    if (writer === reader || log.outcome.at(writer) === FAIL) return;
    reported.add(version);
    const message = (explainer: AnomalyExplainer) =>
      `${explainer.nameOf(reader)} read ${explainer.reading(read)}, but ${explainer.nameOf(writer)} wrote ${explainer.keyOf(read)} again after ${explainer.valueOf(version)}`;
    findings.push(finding('G1b', [reader, writer], message));
  };
  eachStep(log, committed, READ, visit);
  eachStep(log, committed, REREAD, visit);
  return findings;
}

/** Returns the last version that a read saw. */
function lastSeen(log: TransactionLog, read: number): number {
  const version = log.version.at(read);
  if (version !== DIVERGENT) return version;
  const key = log.key.at(read);
  return log.versions.of(key, log.lists.contentOf(read, key, version).at(-1)!);
}

/** For each key, finds the first two reads such that neither result is a prefix of the other. */
function findIncompatible(log: TransactionLog): ReadAnomaly[] {
  const findings: ReadAnomaly[] = [];
  const reported = new Set<number>();
  for (const read of log.lists.divergent) {
    const key = log.key.at(read);
    if (reported.has(key)) continue;
    reported.add(key);
    const content = log.lists.contentOf(read, key, DIVERGENT);
    const order = log.lists.orderOf(key);
    const parting = order.findIndex((version, place) => log.versions.codeOf(version) !== content[place]);
    const other = log.versions.witnessOf(order[parting]!);
    const [first, second] = [log.transactionOf(other), log.transactionOf(read)];
    findings.push(
      finding(
        'incompatible-order',
        [first, second],
        (explainer) =>
          `${explainer.nameOf(first)} read ${explainer.reading(other)}, ${explainer.nameOf(second)} read ${explainer.reading(read)}: neither is a prefix of the other`,
      ),
    );
  }
  return findings;
}

/** Finds reads in which one transaction's appends appear out of order. */
function findOutOfOrder(log: TransactionLog, committed: Uint8Array): ReadAnomaly[] {
  const findings: ReadAnomaly[] = [];
  if (log.model !== 'list-append') return findings;
  eachStep(log, committed, WRITE, (writer, step) => {
    const version = log.version.at(step);
    if (!log.versions.isIntermediate(version)) return;
    const later = log.version.at(nextWrite(log, step));
    const [place, laterPlace] = [log.versions.placeOf(version), log.versions.placeOf(later)];
    if (laterPlace === NONE || (place !== NONE && place < laterPlace)) return;
    const read = log.versions.witnessOf(later);
    const reader = log.transactionOf(read);
    findings.push(
      finding(
        'incompatible-order',
        [reader, writer],
        (explainer) =>
          `${explainer.nameOf(reader)} read ${explainer.reading(read)}, but ${explainer.nameOf(writer)} appended ${explainer.valueOf(version)} before ${explainer.valueOf(later)}`,
      ),
    );
  });
  return findings;
}

/** Returns the transaction's next write to the same key, which must exist. */
function nextWrite(log: TransactionLog, step: number): number {
  let next = step + 1;
  while (log.key.at(next) !== log.key.at(step) || log.role.at(next) !== WRITE) next++;
  return next;
}
