import type { Listener } from './listener.ts';

/** A listener that implements method `K`. */
type Implementer<K extends string> = Listener & Record<K, never>;

/**
 * An index of a run's listeners by callback name. Most listeners implement few callbacks, so enumerating each
 * listener's methods once is much faster than probing every listener for every callback.
 */
export class ListenerIndex {
  private readonly byMethod = new Map<string, Listener[]>();

  constructor(listeners: readonly Listener[]) {
    for (const listener of listeners) {
      const methods = methodsOfClass(Object.getPrototypeOf(listener));
      for (const method of methods) this.add(method, listener);
      // Plain objects define their callbacks as own properties.
      for (const field of Object.keys(listener)) {
        if (isMethod(listener, field) && !methods.includes(field)) this.add(field, listener);
      }
    }
  }

  /** Returns the listeners that implement a method, in registration order. */
  implementers<K extends string>(method: K): readonly Implementer<K>[] {
    return (this.byMethod.get(method) ?? []) as Implementer<K>[];
  }

  private add(method: string, listener: Listener): void {
    const known = this.byMethod.get(method);
    if (known === undefined) this.byMethod.set(method, [listener]);
    else known.push(listener);
  }
}

/** Returns the names of an object's `on…` methods. */
export function callbackNames(listener: object): readonly string[] {
  const fields = Object.keys(listener).filter((field) => isMethod(listener, field));
  return [...methodsOfClass(Object.getPrototypeOf(listener)), ...fields];
}

/** Returns a listener that passes on no event after `onEnd`. */
export function untilEnd(listener: Listener): Listener {
  const callbacks = listener as Readonly<Record<string, (...values: unknown[]) => void>>;
  let hasEnded = false;
  const forwarding = callbackNames(listener).map((name) => [
    name,
    (...values: unknown[]) => hasEnded || callbacks[name]!(...values),
  ]);
  const onEnd = () => {
    hasEnded = true;
    listener.onEnd?.();
  };
  return { ...Object.fromEntries(forwarding), onEnd };
}

/** Returns a listener that passes on every event, except to one callback. */
export function withoutCallback(listener: Listener, omitted: keyof Listener): Listener {
  if (!(omitted in listener)) return listener;
  const callbacks = listener as Readonly<Record<string, (...values: unknown[]) => void>>;
  const names = callbackNames(listener).filter((name) => name !== omitted);
  return Object.fromEntries(names.map((name) => [name, callbacks[name]!.bind(listener)]));
}

const knownMethods = new WeakMap<object, readonly string[]>();

/** Returns the `on…` methods of a listener class, including inherited ones. The result is cached across runs. */
function methodsOfClass(prototype: object | null): readonly string[] {
  if (prototype === null || prototype === Object.prototype) return [];
  const known = knownMethods.get(prototype);
  if (known !== undefined) return known;
  const own = Object.getOwnPropertyNames(prototype).filter((name) => isMethod(prototype, name));
  const methods = [...new Set([...methodsOfClass(Object.getPrototypeOf(prototype)), ...own])];
  knownMethods.set(prototype, methods);
  return methods;
}

function isMethod(holder: object, name: string): boolean {
  return name.startsWith('on') && typeof (holder as Readonly<Record<string, unknown>>)[name] === 'function';
}
