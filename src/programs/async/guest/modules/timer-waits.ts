import { abortError } from './errors.ts';
import { checkObject, checkOptions, checkSignal, ofType } from './validate.ts';

export interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

interface Timers {
  setTimeout(callback: () => void, ms?: number): Timer;
  setImmediate(callback: () => void): Timer;
}

interface Timer {
  unref(): unknown;
}

export function checkArguments(ms: unknown, options: Options): void {
  if (ms !== undefined) ofType('number', ms, 'delay');
  checkObject(options, 'options');
  checkSignal(options.signal);
  checkOptions(options, { ref: 'boolean' });
}

/** @param start begins to wait, and returns the timer if it has started one */
export function wait<Value>(
  start: (done: () => void) => Timer | undefined,
  value: Value,
  options: Options,
  ms?: unknown,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    checkArguments(ms, options);
    const { signal, ref } = options;
    const timer = start(() => {
      signal?.removeEventListener('abort', onAbort);
      resolve(value);
    });
    if (ref === false) timer?.unref();
    const onAbort = () => {
      (timer as Disposable | undefined)?.[Symbol.dispose]();
      reject(abortError(signal!));
    };
    if (signal?.aborted) onAbort();
    else signal?.addEventListener('abort', onAbort);
  });
}

/** Returns the forms of the timers that `promisify` and `node:timers/promises` give. */
export function timerPromises(timers: Timers) {
  return {
    setTimeout: (ms?: number, value?: unknown, options: Options = {}) =>
      wait((done) => timers.setTimeout(done, ms), value, options, ms),
    setImmediate: (value?: unknown, options: Options = {}) => wait((done) => timers.setImmediate(done), value, options),
  };
}
