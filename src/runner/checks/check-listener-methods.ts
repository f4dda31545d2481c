import { unknownCallbacks } from '../../sim/listening/listener.js';
import { callbackNames } from '../../sim/listening/listener-index.js';

/**
 * Rejects listener callbacks that cannot work. Without this check, a property with such a callback would always hold,
 * and a metric would always be 0.
 *
 * @throws Error if the listener is a promise, or has an `on…` method that is never called or does not run synchronously
 */
export function checkListenerMethods(listener: object): void {
  if (listener instanceof Promise) throw new Error('it is created asynchronously. Return the listener, not a promise');
  const methods = callbackNames(listener);
  for (const method of methods) {
    const callback = (listener as Readonly<Record<string, { readonly [Symbol.toStringTag]?: string }>>)[method]!;
    // Only async functions and generators have this tag.
    if (callback[Symbol.toStringTag] === undefined) continue;
    throw new Error(
      `its method ${method} is async or a generator, so it would not finish in time. Make it synchronous`,
    );
  }
  for (const [method, meant] of unknownCallbacks(methods)) {
    throw new Error(`nothing calls its method ${method}${meant === null ? '' : `. Did you mean ${meant}?`}`);
  }
}
