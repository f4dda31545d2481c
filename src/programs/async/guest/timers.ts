import type { TimerName } from '../port.js';
import { callerOf, inContext } from './context.js';
import { countStep, current, executors } from './state.js';

/**
 * The delay of `setImmediate`. The delay is positive so that virtual time advances for a program that polls with
 * `setImmediate`.
 */
const IMMEDIATE_US = 10;

/** Starts an engine timer and returns its ID. */
export function startTimer(name: TimerName, delayUs: number, callback: () => void, id = ++current.lastTimer): number {
  current.timers.set(id, callback);
  current.port.setTimer(name, id, delayUs);
  return id;
}

export function stopTimer(name: TimerName, id: number): void {
  if (current.timers.delete(id)) current.port.cancelTimer(name, id);
}

/**
 * Normalises a timer delay as Node does. The delay is converted to whole milliseconds, and an out-of-range delay
 * becomes 1 ms.
 */
export function delayOf(ms: unknown): number {
  const delay = Number(ms);
  return (delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1) * 1000;
}

type Callback = (...args: unknown[]) => void;
type Starter = 'setTimeout' | 'setInterval' | 'setImmediate';

/** A timer in a promise's executor is usually a sleep, or a timeout that is meant to lose a race. */
function mayCheck(callback: Callback): boolean {
  return executors.running === 0 || /assert|expect/.test(String(callback));
}

class Timeout {
  readonly #id = ++current.lastTimer;
  readonly #delayUs: number;
  readonly #fire: () => void;
  #isClosed = false;

  constructor(callback: Callback, args: unknown[], delayUs: number, starter: Starter) {
    if (typeof callback !== 'function')
      throw Object.assign(new TypeError('The "callback" argument must be of type function'), {
        code: 'ERR_INVALID_ARG_TYPE',
      });
    this.#delayUs = delayUs;
    this.#fire = inContext(() => {
      if (starter === 'setInterval') this.refresh();
      callback.apply(this, args);
    });
    if (starter === 'setInterval') current.intervals.add(this.#fire);
    if (current.timerOrigins !== null && mayCheck(callback))
      current.timerOrigins.set(this.#fire, callerOf(timers[starter]));
    this.refresh();
  }

  refresh(): this {
    if (!this.#isClosed) startTimer('Timer', this.#delayUs, this.#fire, this.#id);
    return this;
  }

  close(): this {
    this.#isClosed = true;
    stopTimer('Timer', this.#id);
    return this;
  }

  ref(): this {
    current.unreferenced.delete(this.#fire);
    return this;
  }

  unref(): this {
    current.unreferenced.add(this.#fire);
    return this;
  }

  hasRef(): boolean {
    return !current.unreferenced.has(this.#fire);
  }

  // On Node 20, this class is defined before `createGlobals` adds the symbol.
  [Symbol.dispose ?? Symbol.for('nodejs.dispose')](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}

function clear(handle: unknown): void {
  if (handle instanceof Timeout) handle.close();
  else if (typeof handle === 'number' || typeof handle === 'string') stopTimer('Timer', Number(handle));
}

export function nextTick(callback: Callback, ...args: unknown[]): void {
  countStep();
  current.ticks.push(inContext(() => callback(...args)));
}

export const timers = {
  setTimeout: (callback: Callback, ms?: unknown, ...args: unknown[]) =>
    new Timeout(callback, args, delayOf(ms), 'setTimeout'),
  setInterval: (callback: Callback, ms?: unknown, ...args: unknown[]) =>
    new Timeout(callback, args, delayOf(ms), 'setInterval'),
  setImmediate: (callback: Callback, ...args: unknown[]) => new Timeout(callback, args, IMMEDIATE_US, 'setImmediate'),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
  queueMicrotask(callback: () => void): void {
    countStep();
    current.jobs.push(inContext(callback));
  },
};

const promisify = Symbol.for('nodejs.util.promisify.custom');
Object.assign(timers.setTimeout, {
  [promisify]: (ms: number, value: unknown) => new Promise((resolve) => timers.setTimeout(resolve, ms, value)),
});
Object.assign(timers.setImmediate, {
  [promisify]: (value: unknown) => new Promise((resolve) => timers.setImmediate(resolve, value)),
});
