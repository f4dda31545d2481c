// The async context carries the stores of `AsyncLocalStorage` through promise jobs, ticks, timers and sockets.
import { current } from './state.ts';

export type Context = ReadonlyMap<object, unknown> | undefined;

/** Returns a function that runs in the async context of this call, and restores the caller's context afterwards. */
export function bindContext<Args extends unknown[], Result>(action: (...args: Args) => Result) {
  const { context } = current;
  return function (this: unknown, ...args: Args): Result {
    const outer = current.context;
    current.context = context;
    try {
      return action.apply(this, args);
    } finally {
      current.context = outer;
    }
  };
}

/**
 * Like `bindContext`, but for an event loop task. If there is no current context, the task is returned unchanged,
 * because tasks start without a context anyway.
 */
export function inContext(task: () => void): () => void {
  return current.context === undefined ? task : bindContext(task);
}

export const context = {
  get: (): Context => current.context,
  set(stores: Context): void {
    current.context = stores;
  },
};

/** Returns an object whose stack has only the caller of a running function. */
export function callerOf(callee: (...args: never[]) => unknown): object {
  const { stackTraceLimit } = Error;
  const origin = {};
  Error.stackTraceLimit = 1;
  Error.captureStackTrace(origin, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return origin;
}
