import type { DependencyGraph, Link } from './dependency-graph.ts';
import { RW, WR, WW, WW_UNSURE } from './digraph.ts';
import { DIVERGENT, UNKNOWN } from './list-orders.ts';
import { eachStep } from './outcomes.ts';
import { OK, READ, type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

/**
 * Infers the dependencies of list-append transactions (Adya 1999, section 3.1; Kingsbury & Alvaro 2020, section 4.2).
 * An append that no read observed is ordered after all observed appends.
 */
export class ListDependencies {
  private readonly log: TransactionLog;
  private readonly committed: Uint8Array;
  private readonly graph: DependencyGraph;
  /** For each key, the committed appends that were never read, at most one per transaction. */
  private readonly unread = new Map<number, Link[]>();
  /** For each key, the transactions that read the longest observed list. */
  private readonly latestReaders = new Map<number, Link[]>();
  /** The keys with contradictory reads. For these keys, the longest read may not include every observed element. */
  private readonly torn: ReadonlySet<number>;

  constructor(log: TransactionLog, committed: Uint8Array, graph: DependencyGraph) {
    this.log = log;
    this.committed = committed;
    this.graph = graph;
    this.torn = new Set(log.lists.divergent.map((step) => log.key.at(step)));
  }

  add(): void {
    for (let key = 0; key < this.log.keys.length; key++) this.addWrites(key);
    this.findUnread();
    eachStep(this.log, this.committed, READ, (transaction, step) => this.addRead(transaction, step));
    for (const [key, targets] of this.unread) this.addUnread(key, targets);
  }

  /**
   * Adds edges from each append to the next append, and to the next append that definitely committed. Only the prefix
   * that all reads agree on is used.
   */
  private addWrites(key: number): void {
    let before = NONE;
    let sure = NONE;
    for (const version of this.log.lists.agreedOrderOf(key)) {
      const writer = this.writerOf(version);
      if (writer === NONE) continue;
      this.addWrite(before, writer, version);
      if (sure !== before && this.isSure(writer)) this.addWrite(sure, writer, version);
      before = writer;
      if (this.isSure(writer)) sure = writer;
    }
  }

  private addWrite(before: number, writer: number, version: number): void {
    if (before === NONE || before === writer) return;
    const kind = this.isSure(before) && this.isSure(writer) ? WW : WW_UNSURE;
    this.graph.addEdge(before, writer, kind, version);
  }

  private isSure(transaction: number): boolean {
    return this.log.outcome.at(transaction) === OK;
  }

  /** Orders a reader after the writer of the last element that it saw, and before the writer of the next element. */
  private addRead(transaction: number, step: number): void {
    const version = this.log.version.at(step);
    if (version === UNKNOWN || version === DIVERGENT) return;
    const key = this.log.key.at(step);
    const order = this.log.lists.orderOf(key);
    const length = this.log.lists.lengthOf(version);
    const writer = this.lastWriter(order, length);
    if (writer !== NONE && writer !== transaction) this.graph.addEdge(writer, transaction, WR, step);
    for (let place = length; place < order.length; place++) {
      const next = this.writerOf(order[place]!);
      // If the same transaction also appended the next element, that append counts as part of the version that was
      // read.
      if (next === NONE || next === writer) continue;
      if (next !== transaction) this.graph.addEdge(transaction, next, RW, step);
      return;
    }
    if (!this.unread.has(key)) return;
    this.latestReaders.getOrInsert(key, []).push({ transaction, reason: step });
  }

  private findUnread(): void {
    eachStep(this.log, this.committed, WRITE, (transaction, step) => {
      const version = this.log.version.at(step);
      const key = this.log.key.at(step);
      if (this.log.versions.placeOf(version) !== NONE || this.torn.has(key)) return;
      const appends = this.unread.getOrInsert(key, []);
      if (appends.at(-1)?.transaction !== transaction) appends.push({ transaction, reason: version });
    });
  }

  private addUnread(key: number, appends: readonly Link[]): void {
    const order = this.log.lists.orderOf(key);
    const writer = this.lastWriter(order, order.length);
    const targets = appends.filter(({ transaction }) => transaction !== writer);
    for (const { transaction, reason } of targets) this.addWrite(writer, transaction, reason);
    this.graph.linkAll(this.latestReaders.get(key) ?? [], targets, RW);
  }

  /** Returns the committed writer of the last element in a prefix of a list. */
  private lastWriter(order: readonly number[], length: number): number {
    for (let place = length - 1; place >= 0; place--) {
      const writer = this.writerOf(order[place]!);
      if (writer !== NONE) return writer;
    }
    return NONE;
  }

  /**
   * Returns the committed transaction that appended an element. An element does not count as a version if its
   * transaction aborted or if no transaction wrote it.
   */
  private writerOf(version: number): number {
    const writer = this.log.versions.writerOf(version);
    return writer !== NONE && this.committed[writer] === 1 ? writer : NONE;
  }
}
