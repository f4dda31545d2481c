import { Column } from '../../models/column.js';
import { ColumnHistory } from './column-history.js';
import type { ParsedCall, ParsedEvent } from './parsed-event.js';

/**
 * Overlapping operations of one process are given separate process numbers, which differ by multiples of a power of
 * this base.
 */
const TEN = 10;

/**
 * Converts complete operations, given in any order, into a sequence of events. If one operation ends at the instant
 * when another starts, their order is unknown, so they overlap. An operation that overlaps another of the same process
 * gets a separate process number: for example, the third such operation of process 7 gets 207.
 */
export class CallOrder {
  private readonly events = new ColumnHistory();
  private readonly instants = new Column(Float64Array);
  private readonly rests = new Column(Float64Array);
  private readonly hasKey = new Column(Uint8Array);
  private readonly isOnlyValue = new Column(Uint8Array);
  private highest = 0;
  /** Maps each generated process number to the original process. */
  private readonly owners = new Map<number, number>();

  add({ process, f, key, asked, returned, isOnlyValue, outcome, start, end }: ParsedCall, line: number): void {
    if (end !== null && (end[0] - start[0] || end[1] - start[1]) < 0)
      throw new Error(`the operation ends at ${end[0] + end[1]}, before it starts at ${start[0] + start[1]}`);
    const event = { process, f, key: key ?? '', timeUs: 0 };
    this.events.append({ ...event, type: 'invoke', value: asked }, line);
    // An operation without a response still occupies two event slots, so that an invocation and its response always
    // have adjacent indexes.
    this.events.append({ ...event, type: outcome, value: returned }, line);
    this.instants.push(start[0]);
    this.rests.push(start[1]);
    this.instants.push(end?.[0] ?? Number.POSITIVE_INFINITY);
    this.rests.push(end?.[1] ?? 0);
    this.hasKey.push(key === null ? 0 : 1);
    this.isOnlyValue.push(isOnlyValue ? 1 : 0);
    this.highest = Math.max(this.highest, process);
  }

  /** Passes every event to `take`, in time order. */
  replay(take: (event: ParsedEvent, line: number) => void): void {
    const { events, instants, rests } = this;
    const order = Uint32Array.from({ length: events.length }, (_, event) => event).sort(
      // Invocations have even indexes, and are sorted before responses that have the same time.
      (left, right) =>
        instants.at(left) - instants.at(right) ||
        rests.at(left) - rests.at(right) ||
        (left & 1) - (right & 1) ||
        left - right,
    );
    const processes = this.processes(order);
    for (const index of order) {
      if (instants.at(index) === Number.POSITIVE_INFINITY) return;
      const call = index >> 1;
      const event = events.at(index)!;
      const key = this.hasKey.at(call) === 1 ? event.key : null;
      const parsed = { ...event, process: processes[call]!, key };
      take(this.isOnlyValue.at(call) === 1 ? { ...parsed, isOnlyValue: true } : parsed, events.lineOf(index));
    }
  }

  /** Maps a generated process number back to the process number in the file. */
  ownerOf(process: number): number {
    return this.owners.get(process) ?? process;
  }

  /**
   * Returns the process number of each operation. An operation gets a generated number if its process already has an
   * operation in flight.
   */
  private processes(order: Uint32Array): Float64Array {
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
        if (process !== owner) this.owners.set(process, owner);
        isBusy.add(process);
        processes[call] = process;
      } else if (this.events.at(index)!.type !== 'info') isBusy.delete(processes[call]!);
    }
    return processes;
  }
}
