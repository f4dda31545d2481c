import type { System } from '../system.ts';
import { invalidType } from './errors.ts';

declare const __system: System;

export const system = __system;

export type Data = string | ArrayBufferView;

/** Returns the bytes of a string or a view. A view is not copied. */
export function bufferOf(data: unknown, encoding?: string | null): Buffer {
  if (typeof data === 'string') return Buffer.from(data, (encoding ?? undefined) as BufferEncoding);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return Buffer.from(data);
  throw invalidType('data', 'of type string or an instance of Buffer, TypedArray, or DataView');
}

/** Removes and returns the last argument if it is a function. */
export function popCallback<Call = (...args: unknown[]) => void>(args: unknown[]): Call | undefined {
  while (args.length > 0 && args.at(-1) === undefined) args.pop();
  return typeof args.at(-1) === 'function' ? (args.pop() as Call) : undefined;
}

/** Lets a class be called without `new`, as Node's older constructors can be. */
export function callable<Class extends new (...args: never[]) => object>(Kind: Class, feature: string): Class {
  return new Proxy(Kind, {
    apply(_, receiver, args) {
      if (receiver instanceof Kind) system.unsupported(`Extending ${feature} without class syntax`);
      return Reflect.construct(Kind, args);
    },
  });
}

/**
 * Adds a member that is computed on first use. This keeps restarts fast, because every restart evaluates the modules
 * again.
 */
export function onDemand(owner: object, name: string, load: () => unknown): void {
  const set = (value: unknown) =>
    Object.defineProperty(owner, name, { value, writable: true, enumerable: true, configurable: true });
  Object.defineProperty(owner, name, {
    enumerable: true,
    configurable: true,
    set,
    get: () => Reflect.get(set(load()), name),
  });
}

/** Returns the functions `getName` and `setName` for a setting that affects nothing else in the simulation. */
export function setting(name: string, initial: unknown): object {
  let value = initial;
  const set = (given: unknown) => {
    value = given;
  };
  return { [`get${name}`]: () => value, [`set${name}`]: set };
}

/** Adds listeners, and returns the function that removes them. */
export function listenTo(
  emitter: NodeJS.EventEmitter,
  listeners: Readonly<Record<string, (value: never) => unknown>>,
): () => void {
  const entries = Object.entries(listeners) as [string, () => void][];
  for (const [event, listener] of entries) emitter.on(event, listener);
  return () => {
    for (const [event, listener] of entries) emitter.removeListener(event, listener);
  };
}

/** Makes a finished test wait for a socket that it has passed to any function of `owner` with one of these names. */
export function waitForEnd<Owner extends object>(owner: Owner, names: readonly (keyof Owner)[]): void {
  function apply(wait: (...args: unknown[]) => unknown, receiver: unknown, args: unknown[]): unknown {
    system.responses.noteEndWait(args[0], apply);
    return wait.apply(receiver, args);
  }
  for (const name of names) Reflect.set(owner, name, new Proxy(owner[name] as () => unknown, { apply }));
}
