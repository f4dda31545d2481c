import { DOMException } from '../events.js';
import { refuseOptions } from '../missing.js';

/**
 * Implements `structuredClone`, without transferable objects. The host's implementation would create the copies in the
 * host's realm.
 */
export function structuredClone(root: unknown, options?: object): unknown {
  refuseOptions('structuredClone', options);
  const copies = new Map<object, unknown>();
  const clone = (value: unknown): unknown => {
    if (typeof value === 'function' || typeof value === 'symbol' || value instanceof Promise) {
      throw new DOMException(
        `A ${value instanceof Promise ? 'promise' : typeof value} could not be cloned.`,
        'DataCloneError',
      );
    }
    if (typeof value !== 'object' || value === null) return value;
    if (/^Temporal\./.test(String(Reflect.get(value, Symbol.toStringTag))))
      throw new DOMException('A Temporal object could not be cloned.', 'DataCloneError');
    if (copies.has(value)) return copies.get(value);
    const keep = <Copy>(copy: Copy) => {
      copies.set(value, copy);
      return copy;
    };
    if (value instanceof Date) return keep(new Date(value.getTime()));
    if (value instanceof RegExp) return keep(new RegExp(value));
    if (value instanceof ArrayBuffer) return keep(value.slice(0));
    if (ArrayBuffer.isView(value)) {
      const View = Reflect.get(globalThis, Reflect.get(value, Symbol.toStringTag));
      return keep(new View(clone(value.buffer), value.byteOffset, Reflect.get(value, 'length') ?? value.byteLength));
    }
    if (value instanceof Error) {
      const Kind = [RangeError, SyntaxError, TypeError].find((each) => value instanceof each) ?? Error;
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
