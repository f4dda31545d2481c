import { copyPlain, NOT_PLAIN, type Purpose } from './copy-plain.ts';

/** A watcher that is notified of each value that cannot be copied. The copy then refers to the original value. */
export interface CopyWatcher {
  /** @param what a description such as 'a function' */
  cannotCopy(what: string): void;
}

export const SILENT: CopyWatcher = { cannotCopy: () => {} };

/** Marks the engine's objects that a node can reach. Copying one of them would copy the whole simulation. */
export const OF_ENGINE = Symbol('of the engine');

/** Data that is nested more deeply may be circular, so it takes the slow path, which tracks the objects it has seen. */
const PLAIN_DEPTH = 32;

/** The built-in types whose contents only `structuredClone` can copy. */
const CLONED = /^\[object (Date|RegExp|Error|ArrayBuffer)\]$/;

/**
 * Returns a deep copy that shares no object with the original. The copy keeps classes, Maps, Sets, dates, binary data
 * and circular references. Functions and objects whose state is hidden cannot be copied, and are reported to `watcher`.
 */
export function copyOf<T>(value: T, watcher: CopyWatcher, purpose: Purpose = 'transfer'): T {
  if (typeof value !== 'object' && typeof value !== 'function') return value;
  const copy = copyPlain(value, PLAIN_DEPTH, purpose);
  return (copy === NOT_PLAIN ? copyAny(value, new Map(), watcher) : copy) as T;
}

function copyAny(value: unknown, copies: Map<object, object>, watcher: CopyWatcher): unknown {
  if (typeof value === 'function') watcher.cannotCopy('a function');
  if (typeof value !== 'object' || value === null) return value;
  const known = copies.get(value);
  if (known !== undefined) return known;
  if (OF_ENGINE in value) {
    watcher.cannotCopy("a node's host or disk");
    return value;
  }
  const copy = shellOf(value);
  if (copy === null) {
    watcher.cannotCopy(`an instance of ${value.constructor.name} without public fields`);
    return value;
  }
  copies.set(value, copy);
  if (ArrayBuffer.isView(value)) return copy;
  const copyPart = (part: unknown) => copyAny(part, copies, watcher);
  // The base class's methods are used, because a subclass may override them.
  if (value instanceof Map)
    for (const [key, item] of value) Map.prototype.set.call(copy, copyPart(key), copyPart(item));
  if (value instanceof Set) for (const item of value) Set.prototype.add.call(copy, copyPart(item));
  for (const [field, held] of Object.entries(value)) {
    Object.defineProperty(copy, field, { value: copyPart(held), enumerable: true, writable: true, configurable: true });
  }
  return copy;
}

/** Returns an object of the same class without fields or elements, or null if the object's state is hidden. */
function shellOf(value: object): object | null {
  const prototype: object | null = Object.getPrototypeOf(value);
  const builtIn = builtInShellOf(value);
  if (builtIn !== null) return Object.setPrototypeOf(builtIn, prototype);
  const isHidden = prototype !== null && prototype !== Object.prototype && Object.keys(value).length === 0;
  return isHidden ? null : Object.create(prototype);
}

function builtInShellOf(value: object): object | null {
  if (Array.isArray(value)) return new Array(value.length);
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  if (CLONED.test(Object.prototype.toString.call(value))) return structuredClone(value);
  if (value instanceof DataView) return new DataView(bytesOf(value));
  // The `slice` of a Node.js Buffer returns a view, not a copy.
  if (value instanceof Uint8Array) return new Uint8Array(value);
  return ArrayBuffer.isView(value) ? (value as Int32Array).slice() : null;
}

function bytesOf({ buffer, byteOffset, byteLength }: DataView): ArrayBufferLike {
  return buffer.slice(byteOffset, byteOffset + byteLength);
}
