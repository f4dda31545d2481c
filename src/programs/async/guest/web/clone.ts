import { DOMException } from '../events.ts';
import { Blob } from '../http/body.ts';
import { refuseOptions } from '../missing.ts';
import { File } from './form-data.ts';

/** The tags of the objects whose state is hidden in the engine, or that Node marks as not cloneable. */
const UNCLONEABLE = new RegExp(
  `^(${[
    'URL|URLSearchParams|Headers|Request|Response|FormData|MessageEvent|(Readable|Writable|Transform)Stream',
    'Promise|Symbol|Weak(Map|Set|Ref)|FinalizationRegistry|(Async)?(Generator|DisposableStack)',
    '.+ Iterator|Iterator Helper|(Temporal|Intl)\\..+',
  ].join('|')})$`,
);
const ERROR_CLASSES = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
const BOXES = [Boolean, Number, String, BigInt];

function refuse(what: string): never {
  throw new DOMException(`${what} could not be cloned.`, 'DataCloneError');
}

/** Copies an object that refers to no other. Returns undefined for any other object. */
function copyOfLeaf(value: object): object | undefined {
  if (value instanceof Date) return new Date(value.getTime());
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (value instanceof File) return new File([value], value.name, value);
  if (value instanceof Blob) return new Blob([value], value);
  if (value instanceof DOMException) return new DOMException(value.message, value.name);
  if (BOXES.some((Box) => value instanceof Box)) return Object(value.valueOf());
  // A copy would share the memory.
  return Reflect.get(value, Symbol.toStringTag) === 'SharedArrayBuffer' ? value : undefined;
}

/**
 * Implements `structuredClone`, without transferable objects. The host's implementation would create the copies in the
 * host's realm.
 */
export function structuredClone(root: unknown, options?: object): unknown {
  refuseOptions('structuredClone', options);
  const copies = new Map<object, unknown>();
  const clone = (value: unknown): unknown => {
    if (typeof value === 'function' || typeof value === 'symbol') refuse(`A ${typeof value}`);
    if (typeof value !== 'object' || value === null) return value;
    const tag = String(Reflect.get(value, Symbol.toStringTag));
    if (UNCLONEABLE.test(tag)) refuse(`[object ${tag}]`);
    if (copies.has(value)) return copies.get(value);
    const keep = <Copy>(copy: Copy) => {
      copies.set(value, copy);
      return copy;
    };
    const leaf = copyOfLeaf(value);
    if (leaf !== undefined) return keep(leaf);
    if (ArrayBuffer.isView(value)) {
      const View = Reflect.get(globalThis, tag);
      return keep(new View(clone(value.buffer), value.byteOffset, Reflect.get(value, 'length') ?? value.byteLength));
    }
    if (value instanceof Error) {
      const Kind = ERROR_CLASSES.find(({ name }) => name === value.name) ?? Error;
      const copy = keep(Object.assign(new Kind(value.message), { stack: value.stack }));
      if ('cause' in value)
        Object.defineProperty(copy, 'cause', { value: clone(value.cause), writable: true, configurable: true });
      return copy;
    }
    if (value instanceof Map) {
      const copy = keep(new Map());
      for (const [key, item] of value) copy.set(clone(key), clone(item));
      return copy;
    }
    if (value instanceof Set) {
      const copy = keep(new Set());
      for (const item of value) copy.add(clone(item));
      return copy;
    }
    const copy = keep(Array.isArray(value) ? new Array(value.length) : {});
    for (const [key, item] of Object.entries(value)) {
      Object.defineProperty(copy, key, { value: clone(item), enumerable: true, writable: true, configurable: true });
    }
    return copy;
  };
  return clone(root);
}
