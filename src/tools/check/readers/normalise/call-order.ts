import type { Instant, Outcome, ParsedCall, ParsedEvent } from '../../../../core/histories/parsed-event.ts';
import type { Warnings } from '../../../../core/histories/warnings.ts';
import { Column } from '../../../../core/models/column.ts';
import { ColumnHistory } from '../column-history.ts';
import { compareInstants } from './times.ts';

/**
 * Overlapping operations of one process are given separate process numbers, which differ by multiples of a power of
 * this base.
 */
const TEN = 10;

/** How to order an operation that ends at the instant when another starts. */
export type Ties = 'concurrent' | 'consecutive';

/** How to read ambiguous outcomes. The second reading ignores added outcomes, and takes a doubtful failure as unknown. */
export type OutcomeReading = 'first' | 'second';

/**
 * Converts complete operations, given in any order, into a sequence of events. An operation that overlaps another of
 * the same process gets a separate process number: for example, the third such operation of process 7 gets 207.
 */
export class CallOrder {
  /** Whether an operation ends at the instant when another starts. The first replay sets this field. */
  hasTies = false;
  /** Whether most operations start and end at the instant when another starts. The first replay sets this field. */
  isCoarse = false;
  /** The line of the first operation that got a separate process number in the latest replay of the first reading. */
  splitLine: number | null = null;
  private readonly warnings: Warnings;
  private readonly events = new ColumnHistory();
  private readonly instants = new Column(Float64Array);
  private readonly rests = new Column(Float64Array);
  private readonly hasKey = new Column(Uint8Array);
  private readonly isOnlyValue = new Column(Uint8Array);
  private readonly hasOutcome = new Column(Uint8Array);
  private readonly mayBeUnknown = new Column(Uint8Array);
  private addedOutcomes: readonly (Outcome | undefined)[] = [];
  private mayAddedFailureBeUnknown = false;
  /** The names of the operations for which some record states a success. */
  private readonly statedSuccesses = new Set<string>();
  private readonly lastStarts = new Map<number, Instant>();
  /** Whether the file lists the operations of each process oldest first. */
  private isInProcessOrder = true;
  /** The time of each process's latest operation that took no time. */
  private readonly lastInstants = new Map<number, Instant>();
  private sharedInstantLine: number | null = null;
  private highest = 0;
  /** Maps each generated process number to the original process. */
  private readonly owners = new Map<number, number>();

  constructor(warnings: Warnings) {
    this.warnings = warnings;
  }

  add(call: ParsedCall, line: number): void {
    const { process, f, key, asked, returned, isOnlyValue, outcome, mayBeUnknown, start, end } = call;
    if (end !== null && compareInstants(end, start) < 0)
      throw new Error(`the operation ends at ${end[0] + end[1]}, before it starts at ${start[0] + start[1]}`);
    this.events.append({ process, type: 'invoke', f, key: key ?? '', value: asked, timeUs: 0 }, line);
    // An operation without a response still occupies two event slots, so that an invocation and its response always
    // have adjacent indexes.
    this.events.append({ process, type: outcome ?? 'ok', f, key: key ?? '', value: returned, timeUs: 0 }, line);
    this.instants.push(start[0]);
    this.rests.push(start[1]);
    this.instants.push(end?.[0] ?? Number.POSITIVE_INFINITY);
    this.rests.push(end?.[1] ?? 0);
    this.hasKey.push(key === null ? 0 : 1);
    this.isOnlyValue.push(isOnlyValue ? 1 : 0);
    this.hasOutcome.push(outcome === null ? 0 : 1);
    this.mayBeUnknown.push(mayBeUnknown ? 1 : 0);
    if (outcome === 'ok') this.statedSuccesses.add(f);
    this.isInProcessOrder &&= compareInstants(this.lastStarts.get(process) ?? start, start) <= 0;
    this.lastStarts.set(process, start);
    this.highest = Math.max(this.highest, process);
    if (end === null || compareInstants(start, end) !== 0) return;
    const previous = this.lastInstants.get(process);
    if (previous !== undefined && compareInstants(previous, end) === 0) this.sharedInstantLine ??= line;
    this.lastInstants.set(process, end);
  }

  /**
   * Supplies the outcomes of the operations that have none, in the order in which the operations were added.
   * @param mayFailureBeUnknown whether the second reading takes their failures as unknown, instead of ignoring them all
   */
  addOutcomes(outcomes: readonly (Outcome | undefined)[], mayFailureBeUnknown: boolean): void {
    this.addedOutcomes = outcomes;
    this.mayAddedFailureBeUnknown = mayFailureBeUnknown;
    for (const [call, outcome] of outcomes.entries())
      if (outcome === 'ok') this.statedSuccesses.add(this.events.at(2 * call)!.f);
  }

