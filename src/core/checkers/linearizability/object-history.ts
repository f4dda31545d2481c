import { valueText } from '../../models/exact-json.ts';
import type { Json, Model } from '../../models/model.ts';
import type { History, HistoryEvent } from '../../workloads/history.ts';
import { Kinds } from './kinds.ts';
import { MalformedHistory } from './malformed.ts';
import { type Pairing, pairOperations } from './pairing.ts';
import type { LinearizabilityOptions } from './result.ts';
import { WordBlock } from './search/word-block.ts';

/** The sentinel for a missing operation. */
export const NOTHING = -1;

/**
 * The sentinel position for the response of an operation that never returned. This position is later than every real
 * event.
 */
export const NEVER = 0x7fffffff;

/**
 * The history of one object, stored as arrays. Operations are numbered in invocation order. Operations that returned
 * are called live. All other operations are called crashed, and may have taken effect at any time after their
 * invocation, or not at all.
 */
export interface ObjectHistory {
  readonly key: string;
  readonly operations: number;
  /**
   * The call and return events in history order. A call is encoded as the operation's number, and a return is encoded
   * as the bitwise complement of that number.
   */
  readonly entries: Int32Array;
  readonly kind: Int32Array;
  /**
   * The positions in `entries` of each operation's call event and return event. The return position is NEVER if the
   * operation did not return.
   */
  readonly callAt: Int32Array;
  readonly returnAt: Int32Array;
  /** The index of each operation's `invoke` event in the client history. */
  readonly source: Int32Array;
  /** The index of each operation's completion event in the client history, or -1. */
  readonly completion: Int32Array;
  /** An operation whose response must not be used for lookahead, or NOTHING. */
  readonly unforeseen: number;
}

export interface PreparedHistory {
  readonly kinds: Kinds;
  readonly objects: readonly ObjectHistory[];
}

/** The operations of a history after they are classified by kind, but before they are grouped by object. */
interface Classified {
  /** The operation kind ID of each operation, or -1 if the operation can be ignored. */
  readonly kind: Int32Array;
  readonly returns: Uint8Array;
  readonly object: Int32Array;
}

interface ObjectSize {
  readonly key: string;
  operations: number;
  entries: number;
}

/** @throws MalformedHistory if the history is not well formed for this model */
export function prepareHistory(
  history: History,
  model: Model,
  options: LinearizabilityOptions,
  sharesKeys?: boolean,
): PreparedHistory {
  const pairing = pairOperations(history);
  const kinds = new Kinds(model, sharesKeys);
  const sizes: ObjectSize[] = [];
  const classified = classify(history, pairing, model, options, kinds, sizes);
  return { kinds, objects: distribute(pairing, classified, sizes) };
}

function classify(
  history: History,
  pairing: Pairing,
  model: Model,
  { refusals = 'dropped', perKey = model.perKey }: LinearizabilityOptions,
  kinds: Kinds,
  sizes: ObjectSize[],
): Classified {
  const { operations, call, completion } = pairing;
  const kind = new Int32Array(operations);
  const returns = new Uint8Array(operations);
  const object = new Int32Array(operations);
  const objects = new Map<string, number>();
  for (let operation = 0; operation < operations; operation++) {
    const asked = history.at(call[operation]!)!;
    const end = completion[operation]! < 0 ? null : history.at(completion[operation]!)!;
    refuseUnknown(model, asked, call[operation]!);
    kind[operation] = kindOf(asked, end, model, refusals, kinds);
    if (kind[operation]! < 0) continue;
    returns[operation] = end !== null && end.type !== 'info' ? 1 : 0;
    const key = perKey ? asked.key : '';
    let number = objects.get(key);
    if (number === undefined) {
      number = sizes.push({ key, operations: 0, entries: 0 }) - 1;
      objects.set(key, number);
    }
    object[operation] = number;
    sizes[number]!.operations++;
    sizes[number]!.entries += 1 + returns[operation]!;
  }
  kinds.count(kind);
  return { kind, returns, object };
}

/** Returns an operation's kind, or -1 if it can be ignored because it failed or is a read with an unknown result. */
function kindOf(
  asked: HistoryEvent,
  end: HistoryEvent | null,
  model: Model,
  refusals: 'dropped' | 'observed',
  kinds: Kinds,
): number {
  const { f, key } = asked;
  const value = (asked.value ?? null) as Json;
  const { readOnly } = model.operations[f]!;
  if (end === null || end.type === 'info') return readOnly ? -1 : kinds.done(f, key, value, undefined);
  if (end.type === 'fail')
    return readOnly || end.rejected || refusals === 'dropped' ? -1 : kinds.refused(f, key, value);
  const returned = end.value === undefined ? undefined : readingOf(model, f, readOnly, end.value as Json);
  return readOnly && returned === undefined ? -1 : kinds.done(f, key, value, returned);
}

/**
 * Normalizes the result that a client recorded so that it can be compared with the model's result. Returns undefined if
 * there is nothing to compare.
 */
export function readingOf(model: Model, f: string, readOnly: boolean, value: Json): Json | undefined {
  if (model.observed !== undefined) return model.observed(f, value);
  return readOnly ? value : undefined;
}

/** @throws MalformedHistory if the model has no such operation or its argument is invalid */
export function refuseUnknown(model: Model, { f, key, value }: HistoryEvent, index: number): void {
  if (!Object.hasOwn(model.operations, f)) {
    const known = Object.keys(model.operations).join(', ');
    throw new MalformedHistory(index, `a ${model.name} has no operation '${f}'; its operations are ${known}`);
  }
  const problem = model.problemWith?.({ f, key, value }) ?? null;
  if (problem !== null) throw new MalformedHistory(index, `${problem}, not ${valueText(value)}`);
}

function distribute(pairing: Pairing, classified: Classified, sizes: readonly ObjectSize[]): ObjectHistory[] {
  const words = sizes.reduce((sum, { operations, entries }) => sum + 5 * operations + entries, 0);
  const block = new WordBlock(words);
  const objects = sizes.map((size) => emptyObject(size, block));
  const filled = new Int32Array(sizes.length);
  const positions = new Int32Array(sizes.length);
  /** For each operation, its index among the operations on the same object. */
  const numbers = new Int32Array(pairing.operations);
  for (let index = 0; index < pairing.operationOf.length; index++) {
    const operation = pairing.operationOf[index]!;
    if (classified.kind[operation]! < 0) continue;
    const at = classified.object[operation]!;
    const object = objects[at]!;
    if (pairing.call[operation] === index) {
      const number = filled[at]!++;
      numbers[operation] = number;
      object.kind[number] = classified.kind[operation]!;
      object.source[number] = index;
      object.completion[number] = pairing.completion[operation]!;
      object.callAt[number] = positions[at]!;
      object.entries[positions[at]!++] = number;
    } else if (classified.returns[operation] === 1) {
      object.returnAt[numbers[operation]!] = positions[at]!;
      object.entries[positions[at]!++] = ~numbers[operation]!;
    }
  }
  return objects;
}

function emptyObject({ key, operations, entries }: ObjectSize, block: WordBlock): ObjectHistory {
  return {
    key,
    operations,
    entries: block.take(entries),
    kind: block.take(operations),
    callAt: block.take(operations),
    returnAt: block.take(operations).fill(NEVER),
    source: block.take(operations),
    completion: block.take(operations),
    unforeseen: NOTHING,
  };
}
