import { whoIs } from '../../base/text/process-names.ts';
import { instant } from '../../base/text/quantities.ts';
import { valueText } from '../../models/exact-json.ts';
import type { CycleEdge } from './cycles.ts';
import {
  PROCESS,
  REALTIME,
  RW,
  RW_IN_SESSION,
  RW_IN_TIME,
  WR,
  WR_AGAIN,
  WW,
  WW_IN_SESSION,
  WW_UNSURE,
} from './digraph.ts';
import { DIVERGENT, INITIAL, UNKNOWN } from './list-orders.ts';
import { committedOf } from './outcomes.ts';
import type { ExplainedEdge, ExplainedTransaction } from './result.ts';
import { sessionOrdersOf } from './session-orders.ts';
import { type TransactionLog, WRITE } from './transaction-log.ts';
import { NONE } from './versions.ts';

const outcomes = ['open', 'ok', 'fail', 'info'] as const;

/** The maximum number of elements to show from the end of a list. */
const MOST_ELEMENTS = 6;

/**
 * Describes transactions and the dependencies between them. The transactions in one anomaly are named T1, T2 and so on.
 */
export class AnomalyExplainer {
  private readonly log: TransactionLog;
  private readonly names = new Map<number, string>();
  private sessionSteps: ReadonlyMap<string, number> | undefined;

  /** @param transactions the transactions in the anomaly, which are named T1, T2 and so on in this order */
  constructor(log: TransactionLog, transactions: readonly number[]) {
    this.log = log;
    for (const transaction of transactions) {
      if (!this.names.has(transaction)) this.names.set(transaction, `T${this.names.size + 1}`);
    }
  }

  nameOf(transaction: number): string {
    return this.names.get(transaction) ?? whoIs(this.log, this.log.process.at(transaction));
  }

  transactions(): readonly ExplainedTransaction[] {
    const { log } = this;
    return [...this.names].map(([transaction, name]) => {
      const endedLine = log.endedLine.at(transaction);
      return {
        name,
        process: log.process.at(transaction),
        who: whoIs(log, log.process.at(transaction)),
        steps: this.stepsOf(transaction),
        outcome: outcomes[log.outcome.at(transaction)]!,
        calledLine: log.calledLine.at(transaction),
        endedLine: endedLine === NONE ? null : endedLine,
        calledUs: log.calledUs.at(transaction),
        endedUs: endedLine === NONE ? null : log.endedUs.at(transaction),
      };
    });
  }

  /** Describes the key and value that a transaction step read, such as `x as [1,2]`. */
  reading(step: number): string {
    return `${this.keyOf(step)} as ${this.content(step)}`;
  }

  keyOf(step: number): string {
    return this.log.keys[this.log.key.at(step)]!;
  }

  /** Formats the value of a version. */
  valueOf(version: number): string {
    return this.textOf(this.log.versions.codeOf(version));
  }

  /** Formats a read result: `[1,2]` for a list, or a single value for a register. */
  contentOf(codes: readonly number[]): string {
    if (this.log.model === 'rw-register') return codes.length === 0 ? 'null' : this.textOf(codes[0]!);
    const shown = codes.slice(-MOST_ELEMENTS).map((code) => this.textOf(code));
    return `[${codes.length > shown.length ? `…${codes.length - shown.length} more…,` : ''}${shown.join(',')}]`;
  }

