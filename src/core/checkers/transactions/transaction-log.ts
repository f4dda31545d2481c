import type { EventSink } from '../../histories/operation-events.ts';
import { Column } from '../../models/column.ts';
import { isArray } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import type { HistoryEvent } from '../../workloads/history.ts';
import { type InternalFault, internalFaultOf, type KnownStep } from './internal.ts';
import { INITIAL, ListOrders, UNKNOWN } from './list-orders.ts';
import {
  type MicroOperation,
  microOperationsOf,
  stepInWords,
  type TransactionModel,
  transactionModels,
} from './micro-operations.ts';
import { OpenTransactions } from './open-transactions.ts';
import { ValueCodes } from './value-codes.ts';
import { NONE, Versions } from './versions.ts';

/** The outcomes of a transaction. `OPEN` is treated like `INFO`, because the outcome is unknown. */
export const OPEN = 0;
export const OK = 1;
export const FAIL = 2;
export const INFO = 3;
const outcomes = { ok: OK, fail: FAIL, info: INFO } as const;

/**
 * The roles of a step: a read that is the transaction's first access to a key, a later read of that key, or a write.
 */
export const READ = 0;
export const REREAD = 1;
export const WRITE = 2;

/**
 * A transaction history in columnar form, built event by event. A read stores only the version that it saw.
 * Transactions are numbered in invocation order, and steps are numbered consecutively across all transactions.
 */
export class TransactionLog implements EventSink {
  length = 0;
  steps = 0;
  readonly model: TransactionModel;
  readonly versions = new Versions();
  readonly lists = new ListOrders(this.versions);
  readonly values = new ValueCodes();
  readonly keys: string[] = [];
  readonly internalFaults: InternalFault[] = [];
  /** The number of completed reads whose result is known. */
  reads = 0;
  /** These columns are indexed by transaction. */
  readonly outcome = new Column(Uint8Array);
  readonly process = new Column(Float64Array);
  /** Returns the name of a process. The file reader assigns this function. */
  nameOf: (process: number) => string | null = () => null;
  readonly firstStep = new Column(Int32Array);
  readonly calledLine = new Column(Float64Array);
  readonly endedLine = new Column(Float64Array);
  readonly calledUs = new Column(Float64Array);
  readonly endedUs = new Column(Float64Array);
  /**
   * The events in time order. The invocation of transaction n is encoded as n, and its `ok` event is encoded as −1 − n.
   */
  readonly order = new Column(Int32Array);
  orders = 0;
  /** These columns are indexed by step. */
  readonly role = new Column(Uint8Array);
  readonly key = new Column(Int32Array);
  /** The version that was written or read, or `INITIAL`, `UNKNOWN`, `DIVERGENT`. */
  readonly version = new Column(Int32Array);
  /** For each transaction, 1 if it accesses a key more than once. */
  private readonly looksAgain = new Column(Uint8Array);
  /** These columns are indexed by key. */
  private readonly latestStep = new Column(Int32Array);
  private readonly latestWrite = new Column(Int32Array);
  private readonly nil: Nil;
  private readonly numberOfKey = new Map<string, number>();
  private readonly open = new OpenTransactions();

  constructor(model: TransactionModel, nil: Nil = 'observed') {
    if (!transactionModels.includes(model))
      throw new TypeError(
        `new TransactionLog(model): expected one of ${transactionModels.join(', ')}, got ${String(model)}`,
      );
    this.model = model;
    this.nil = nil;
  }

  /** @throws Error that describes the expected and the actual input, if the event is malformed */
  append(event: HistoryEvent, line: number): void {
    if (event.f !== 'txn')
      throw new Error(
        `the field 'f' is '${event.f}', but a transaction has 'txn' in 'f' and a list of operations in 'value'`,
      );
    if (event.type === 'invoke') this.call(event, line);
    else this.end(event, outcomes[event.type], line);
  }

  /** Returns the index just past the last step of a transaction. The transaction's steps start at `firstStep`. */
  lastStepOf(transaction: number): number {
    return transaction + 1 < this.length ? this.firstStep.at(transaction + 1) : this.steps;
  }

  /** Returns the transaction that a step belongs to. */
  transactionOf(step: number): number {
    let low = 0;
    let high = this.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.firstStep.at(middle) <= step) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  private call({ process, value, timeUs }: HistoryEvent, line: number): void {
    const steps = microOperationsOf((value ?? null) as Json, this.model);
    this.open.call(process, this.length, line);
    this.firstStep.push(this.steps);
    this.looksAgain.push(0);
    for (const step of steps) this.callStep(step, line);
    this.outcome.push(OPEN);
    this.process.push(process);
    this.calledLine.push(line);
    this.endedLine.push(NONE);
    this.calledUs.push(timeUs);
    this.endedUs.push(NONE);
    this.order.push(this.length++);
    this.orders++;
  }

