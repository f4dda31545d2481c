import { ASYNC_MARKER } from '../port.ts';
import { unsupported } from './state.ts';

const { toString: sourceOf, bind: nativeBind } = Function.prototype;
/** Bound async functions, which have no source text. */
const bound = new WeakSet<object>();

function isAsync(value: unknown): boolean {
  if (typeof value !== 'function') return false;
  const source = sourceOf.call(value);
  return source.endsWith(ASYNC_MARKER, source.length - 1) || bound.has(value);
}

function AsyncFunction(): never {
  unsupported('The AsyncFunction constructor');
}
Object.defineProperties(AsyncFunction, { name: { value: 'AsyncFunction' }, [Symbol.hasInstance]: { value: isAsync } });

/**
 * Async functions are compiled to plain functions. Packages such as `async` inspect a function to decide whether to await
 * it or to pass it a callback, and would wait forever for that callback if they took an async function for a plain one.
 */
export function identifyAsyncFunctions(): void {
  inherit(Symbol.toStringTag, 'AsyncFunction', undefined);
  inherit('constructor', AsyncFunction, Function);
  Function.prototype.bind = function bind(this: () => unknown, receiver: unknown, ...args: unknown[]) {
    const result = nativeBind.call(this, receiver, ...args);
    if (isAsync(this)) bound.add(result);
    return result;
  };
}

/** Gives the compiled form of `async function* () {}` the prototypes of async generators. */
export function emptyAsyncGenerator(empty: () => unknown): object {
  const iterator = {
    [Symbol.asyncIterator]() {
      return this;
    },
  };
  const generator = Object.create(iterator);
  const kind = Object.create(Function.prototype, {
    prototype: { value: generator },
    constructor: { value: class AsyncGeneratorFunction {} },
  });
  empty.prototype = Object.create(generator);
  return Object.setPrototypeOf(empty, kind);
}

/** Replaces `Array.fromAsync`, because the engine's version awaits outside the simulated process. */
export async function fromAsync(
  items: AsyncIterable<unknown> | Iterable<unknown> | ArrayLike<unknown>,
  map?: (item: unknown, index: number) => unknown,
  receiver?: unknown,
): Promise<unknown[]> {
  const isIterable = Symbol.asyncIterator in Object(items) || Symbol.iterator in Object(items);
  const all: unknown[] = [];
  for await (const item of isIterable ? (items as AsyncIterable<unknown>) : Array.from(items as ArrayLike<unknown>))
    all.push(map === undefined ? item : await map.call(receiver, item, all.length));
  return all;
}

function inherit(key: PropertyKey, ifAsync: unknown, otherwise: unknown): void {
  Object.defineProperty(Function.prototype, key, {
    configurable: true,
    get() {
      return isAsync(this) ? ifAsync : otherwise;
    },
    set(value) {
      Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
    },
  });
}