  /** The line of the first operation whose place in its process follows only from the order of the lines. */
  get assumedOrderLine(): number | null {
    return this.isInProcessOrder ? this.sharedInstantLine : null;
  }

  /** Passes every event to `take`, in time order. */
  replay(ties: Ties, reading: OutcomeReading, take: (event: ParsedEvent, line: number) => void): void {
    const { events, instants } = this;
    const order = Array.from({ length: events.length }, (_, event) => event).sort(
      (left, right) => this.compareTimes(left, right) || this.rank(left, ties) - this.rank(right, ties) || left - right,
    );
    if (ties === 'concurrent') this.findTies(order);
    const processes = this.processes(order, reading);
    for (const index of order) {
      if (instants.at(index) === Number.POSITIVE_INFINITY) return;
      const call = index >> 1;
      const { process: client, f, key, value, timeUs } = events.at(index)!;
      const event = {
        process: processes[call]!,
        client,
        type: this.typeOf(index, reading),
        f,
        key: this.hasKey.at(call) === 1 ? key : null,
        value,
        timeUs,
        isOnlyValue: this.isOnlyValue.at(call) === 1,
      };
      take(event, events.lineOf(index));
    }
  }

  private compareTimes(left: number, right: number): number {
    return this.instants.at(left) - this.instants.at(right) || this.rests.at(left) - this.rests.at(right);
  }

  /** Orders the events of one instant. Invocations have even indexes, and equal ranks keep the order of the lines. */
  private rank(index: number, ties: Ties): number {
    const isResponse = index & 1;
    if (ties === 'concurrent') return isResponse;
    // An operation that takes no time belongs between the one that ends and the one that starts.
    if (this.compareTimes(index, index ^ 1) !== 0) return isResponse ? -1 : 2;
    return this.isInProcessOrder ? 0 : isResponse;
  }

  private findTies(order: readonly number[]): void {
    let simultaneous = 0;
    let starts = 0;
    order.forEach((index, at) => {
      if (at > 0 && this.compareTimes(order[at - 1]!, index) !== 0) starts = 0;
      if ((index & 1) === 0) starts++;
      else if (this.compareTimes(index, index - 1) !== 0) this.hasTies ||= starts > 0;
      else if (starts > 1) simultaneous++;
    });
    const operations = order.length / 2;
    this.hasTies ||= simultaneous > 0;
    this.isCoarse = simultaneous > operations / 2;
  }

  /** An operation without an outcome succeeded, unless the file states it when such an operation succeeds. */
  private typeOf(index: number, reading: OutcomeReading): ParsedEvent['type'] {
    if ((index & 1) === 0) return 'invoke';
    const { type, f } = this.events.at(index)!;
    if (reading === 'second' && this.mayBeUnknown.at(index >> 1) === 1) return 'info';
    if (reading === 'second' && this.addedOutcomes.length > 0 && !this.mayAddedFailureBeUnknown) return type;
    if (this.hasOutcome.at(index >> 1) === 1) return type;
    const added = this.addedOutcomes[index >> 1];
    if (reading === 'second' && added === 'fail') return 'info';
    if (added !== undefined || this.statedSuccesses.size === 0) return added ?? type;
    const isUnknown = this.statedSuccesses.has(f);
    this.warnings.addDoubt(
      'no-outcome',
      this.events.lineOf(index),
      `This '${f}' has no outcome, which was taken as ${isUnknown ? 'unknown' : 'a success'}. Write ok, fail or info.`,
    );
    return isUnknown ? 'info' : 'ok';
  }

  /** Maps a generated process number back to the process number in the file. */
  ownerOf(process: number): number {
    return this.owners.get(process) ?? process;
  }

  /**
   * Returns the process number of each operation. An operation gets a generated number if its process already has an
   * operation in flight.
   */
  private processes(order: readonly number[], reading: OutcomeReading): Float64Array {
    let splitLine: number | null = null;
    let stride = TEN;
    while (stride <= this.highest) stride *= TEN;
    const processes = new Float64Array(order.length / 2);
    const isBusy = new Set<number>();
    for (const index of order) {
      const call = index >> 1;
      if ((index & 1) === 0) {
        const owner = this.events.at(index)!.process;
        let process = owner;
        while (isBusy.has(process)) process += stride;
        if (process !== owner) {
          this.owners.set(process, owner);
          splitLine ??= this.events.lineOf(index);
        }
        isBusy.add(process);
        processes[call] = process;
      } else if (this.typeOf(index, reading) !== 'info') isBusy.delete(processes[call]!);
    }
    if (reading === 'first') this.splitLine = splitLine;
    return processes;
  }
}
