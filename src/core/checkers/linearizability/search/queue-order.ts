import { Column } from '../../../models/column.ts';
import { isArray } from '../../../models/json.ts';
import type { Json } from '../../../models/model.ts';
import { Interner } from '../interner.ts';
import { NEVER, NOTHING, type ObjectHistory } from '../object-history.ts';
import type { Transitions } from '../transitions.ts';

/**
 * For each operation, a list of the operations that must take effect before it. The lists are stored compactly, at 4
 * bytes per element, because a long queue history has many such lists.
 */
export class QueueOrder {
  /** The concatenated lists, each prefixed with its length. */
  private readonly lists = new Column(Int32Array);
  /** The start of each operation's list. */
  private readonly startOf: Int32Array;

  constructor(operations: number) {
    this.startOf = new Int32Array(operations);
    this.add([]);
  }

  /** Stores a list and returns a handle for `put`. */
  add(operations: readonly number[]): number {
    const start = this.lists.length;
    this.lists.push(operations.length);
    for (const operation of operations) this.lists.push(operation);
    return start;
  }

  put(operation: number, list: number): void {
    this.startOf[operation] = list;
  }

  /** Returns true if the predicate holds for any operation that must take effect before this one. */
  some(operation: number, holds: (before: number) => boolean): boolean {
    const start = this.startOf[operation]!;
    const end = start + this.lists.at(start);
    for (let at = start + 1; at <= end; at++) if (holds(this.lists.at(at))) return true;
    return false;
  }
}

/**
 * Infers the order of enqueues from the order of dequeues. If one dequeue returned before another was invoked, the
 * first dequeue's value was enqueued earlier. Dequeued values also precede all values that were never dequeued. A
 * dequeue that found the queue empty is ordered in the same way. These rules apply only to values that were enqueued
 * once and dequeued at most once. Returns null if the object is not a queue.
 */
export function queueOrder(history: ObjectHistory, transitions: Transitions): QueueOrder | null {
  if (transitions.firstInFirstOut === null) return null;
  const { putBy, takenBy, foundEmpty, isUnknown } = valuesOf(history, transitions);
  const order = new QueueOrder(history.operations);
  /**
   * For each dequeue, the operation that represents it in the queue order. This is the enqueue of the value that it
   * returned, or the dequeue itself if the queue was empty.
   */
  const placeOf = new Int32Array(history.operations).fill(NOTHING);
  for (const operation of foundEmpty) placeOf[operation] = operation;
  putBy.forEach((put, value) => {
    const taken = takenBy[value] ?? NOTHING;
    if (put >= 0 && taken >= 0) placeOf[taken] = put;
  });
  /**
   * The most recently completed dequeues. A dequeue is dropped from this list if it returned before a listed dequeue
   * was invoked.
   */
  let last: readonly number[] = [];
  let list = order.add(last);
  for (const entry of history.entries) {
    const place = placeOf[entry < 0 ? ~entry : entry]!;
    if (place === NOTHING) continue;
    if (entry >= 0) order.put(place, list);
    else {
      last = [...last.filter((other) => !order.some(place, (before) => before === other)), place];
      list = order.add(last);
    }
  }
  if (isUnknown) return order;
  // Values that are never dequeued are ordered after all other values. The order among them is irrelevant, so only
  // their invocation order is tried.
  const left = putBy.filter((put, value) => put >= 0 && takenBy[value] === undefined).sort((one, other) => one - other);
  left.forEach((put, place) => {
    order.put(put, place === 0 ? list : order.add([...last, left[place - 1]!]));
  });
  return order;
}

/**
 * The sentinel for a value whose enqueue or dequeue may not have taken effect, or that was enqueued or dequeued more
 * than once.
 */
const UNCERTAIN = -2;

interface Values {
  /**
   * The operations that enqueued and dequeued each value. An entry is UNCERTAIN if the operation is ambiguous, and is
   * missing if there was no such operation.
   */
  readonly putBy: readonly number[];
  readonly takenBy: readonly number[];
  /** The dequeues that found the queue empty. */
  readonly foundEmpty: ReadonlySet<number>;
  /** True if some dequeue has an unknown result. */
  readonly isUnknown: boolean;
}

function valuesOf(history: ObjectHistory, transitions: Transitions): Values {
  const { puts, takes } = transitions.firstInFirstOut!;
  const values = new Interner();
  const putBy: number[] = [];
  const takenBy: number[] = [];
  const foundEmpty = new Set<number>();
  let isUnknown = false;
  const note = (by: number[], value: Json, operation: number) => {
    const number = values.idOf(value);
    const isCertain = by[number] === undefined && history.returnAt[operation] !== NEVER;
    by[number] = isCertain ? operation : UNCERTAIN;
  };
  // A dequeue of such a value may have returned the initial copy.
  const initial = transitions.stateOf(transitions.initial);
  for (const value of isArray(initial) ? initial : []) putBy[values.idOf(value)] = UNCERTAIN;
  for (let number = 0; number < history.operations; number++) {
    const { operation, expectation, returned } = transitions.kindOf(history.kind[number]!);
    if (operation.f === puts) note(putBy, operation.value as Json, number);
    else if (operation.f !== takes) continue;
    else if (expectation !== 'returned' || number === history.unforeseen) isUnknown = true;
    else if (returned !== null) note(takenBy, returned, number);
    else if (history.returnAt[number] !== NEVER) foundEmpty.add(number);
  }
  return { putBy, takenBy, foundEmpty, isUnknown };
}