  private callStep(step: MicroOperation, line: number): void {
    const key = this.keyNumber(step.key);
    const isFirst = this.latestStep.at(key) < this.firstStep.at(this.length);
    if (!isFirst) this.looksAgain.set(this.length, 1);
    this.key.push(key);
    if (step.isRead) {
      this.role.push(isFirst ? READ : REREAD);
      this.version.push(UNKNOWN);
    } else {
      this.role.push(WRITE);
      this.version.push(this.write(step, key, line));
    }
    this.latestStep.set(key, this.steps++);
  }

  private write(step: MicroOperation, key: number, line: number): number {
    const version = this.versions.of(key, this.values.codeOf(step.value));
    const writer = this.versions.writerOf(version);
    if (writer !== NONE) {
      const place = this.calledLine.length > writer ? this.calledLine.at(writer) : line;
      throw new Error(
        `'${stepInWords(step, this.model)}' repeats an earlier write (line ${place}): values must be unique per key, so that each read identifies the write it saw`,
      );
    }
    const earlier = this.latestWrite.at(key);
    if (earlier >= this.firstStep.at(this.length)) this.versions.replace(this.version.at(earlier));
    this.latestWrite.set(key, this.steps);
    this.versions.write(version, this.length);
    return version;
  }

  private end({ process, value, timeUs }: HistoryEvent, outcome: typeof OK | typeof FAIL | typeof INFO, line: number) {
    const transaction = this.open.end(process, outcome === INFO);
    this.outcome.set(transaction, outcome);
    this.endedLine.set(transaction, line);
    this.endedUs.set(transaction, timeUs);
    if (outcome !== OK) return;
    this.order.push(-1 - transaction);
    this.orders++;
    if (value !== null && value !== undefined) this.answer(transaction, value as Json);
  }

  /** Records the read results of a committed transaction. */
  private answer(transaction: number, value: Json): void {
    const steps = microOperationsOf(value, this.model);
    const first = this.firstStep.at(transaction);
    if (steps.length !== this.lastStepOf(transaction) - first)
      throw new Error(
        `expected ${this.lastStepOf(transaction) - first} operations, as in the invocation, found ${steps.length}`,
      );
    const known = steps.map((step, index) => this.answerStep(step, first + index));
    const fault = this.looksAgain.at(transaction) === 1 ? internalFaultOf(known, first, this.model) : null;
    if (fault !== null) this.internalFaults.push(fault);
  }

  private answerStep(step: MicroOperation, number: number): KnownStep {
    const key = this.key.at(number);
    const isRead = this.role.at(number) !== WRITE;
    if (step.isRead !== isRead || this.keys[key] !== step.key) throw this.otherStep(step, number);
    if (!isRead) {
      const code = this.values.codeOf(step.value);
      if (code !== this.versions.codeOf(this.version.at(number))) throw this.otherStep(step, number);
      return { key, isRead, content: [code] };
    }
    if (step.value === null && this.nil === 'unknown') {
      if (this.role.at(number) === READ) this.passOnFirstRead(number);
      return { key, isRead, content: null };
    }
    this.reads++;
    return {
      key,
      isRead,
      content: this.model === 'list-append' ? this.readList(step, number) : this.readRegister(step, number),
    };
  }

  /** If the result of a first read is unknown, a read that directly repeats it takes its place. */
  private passOnFirstRead(read: number): void {
    const end = this.lastStepOf(this.transactionOf(read));
    let next = read + 1;
    while (next < end && this.key.at(next) !== this.key.at(read)) next++;
    if (next === end || this.role.at(next) !== REREAD) return;
    this.role.set(read, REREAD);
    this.role.set(next, READ);
  }

  private readList({ value }: MicroOperation, step: number): readonly number[] {
    const list = value ?? [];
    if (!isArray(list)) throw new Error(`expected a read to return a list, found ${JSON.stringify(list)}`);
    const codes = list.map((each) => this.values.codeOf(each));
    this.version.set(step, this.lists.read(step, this.key.at(step), codes));
    return codes;
  }

  private readRegister({ value }: MicroOperation, step: number): readonly number[] {
    if (value === null) {
      this.version.set(step, INITIAL);
      return [];
    }
    const code = this.values.codeOf(value);
    const version = this.versions.of(this.key.at(step), code);
    this.versions.observe(version, step);
    this.version.set(step, version);
    return [code];
  }

  private otherStep(step: MicroOperation, number: number): Error {
    const called = this.role.at(number) === WRITE ? 'a write of' : 'a read of';
    return new Error(
      `'${stepInWords(step, this.model)}' does not match the invocation, which has ${called} ${this.keys[this.key.at(number)]} at this position`,
    );
  }

  private keyNumber(key: string): number {
    let number = this.numberOfKey.get(key);
    if (number === undefined) {
      number = this.keys.push(key) - 1;
      this.latestStep.push(NONE);
      this.latestWrite.push(NONE);
      this.numberOfKey.set(key, number);
    }
    return number;
  }
}

/** The meaning of a null read result: the initial value (`observed`) or an unknown result. */
export type Nil = 'observed' | 'unknown';
