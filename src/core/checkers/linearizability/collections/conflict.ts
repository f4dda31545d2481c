import { valueText } from '../../../models/exact-json.ts';
import { isArray } from '../../../models/json.ts';
import type { Json, Model } from '../../../models/model.ts';
import type { Kind } from '../kinds.ts';
import type { ObjectHistory } from '../object-history.ts';
import { ValueNumbers } from '../value-numbers.ts';

/**
 * The checker looks for a single faulty value only in lists of at least this length, because shorter lists are easy to
 * compare by eye.
 */
const LONG_LIST = 20;

/** For queues with fewer operations than this, the conflict is found by shrinking the history instead. */
const LONG_QUEUE = 1000;

/** An explanation of a violation on a large collection. The explanation identifies a single value that is at fault. */
export interface Conflict {
  /** The operations that demonstrate the violation. */
  readonly operations: readonly number[];
  /** An explanatory clause, which is appended to the sentence that reports the last operation's result. */
  readonly why: string;
}

/** Looks for a single missing or unexpected value. Returns null if the violation is more complex. */
export function conflictOf(
  model: Model,
  kinds: readonly Kind[],
  object: ObjectHistory,
  failing: number,
): Conflict | null {
  const { expectation, returned } = kinds[object.kind[failing]!]!;
  if (expectation !== 'returned' || !isArray(model.initial) || model.initial.length > 0) return null;
  if (model.collection === 'queue')
    return object.operations < LONG_QUEUE ? null : conflictInQueue(model.firstInFirstOut!.puts, kinds, object, failing);
  if (model.collection === undefined || !isArray(returned) || returned.length < LONG_LIST) return null;
  const numbers = new ValueNumbers();
  const held = new Set(returned.map((value) => numbers.numberOf(value)));
  const asked = new Set<number>();
  for (let put = 0; put < object.operations; put++) {
    const { preserves, operation } = kinds[object.kind[put]!]!;
    if (preserves || object.callAt[put]! > object.returnAt[failing]!) continue;
    const value = numbers.numberOf(operation.value as Json);
    asked.add(value);
    if (object.returnAt[put]! < object.callAt[failing]! && !held.has(value))
      return { operations: [put, failing], why: `without ${shown(operation.value)}, which had been added earlier` };
  }
  const unasked = returned.find((value) => !asked.has(numbers.numberOf(value)));
  return unasked === undefined
    ? null
    : { operations: [failing], why: `with ${shown(unasked)}, which had not been added` };
}

function conflictInQueue(
  puts: string,
  kinds: readonly Kind[],
  object: ObjectHistory,
  failing: number,
): Conflict | null {
  const numbers = new ValueNumbers();
  const returned = kinds[object.kind[failing]!]!.returned;
  const wanted = returned === null ? null : numbers.numberOf(returned);
  const taken = new Map<number, number>();
  let isUnknown = false;
  let put = -1;
  for (let each = 0; each < object.operations; each++) {
    const { operation, expectation, returned: value } = kinds[object.kind[each]!]!;
    if (object.callAt[each]! > object.returnAt[failing]!) break;
    if (operation.f === puts) {
      if (put < 0 && numbers.numberOf(operation.value as Json) === wanted) put = each;
    } else if (expectation !== 'returned') isUnknown = true;
    else if (value !== null && each !== failing) taken.set(numbers.numberOf(value), each);
  }
  if (wanted !== null && put < 0) return { operations: [failing], why: 'which had not been enqueued' };
  if (wanted !== null && taken.has(wanted))
    return { operations: [taken.get(wanted)!, failing], why: 'which had already been dequeued' };
  // A value that was enqueued earlier must be dequeued first, unless a dequeue with an unknown result has already
  // removed it.
  const before = wanted === null ? object.callAt[failing]! : object.callAt[put]!;
  for (let each = 0; each < object.operations && !isUnknown && object.callAt[each]! < before; each++) {
    const { operation } = kinds[object.kind[each]!]!;
    if (operation.f !== puts || object.returnAt[each]! > before || taken.has(numbers.numberOf(operation.value as Json)))
      continue;
    const why = wanted === null ? 'was still in the queue' : 'was enqueued earlier and was still in the queue';
    return {
      operations: [each, ...(wanted === null ? [] : [put]), failing],
      why: `while ${shown(operation.value)} ${why}`,
    };
  }
  return null;
}

function shown(value: unknown): string {
  const text = valueText(value);
  return text.length <= 40 ? text : `${text.slice(0, 39)}…`;
}
