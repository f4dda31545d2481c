import { NEVER, NOTHING, type ObjectHistory } from '../object-history.ts';

/** The operation keeps its constraints. */
export const BOUND = 0;
/** The operation may take effect at any time or never. */
export const FREED = 1;
/** The operation is removed from the history. */
export const OMITTED = 2;

/** Selects the part of an object's history to check. */
export interface Restriction {
  /** The length of the prefix. Operations that return later are treated as open. */
  readonly length: number;
  /** Marks each operation as `BOUND`, `FREED` or `OMITTED`. Null keeps all constraints. */
  readonly free: Uint8Array | null;
  /** For each operation, the ID of the operation kind to use if `free` removes its constraints. */
  readonly freeKind: Int32Array;
  /**
   * Marks with 1 the operation kinds that never change the state, such as reads. An operation of such a kind can be
   * ignored if its result is unknown.
   */
  readonly preserves: Uint8Array;
  /** An operation to omit entirely, or NOTHING. */
  readonly without: number;
  /** An operation whose response must not be used for lookahead, or NOTHING. */
  readonly unforeseen: number;
}

/**
 * Returns part of an object's history as a new history. Operations whose constraints were removed are invoked before
 * all other operations in the new history.
 */
export function restrict(object: ObjectHistory, restriction: Restriction): ObjectHistory {
  const { length, free, freeKind, preserves, without, unforeseen } = restriction;
  const { returnAt, kind } = object;
  const freed: number[] = [];
  const bound: number[] = [];
  const isKept = new Uint8Array(object.operations);
  for (let entry = 0; entry < length; entry++) {
    const operation = object.entries[entry]!;
    if (operation < 0) {
      if (isKept[~operation] === 1) bound.push(operation);
    } else if (operation === without) {
    } else if (free !== null && free[operation] !== BOUND) {
      if (free[operation] === FREED && preserves[kind[operation]!] === 0) freed.push(operation);
    } else if (returnAt[operation]! < length || preserves[kind[operation]!] === 0) {
      isKept[operation] = 1;
      bound.push(operation);
    }
  }
  return renumber(object, [...freed, ...bound], freed.length, freeKind, unforeseen);
}

function renumber(
  object: ObjectHistory,
  old: readonly number[],
  freed: number,
  freeKind: Int32Array,
  unforeseen: number,
): ObjectHistory {
  const operations = old.filter((entry) => entry >= 0);
  const numbers = new Int32Array(object.operations);
  operations.forEach((operation, number) => {
    numbers[operation] = number;
  });
  const callAt = new Int32Array(operations.length);
  const returnAt = new Int32Array(operations.length).fill(NEVER);
  const entries = Int32Array.from(old, (entry) => (entry < 0 ? ~numbers[~entry]! : numbers[entry]!));
  entries.forEach((entry, position) => {
    if (entry < 0) returnAt[~entry] = position;
    else callAt[entry] = position;
  });
  return {
    key: object.key,
    operations: operations.length,
    entries,
    kind: Int32Array.from(operations, (operation, number) => (number < freed ? freeKind : object.kind)[operation]!),
    callAt,
    returnAt,
    source: Int32Array.from(operations, (operation) => object.source[operation]!),
    completion: Int32Array.from(operations, (operation) => object.completion[operation]!),
    unforeseen: unforeseen === NOTHING ? NOTHING : numbers[unforeseen]!,
  };
}
