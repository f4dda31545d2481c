import { haveEqualParts } from '../../base/collections/equality.ts';

/** A failure of the user's `convergesOn`. Reports show only the message, because the current event is not the cause. */
export class ConvergesOnError extends Error {}

/**
 * Compares the states that `convergesOn` returns. The order of elements matters in an array, but not in an object, a
 * Map or a Set.
 *
 * @throws ConvergesOnError if a value has contents that cannot be read, because any two such values would seem equal
 */
export function isSameState(left: unknown, right: unknown): boolean {
  if (typeof left === 'function') refuse('a function');
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return left === right;
  if (Array.isArray(left) || Array.isArray(right)) return haveEqualParts(left, right, isSameState);
  if (left.constructor !== Object || right.constructor !== Object) {
    if ((left.constructor?.name ?? 'Object') !== (right.constructor?.name ?? 'Object')) return false;
    if (left instanceof Map || left instanceof Set) return isSameCollection([...left], [...(right as typeof left)]);
    // Compare dates, and other objects whose `valueOf` returns a number, by that number.
    if (typeof left.valueOf?.() === 'number') return left.valueOf() === right.valueOf();
    if (Symbol.iterator in left)
      return isSameState([...(left as Iterable<unknown>)], [...(right as Iterable<unknown>)]);
    if (left.constructor !== undefined && Object.keys(left).length + Object.keys(right).length === 0)
      refuse(`an instance of ${left.constructor.name} without public fields`);
  }
  return haveEqualParts(left, right, isSameState);
}

/** Returns true if a state holds no value at all, so that comparing it shows nothing. */
export function isEmptyState(state: unknown): boolean {
  if (typeof state !== 'object' || state === null) return state === undefined;
  if (state instanceof Map || state instanceof Set) return state.size === 0;
  return typeof state.valueOf?.() !== 'number' && Object.values(state).every(isEmptyState);
}

/** Returns the path of a field that is undefined in all the states, or null. Such a field is usually misspelt. */
export function undefinedField(states: readonly unknown[]): string | null {
  if (!states.every((state): state is Record<string, unknown> => typeof state === 'object' && state !== null))
    return null;
  for (const field of Object.keys(states[0] ?? {})) {
    const values = states.map((state) => state[field]);
    if (values.every((value) => value === undefined)) return field;
    const nested = undefinedField(values);
    if (nested !== null) return `${field}.${nested}`;
  }
  return null;
}

function isSameCollection(left: readonly unknown[], right: unknown[]): boolean {
  if (left.length !== right.length) return false;
  return left.every((item) => {
    const match = right.findIndex((other) => isSameState(item, other));
    return match >= 0 && right.splice(match, 1).length > 0;
  });
}

function refuse(what: string): never {
  throw new ConvergesOnError(`convergesOn returned ${what}, which cannot be compared; return plain data instead`);
}