  edge({ from, to, kind, reason, lastReason }: CycleEdge): ExplainedEdge {
    const ends = { from: this.nameOf(from), to: this.nameOf(to) };
    if (kind === PROCESS) {
      const why = `${whoIs(this.log, this.log.process.at(to))} called ${ends.to} after ${ends.from}`;
      return { ...ends, kind: 'process', key: null, why };
    }
    if (kind === REALTIME) {
      const why = `${ends.from} completed ${this.endOf(from)}, before ${ends.to} was called ${this.callOf(to)}`;
      return { ...ends, kind: 'realtime', key: null, why };
    }
    if (kind === WW || kind === WW_UNSURE) {
      const key = this.log.keys[this.log.versions.keyOf(lastReason)]!;
      return { ...ends, kind: 'ww', key, why: this.overwriting(from, to, lastReason) };
    }
    const key = this.keyOf(reason);
    if (kind === WR || kind === WR_AGAIN) return { ...ends, kind: 'wr', key, why: this.reads(from, to, reason) };
    if (kind === RW) return { ...ends, kind: 'rw', key, why: this.missing(from, to, reason) };
    if (kind === RW_IN_TIME) return { ...ends, kind: 'rw', key, why: this.stale(from, to, reason) };
    if (kind === WW_IN_SESSION) {
      const earlier = this.lastWriteOf(from, this.log.key.at(reason));
      const why = `${ends.from} wrote ${this.valueOf(earlier)} to ${key}, ${this.replacedInSession(earlier, to, reason)}`;
      return { ...ends, kind: 'ww', key, why };
    }
    if (kind === RW_IN_SESSION) {
      const earlier = this.log.version.at(reason);
      const step = this.sessionStep(earlier, this.lastWriteOf(to, this.log.key.at(reason)));
      const why = `${ends.from} read ${this.reading(reason)}, ${this.replacedInSession(earlier, to, step)}`;
      return { ...ends, kind: 'rw', key, why };
    }
    throw new Error(`there is no edge of kind ${kind}`);
  }

  private overwriting(from: number, to: number, version: number): string {
    const { versions, lists } = this.log;
    const key = versions.keyOf(version);
    const order = lists.orderOf(key);
    const place = versions.placeOf(version);
    const earlier = order.slice(0, place === NONE ? order.length : place);
    const before = earlier.findLast((each) => versions.writerOf(each) === from)!;
    const what = `${this.nameOf(to)} appended ${this.valueOf(version)} to ${this.log.keys[key]}`;
    if (place === NONE)
      return `${what}; that element was never read, so it follows ${this.nameOf(from)}'s ${this.valueOf(before)}, the last element that was read`;
    return `${what} after ${this.nameOf(from)}'s ${this.valueOf(before)}: ${this.witness(version)}`;
  }

  private reads(from: number, to: number, step: number): string {
    const version = this.log.version.at(step);
    const read = `${this.nameOf(to)} read ${this.reading(step)}`;
    if (this.log.model === 'rw-register') return `${read}, which ${this.nameOf(from)} wrote`;
    const order = this.log.lists.orderOf(this.log.key.at(step)).slice(0, this.log.lists.lengthOf(version));
    const last = order.findLast((each) => this.log.versions.writerOf(each) === from)!;
    return `${read}, including the ${this.valueOf(last)} that ${this.nameOf(from)} appended`;
  }

  private missing(from: number, to: number, step: number): string {
    const read = `${this.nameOf(from)} read ${this.reading(step)}`;
    const key = this.log.key.at(step);
    const version = this.log.version.at(step);
    if (this.log.model === 'rw-register') {
      const wrote = this.valueOf(this.lastWriteOf(to, key));
      return version === INITIAL
        ? `${read}, its initial value, before ${this.nameOf(to)} wrote ${wrote}`
        : `${read}, which ${this.nameOf(to)} also read and then overwrote with ${wrote}`;
    }
    const later = this.log.lists.orderOf(key).slice(this.log.lists.lengthOf(version));
    const missed = later.find((each) => this.log.versions.writerOf(each) === to) ?? this.unreadWriteOf(to, key);
    const appended = `${read}, without the ${this.valueOf(missed)} that ${this.nameOf(to)} appended`;
    if (this.log.versions.witnessOf(missed) === NONE) return `${appended} and no transaction read`;
    return `${appended} ${missed === later[0] ? 'next' : 'later'}: ${this.witness(missed)}`;
  }

