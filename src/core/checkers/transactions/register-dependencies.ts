import { firstIndex } from '../../base/collections/sorted.ts';
import type { DependencyGraph, Link } from './dependency-graph.ts';
import { RW, RW_IN_SESSION, RW_IN_TIME, WR, WW_IN_SESSION } from './digraph.ts';
import { INITIAL, UNKNOWN } from './list-orders.ts';
import { eachStep } from './outcomes.ts';
import { type SessionOrder, sessionOrdersOf } from './session-orders.ts';
import { OK, READ, REREAD, type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

/**
 * Infers the dependencies of read-write register transactions. The initial value precedes all other versions, and the
 * version that a transaction read precedes the version that it wrote (Kingsbury & Alvaro 2020, section 4.2.2). The
 * second rule follows from the write-read dependency under read committed and stronger levels. If session order
 * applies, versions are also ordered as each process saw them. If real-time order applies, they are ordered by when they
 * were written.
 */
export class RegisterDependencies {
  private readonly log: TransactionLog;
  private readonly committed: Uint8Array;
  private readonly graph: DependencyGraph;
  /**
   * For each version, the transactions that wrote a later version of the same key. The index of a key's initial value
   * is `-1 - key`.
   */
  private readonly successors = new Map<number, Link[]>();
  /** For each version, the writers of the versions that follow it in some process. */
  private readonly inSession = new Map<number, Link[]>();
  private readonly readers = new Map<number, Link[]>();

  constructor(log: TransactionLog, committed: Uint8Array, graph: DependencyGraph) {
    this.log = log;
    this.committed = committed;
    this.graph = graph;
  }

  add(): void {
    eachStep(this.log, this.committed, WRITE, (transaction, step) => this.addWrite(transaction, step));
    for (const order of sessionOrdersOf(this.log, this.committed)) this.addSessionOrder(order);
    eachStep(this.log, this.committed, READ, (transaction, step) => this.addRead(transaction, step));
    for (const [place, readers] of this.readers) {
      this.graph.linkAll(readers, this.successors.get(place) ?? [], RW);
      const writers = new Map((this.inSession.get(place) ?? []).map((link) => [link.transaction, link]));
      this.graph.linkAll(readers, [...writers.values()], RW_IN_SESSION);
    }
  }

  private addSessionOrder({ earlier, later, step }: SessionOrder): void {
    const { versions, role } = this.log;
    const transaction = versions.writerOf(later);
    this.inSession.getOrInsert(earlier, []).push({ transaction, reason: later });
    // If the process wrote the later version, process order already leads to its writer.
    if (role.at(step) === READ) this.graph.addEdge(versions.writerOf(earlier), transaction, WW_IN_SESSION, step);
  }

  private addWrite(transaction: number, step: number): void {
    const version = this.log.version.at(step);
    if (this.log.versions.isIntermediate(version)) return;
    const key = this.log.key.at(step);
    this.successors.getOrInsert(-1 - key, []).push({ transaction, reason: version });
    const read = firstReadOf(this.log, transaction, key);
    if (read !== NONE && this.log.version.at(read) >= 0) {
      this.successors.getOrInsert(this.log.version.at(read), []).push({ transaction, reason: version });
    }
  }

  private addRead(transaction: number, step: number): void {
    const version = this.log.version.at(step);
    if (version === UNKNOWN) return;
    if (version === INITIAL) {
      this.readers.getOrInsert(-1 - this.log.key.at(step), []).push({ transaction, reason: step });
      return;
    }
    const writer = this.log.versions.writerOf(version);
    if (writer === NONE || this.committed[writer] === 0) return;
    if (writer !== transaction) this.graph.addEdge(writer, transaction, WR, step);
    if (this.successors.has(version) || this.inSession.has(version))
      this.readers.getOrInsert(version, []).push({ transaction, reason: step });
    for (const later of this.nextInTime(writer, this.log.key.at(step))) {
      if (later !== transaction) this.graph.addEdge(transaction, later, RW_IN_TIME, step);
    }
  }

  /**
   * Yields the transactions that wrote a key directly after `writer` completed, with no other complete write in
   * between. All later writers follow one of these transactions in real time.
   */
  private *nextInTime(writer: number, key: number): Generator<number, void, undefined> {
    if (this.log.outcome.at(writer) !== OK) return;
    const writers = this.successors.get(-1 - key) ?? [];
    let firstAnswer = Number.POSITIVE_INFINITY;
    for (let place = this.firstCalledAfter(writers, this.log.endedLine.at(writer)); place < writers.length; place++) {
      const { transaction } = writers[place]!;
      if (this.log.calledLine.at(transaction) > firstAnswer) return;
      if (this.log.outcome.at(transaction) === OK)
        firstAnswer = Math.min(firstAnswer, this.log.endedLine.at(transaction));
      yield transaction;
    }
  }

  private firstCalledAfter(writers: readonly Link[], line: number): number {
    return firstIndex(writers.length, (index) => this.log.calledLine.at(writers[index]!.transaction) > line);
  }
}

/** Returns a transaction's read of a key if that was its first access to the key, and otherwise `NONE`. */
function firstReadOf(log: TransactionLog, transaction: number, key: number): number {
  for (let step = log.firstStep.at(transaction); step < log.lastStepOf(transaction); step++) {
    if (log.key.at(step) !== key || log.role.at(step) === REREAD) continue;
    return log.role.at(step) === READ ? step : NONE;
  }
  return NONE;
}
