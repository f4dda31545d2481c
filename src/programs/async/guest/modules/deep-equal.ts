type Fields = Record<PropertyKey, unknown>;
type Equal = (a: unknown, b: unknown) => boolean;

/** The properties that are compared although they are not enumerable, by the type of the object. */
const HIDDEN: Readonly<Record<string, readonly string[]>> = {
  Array: ['length'],
  Error: ['name', 'message', 'cause', 'errors'],
  RegExp: ['source', 'flags', 'lastIndex'],
  URL: ['href'],
};
const BOXED = ['Number', 'String', 'Boolean', 'BigInt', 'Symbol', 'Date'];
/** Their state cannot be read, so each equals only itself. */
const OPAQUE = ['Promise', 'WeakMap', 'WeakSet'];

/** The comparison of `assert.deepStrictEqual` or `assert.deepEqual`. */
export function isDeepEqual(first: unknown, second: unknown, isStrict: boolean, checksPrototypes = isStrict): boolean {
  /** The pairs that are being compared. A pair that is reached again through a cycle counts as equal. */
  const open: (readonly [object, object])[] = [];
  const equal: Equal = (a, b) => {
    if (Object.is(a, b)) return true;
    if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
      // biome-ignore lint/suspicious/noDoubleEquals: this is the definition of loose equality
      return !isStrict && Object(a) !== a && Object(b) !== b && a == b;
    if ((checksPrototypes && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) || typeOf(a) !== typeOf(b))
      return false;
    if (open.some((pair) => pair[0] === a && pair[1] === b)) return true;
    open.push([a, b]);
    const result = haveEqualContents(a, b, equal) && haveEqualFields(a as Fields, b as Fields, equal);
    open.pop();
    return result;
  };
  return equal(first, second);
}

function typeOf(value: object): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

function haveEqualFields(a: Fields, b: Fields, equal: Equal): boolean {
  const isEnumerable = (owner: object, key: PropertyKey) => Object.prototype.propertyIsEnumerable.call(owner, key);
  const keysOf = (owner: object) => Reflect.ownKeys(owner).filter((key) => isEnumerable(owner, key));
  const keys = keysOf(a);
  if (keys.length !== keysOf(b).length || !keys.every((key) => isEnumerable(b, key))) return false;
  const hidden = HIDDEN[a instanceof Error ? 'Error' : typeOf(a)] ?? [];
  return [...hidden, ...keys].every((key) => equal(a[key], b[key]));
}

/** Compares the state that objects hold outside their properties. */
function haveEqualContents(a: object, b: object, equal: Equal): boolean {
  if (a instanceof Set || a instanceof Map) return haveEqualEntries(a, b as typeof a, equal);
  if (a instanceof ArrayBuffer || a instanceof DataView) return equal(bytesOf(a), bytesOf(b as typeof a));
  if (OPAQUE.includes(typeOf(a))) return false;
  return !BOXED.includes(typeOf(a)) || Object.is(a.valueOf(), b.valueOf());
}

function bytesOf(data: ArrayBuffer | DataView): Uint8Array {
  return data instanceof DataView
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data);
}

/** Matches each entry with a different entry of the other collection, in any order. */
function haveEqualEntries<Entries extends Set<unknown> | Map<unknown, unknown>>(a: Entries, b: Entries, equal: Equal) {
  if (a.size !== b.size) return false;
  const unmatched = new Map(b.entries());
  return [...a.entries()].every(([key, value]) => {
    const matches = (other: unknown) => equal(key, other) && (a instanceof Set || equal(value, unmatched.get(other)));
    if (typeof key !== 'object' || key === null) return unmatched.has(key) && matches(key) && unmatched.delete(key);
    for (const other of unmatched.keys()) if (matches(other)) return unmatched.delete(other);
    return false;
  });
}
