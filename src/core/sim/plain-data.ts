import { haveEqualParts } from '../base/collections/equality.ts';

/** Returns true if two plain values (numbers, strings, arrays, plain objects and so on) are deeply equal. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  // The contents of a Map, Set or Date are not stored in enumerable properties.
  if (!(isPlain(a) && isPlain(b)) && Object.keys(a).length + Object.keys(b).length === 0)
    return isCollection(a) && isCollection(b) && isEqual([...a], [...b]);
  return haveEqualParts(a, b, isEqual);
}

function isCollection(value: object): value is Map<unknown, unknown> | Set<unknown> {
  return value instanceof Map || value instanceof Set;
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null || Array.isArray(value);
}

/**
 * Deeply freezes plain data. An object that is already frozen is assumed to be deeply frozen.
 *
 * @throws Error if the value contains non-JSON data.
 */
export function freezeDeep(value: unknown): void {
  if (typeof value !== 'object' || value === null) {
    refuse(value);
    return;
  }
  if (Object.isFrozen(value)) return;
  // Freeze the object after its children. A circular reference then overflows the stack here, rather than in unrelated
  // code later.
  if (Array.isArray(value)) for (let index = 0; index < value.length; index += 1) freezeDeep(value[index]);
  else freezeFields(value as Readonly<Record<string, unknown>>);
  Object.freeze(value);
}

/** Freezes the plain objects and arrays of a value, down to the first object of another kind. */
export function freezePlainParts(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value) || !isPlain(value)) return;
  Object.freeze(value);
  for (const part of Object.values(value)) freezePlainParts(part);
}

/** Checks primitive fields inline, because a call per field would measurably slow down strict runs. */
function freezeFields(record: Readonly<Record<string, unknown>>): void {
  if (!isPlain(record)) {
    throw new Error(
      `a message or disk write contains an instance of ${record.constructor.name}: only JSON data is allowed`,
    );
  }
  for (const field in record) {
    const value = record[field];
    if (typeof value === 'object') freezeDeep(value);
    else if (typeof value !== 'number' && typeof value !== 'string') refuse(value);
  }
}

function refuse(value: unknown): void {
  if (typeof value !== 'bigint' && typeof value !== 'function' && typeof value !== 'symbol') return;
  throw new Error(`a message or disk write contains a ${typeof value}: only JSON data is allowed`);
}

/** Converts any value to data that reports can display. Circular references and class instances become strings. */
export function presentable(value: unknown, around: readonly unknown[] = []): unknown {
  if (typeof value === 'bigint' || typeof value === 'symbol' || typeof value === 'function') return String(value);
  if (typeof value !== 'object' || value === null) return value;
  if (around.includes(value)) return '(itself)';
  const within = [...around, value];
  if (Array.isArray(value)) return value.map((item) => presentable(item, within));
  if (value instanceof Set) return new Set([...value].map((item) => presentable(item, within)));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, presentable(item, within)]));
  if (!isPlain(value)) return `(an instance of ${value.constructor.name})`;
  return Object.fromEntries(Object.entries(value).map(([field, item]) => [field, presentable(item, within)]));
}