  private stale(from: number, to: number, step: number): string {
    const writer = this.log.versions.writerOf(this.log.version.at(step));
    const after = `called ${this.callOf(to)} after ${this.nameOf(writer)} completed ${this.endOf(writer)}`;
    const wrote = this.valueOf(this.lastWriteOf(to, this.log.key.at(step)));
    return `${this.nameOf(from)} read ${this.reading(step)}; ${this.nameOf(to)} was ${after}, and overwrote that value with ${wrote}`;
  }

  /** @param step the step in which a process met the version of `writer`, after it had met the earlier version */
  private replacedInSession(earlier: number, writer: number, step: number): string {
    const { log } = this;
    const witness = log.transactionOf(step);
    const later = this.valueOf(log.version.at(step));
    const met = `${log.role.at(step) === WRITE ? 'wrote' : 'read'} ${later} ${this.callOf(witness)}`;
    const process = whoIs(log, log.process.at(witness));
    return `which ${this.nameOf(writer)} overwrote with ${later}: ${process} ${met}, after it had seen ${this.valueOf(earlier)}`;
  }

  private sessionStep(earlier: number, later: number): number {
    this.sessionSteps ??= new Map(
      Array.from(sessionOrdersOf(this.log, committedOf(this.log)), (each) => [
        `${each.earlier} ${each.later}`,
        each.step,
      ]),
    );
    return this.sessionSteps.get(`${earlier} ${later}`)!;
  }

  /** Describes the read that established an element's position in its list. */
  private witness(version: number): string {
    const step = this.log.versions.witnessOf(version);
    const reader = this.log.transactionOf(step);
    const moment = this.names.has(reader) ? '' : ` ${this.endOf(reader)}`;
    return `${this.nameOf(reader)} read ${this.reading(step)}${moment}`;
  }

  private lastWriteOf(transaction: number, key: number): number {
    return this.writesOf(transaction, key).at(-1)!;
  }

  private unreadWriteOf(transaction: number, key: number): number {
    return this.writesOf(transaction, key).find((version) => this.log.versions.placeOf(version) === NONE)!;
  }

  private writesOf(transaction: number, key: number): number[] {
    const versions: number[] = [];
    for (let step = this.log.firstStep.at(transaction); step < this.log.lastStepOf(transaction); step++) {
      if (this.log.key.at(step) === key && this.log.role.at(step) === WRITE) versions.push(this.log.version.at(step));
    }
    return versions;
  }

  private stepsOf(transaction: number): string {
    const f = this.log.model === 'list-append' ? 'append' : 'w';
    const steps: string[] = [];
    for (let step = this.log.firstStep.at(transaction); step < this.log.lastStepOf(transaction); step++) {
      const isWrite = this.log.role.at(step) === WRITE;
      const value = isWrite ? this.valueOf(this.log.version.at(step)) : this.content(step);
      steps.push(`${isWrite ? f : 'r'} ${this.keyOf(step)} ${value}`);
    }
    return steps.join(' · ');
  }

  /** Formats the result of a step, showing only the end of a long list. */
  private content(step: number): string {
    const version = this.log.version.at(step);
    if (version === UNKNOWN) return '?';
    if (this.log.model === 'list-append')
      return this.contentOf(this.log.lists.contentOf(step, this.log.key.at(step), version));
    return version === INITIAL || version === DIVERGENT ? 'null' : this.valueOf(version);
  }

  private textOf(code: number): string {
    return valueText(this.log.values.valueOf(code));
  }

  private callOf(transaction: number): string {
    return this.moment(this.log.calledUs.at(transaction), this.log.calledLine.at(transaction));
  }

  private endOf(transaction: number): string {
    return this.moment(this.log.endedUs.at(transaction), this.log.endedLine.at(transaction));
  }

  private moment(us: number, line: number): string {
    return us > 0 ? `at ${instant(us)}` : `(line ${line})`;
  }
}
