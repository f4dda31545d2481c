import type { Events } from './events.ts';
import { READ, type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

/**
 * A step that an order of events does not explain. Either a read misses the write of `rival`, or a write overlaps with
 * it. Every valid order has one of the two `repairs`, each of which puts one event before another.
 */
export interface Mismatch {
  readonly step: number;
  readonly rival: number;
  readonly repairs: readonly [Repair, Repair];
}

export type Repair = readonly [from: number, to: number];

/** Executes events in an order that respects the known dependencies, and compares the results with the history. */
export class Replay {
  /** The number of events that have been executed. */
  position = 0;
  private readonly log: TransactionLog;
  private readonly committed: Uint8Array;
  private readonly events: Events;
  private readonly positionOf: Int32Array;
  /** For each key, the transactions that have written it so far. */
  private readonly writers: number[][];
  /** The keys of all writes so far, and the number of writes before each position. */
  private readonly written: number[] = [];
  private readonly writesBefore: Int32Array;

  constructor(log: TransactionLog, committed: Uint8Array, events: Events, positionOf: Int32Array) {
    this.log = log;
    this.committed = committed;
    this.events = events;
    this.positionOf = positionOf;
    this.writers = log.keys.map(() => []);
    this.writesBefore = new Int32Array(positionOf.length + 1);
  }

  /** Executes the next event and returns null, or returns the reason why the event cannot be next. */
  execute(event: number): Mismatch | null {
    const transaction = this.events.transactionOf(event);
    if (transaction !== NONE && this.committed[transaction] === 1) {
      const mismatch = this.mismatchOf(transaction, event);
      if (mismatch !== null) return mismatch;
      if (event === this.events.commitOf(transaction)) this.write(transaction);
    }
    this.writesBefore[++this.position] = this.written.length;
    return null;
  }

  /** Undoes the events from this position on. */
  rewind(position: number): void {
    this.position = Math.min(this.position, position);
    while (this.written.length > this.writesBefore[this.position]!) this.writers[this.written.pop()!]!.pop();
  }

  private mismatchOf(transaction: number, event: number): Mismatch | null {
    const { log, events } = this;
    // The dependencies of a list already determine what each read returns.
    const reads = event === events.startOf(transaction) && log.model === 'rw-register';
    const writes = event !== events.startOf(transaction);
    for (let step = log.firstStep.at(transaction); step < log.lastStepOf(transaction); step++) {
      let mismatch: Mismatch | null = null;
      if (reads && log.role.at(step) === READ) mismatch = this.missedWrite(transaction, step);
      if (writes && log.role.at(step) === WRITE) mismatch = this.overlappingWrite(transaction, step);
      if (mismatch !== null) return mismatch;
    }
    return null;
  }

  /** Any other write of the key must follow the read, or precede the write that was read. */
  private missedWrite(reader: number, step: number): Mismatch | null {
    const { log, events } = this;
    const version = log.version.at(step);
    // A read of the initial value already precedes every write.
    if (version < 0) return null;
    const writer = log.versions.writerOf(version);
    const writers = this.writers[log.key.at(step)]!;
    const rival = writers[writers.lastIndexOf(writer) + 1];
    if (rival === undefined) return null;
    const commit = events.commitOf(rival);
    const afterRead: Repair = [events.startOf(reader), commit];
    return { step, rival, repairs: [afterRead, [commit, events.startOf(writer)]] };
  }

  /** Of two transactions that write the same key, one must commit before the other starts. */
  private overlappingWrite(writer: number, step: number): Mismatch | null {
    const { events, positionOf } = this;
    const rival = this.writers[this.log.key.at(step)]!.at(-1);
    if (rival === undefined || positionOf[events.commitOf(rival)]! < positionOf[events.startOf(writer)]!) return null;
    const rivalFirst: Repair = [events.commitOf(rival), events.startOf(writer)];
    return { step, rival, repairs: [rivalFirst, [events.commitOf(writer), events.startOf(rival)]] };
  }

  private write(transaction: number): void {
    const { log } = this;
    for (let step = log.firstStep.at(transaction); step < log.lastStepOf(transaction); step++) {
      if (log.role.at(step) !== WRITE || log.versions.isIntermediate(log.version.at(step))) continue;
      this.writers[log.key.at(step)]!.push(transaction);
      this.written.push(log.key.at(step));
    }
  }
}
