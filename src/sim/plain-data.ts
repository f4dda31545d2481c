/** Whether two pieces of plain data (numbers, strings, arrays, plain objects, …) are equal in depth. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  return typeof a === 'object' && typeof b === 'object' && a !== null && b !== null && holdTheSame(a, b);
}

function holdTheSame(a: object, b: object): boolean {
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  // What is in a map, a set or a date is in no field.
  if (keys.length === 0 && !(isPlain(a) && isPlain(b)))
    return isCollection(a) && isCollection(b) && isEqual([...a], [...b]);
  return keys.every(
    (key) => Object.hasOwn(b, key) && isEqual((a as Record<string, unknown>)[key], (b as Record<string, unknown>)[key]),
  );
}

function isCollection(value: object): value is Map<unknown, unknown> | Set<unknown> {
  return value instanceof Map || value instanceof Set;
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null || Array.isArray(value);
}

/**
 * Freezes plain data in depth. What is frozen already is taken to be frozen all the way down.
 *
 * @throws Error where there is something in it that is no JSON data: a Map cannot be frozen, so that a node would go on
 *   sharing it with those whom it sent it to
 */
export function freezeDeep(value: unknown): void {
  if (typeof value !== 'object' || value === null) {
    refuse(value);
    return;
  }
  if (Object.isFrozen(value)) return;
  // Last, so that what holds itself has no end here and now, and not in whatever reads it later.
  if (Array.isArray(value)) for (let index = 0; index < value.length; index += 1) freezeDeep(value[index]);
  else freezeFields(value as Readonly<Record<string, unknown>>);
  Object.freeze(value);
}

/** Most fields hold no object: strict runs look at so many that a call for each would show. */
function freezeFields(record: Readonly<Record<string, unknown>>): void {
  if (!isPlain(record)) {
    throw new Error(`${record.constructor.name} in what was sent or written: only JSON data can be`);
  }
  for (const field in record) {
    const value = record[field];
    if (typeof value === 'object') freezeDeep(value);
    else if (typeof value !== 'number' && typeof value !== 'string') refuse(value);
  }
}

function refuse(value: unknown): void {
  if (typeof value !== 'bigint' && typeof value !== 'function' && typeof value !== 'symbol') return;
  throw new Error(`a ${typeof value} in what was sent or written: only JSON data can be`);
}

/** Data as reports can show it, whatever an author put into it: what holds itself, or is an instance of a class, becomes a text. */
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
