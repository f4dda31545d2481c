import { whoIs } from '../../base/text/process-names.ts';
import { type History, type HistoryEvent, placeOfEvent } from '../../workloads/history.ts';
import { MalformedHistory } from './malformed.ts';

/** The matched calls and returns of a history. Operations are numbered in invocation order. */
export interface Pairing {
  readonly operations: number;
  /** The index of each operation's `invoke` event. */
  readonly call: Int32Array;
  /** The index of each operation's `ok`, `fail` or `info` event, or -1 if it never completed. */
  readonly completion: Int32Array;
  /** The operation that each event belongs to. */
  readonly operationOf: Int32Array;
}

/** The state of a process is either the number of its open operation or one of these values. */
const RETIRED = -2;
const IDLE = -1;

/**
 * Matches every return with its call.
 *
 * @throws MalformedHistory if a process has overlapping operations, returns without a call, continues after an `info`,
 * or returns from a different operation than it called
 */
export function pairOperations(history: History): Pairing {
  const call = new Int32Array(history.length);
  const completion = new Int32Array(history.length).fill(-1);
  const operationOf = new Int32Array(history.length);
  const processes = new Map<number, { open: number }>();
  let operations = 0;
  for (let index = 0; index < history.length; index++) {
    const event = history.at(index)!;
    let process = processes.get(event.process);
    if (process === undefined) {
      process = { open: IDLE };
      processes.set(event.process, process);
    }
    const { open } = process;
    if (event.type === 'invoke') {
      if (open !== IDLE) throw overlapping(history, index, open === RETIRED ? null : call[open]!);
      process.open = operations;
      operationOf[index] = operations;
      call[operations++] = index;
    } else {
      if (open < 0)
        throw new MalformedHistory(
          index,
          `${whoIs(history, event.process)} returns '${event.f}' but has no open operation`,
        );
      refuseOtherOperation(history, call[open]!, index);
      completion[open] = index;
      operationOf[index] = open;
      process.open = event.type === 'info' ? RETIRED : IDLE;
    }
  }
  return { operations, call, completion, operationOf };
}

function refuseOtherOperation(history: History, called: number, index: number): void {
  const [call, event] = [called, index].map((place) => history.at(place)!) as [HistoryEvent, HistoryEvent];
  if (event.type !== 'ok' && event.type !== 'fail' && event.type !== 'info') {
    throw new MalformedHistory(index, `unknown type '${String(event.type)}', expected invoke, ok, fail or info`);
  }
  if (call.f !== event.f) {
    throw new MalformedHistory(index, `${whoIs(history, event.process)} returns '${event.f}' but called '${call.f}'`);
  }
}

function overlapping(history: History, index: number, open: number | null): MalformedHistory {
  const { process, f } = history.at(index)!;
  const why =
    open === null
      ? 'after an operation that ended as info; that operation may still be in flight, so use a new process number'
      : `while its '${history.at(open)!.f}' (${placeOfEvent(history, open)}) is open`;
  return new MalformedHistory(index, `${whoIs(history, process)} calls '${f}' ${why}`);
}
