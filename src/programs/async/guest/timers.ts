import type { TimerName } from '../port.ts';
import { callerOf, inContext } from './context.ts';
import { timerPromises } from './modules/timer-waits.ts';
import { INT32_MAX, ofType, overflowWarning } from './modules/validate.ts';
import { countStep, current, executors } from './state.ts';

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
  // Unlike `Number`, a multiplication refuses a bigint.
  const delay = (ms as number) * 1;
  return (delay >= 1 && delay <= INT32_MAX ? Math.trunc(delay) : 1) * 1000;
}

function warnedDelayOf(ms: unknown): number {
  if ((ms as number) > INT32_MAX) {
    const warning = overflowWarning(Number(ms), 'Timeout duration was set to 1.');
    (current.global.process as NodeJS.Process).emitWarning(warning, 'TimeoutOverflowWarning');
  }
  return delayOf(ms);
}

type Callback = (...args: unknown[]) => void;
type Starter = 'setTimeout' | 'setInterval' | 'setImmediate';

export const hasAssertion = (callback: unknown): boolean => /assert|expect/.test(String(callback));

/** A timer in a promise's executor is usually a sleep, or a timeout that is meant to lose a race. */
function mayCheck(callback: Callback): boolean {
  return executors.running === 0 || hasAssertion(callback);
}

/** What `Timeout` and `Immediate` have in common. */
class Timer {
  readonly #id = ++current.lastTimer;
  readonly #delayUs: number;
  readonly #fire: () => void;
  #isClosed = false;

  constructor(callback: Callback, args: unknown[], delayUs: number, starter: Starter) {
    ofType('function', callback, 'callback');
    this.#delayUs = delayUs;
    const fire = inContext(() => {
      if (starter === 'setInterval') this.#start();
      callback.apply(this, args);
    });
    this.#fire = Object.assign(fire, { callback });
    if (starter === 'setInterval') current.intervals.add(this.#fire);
    if (current.timerOrigins !== null && mayCheck(callback))
      current.timerOrigins.set(this.#fire, callerOf(timers[starter]));
    this.#start();
  }

  #start(): void {
    if (!this.#isClosed) startTimer('Timer', this.#delayUs, this.#fire, this.#id);
  }

  // These methods are static, so that an `Immediate` has only the members that it has in Node.
  static restart(timer: Timer): void {
    timer.#start();
  }

  static cancel(timer: Timer): void {
    timer.#isClosed = true;
    stopTimer('Timer', timer.#id);
  }

  /** As in Node, an ID can clear its timer only after the program has asked for it. */
  static publishId(timer: Timer): number {
    published.set(timer.#fire, timer);
    return timer.#id;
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

  // In a browser that lacks the symbol, this class is defined before `createGlobals` adds it.
  [Symbol.dispose ?? Symbol.for('nodejs.dispose')](): void {
    Timer.cancel(this);
  }
}

/** The timers whose IDs the program knows, by the callbacks under which they are pending. */
const published = new WeakMap<object, Timer>();

class Immediate extends Timer {}

class Timeout extends Timer {
  refresh(): this {
    Timer.restart(this);
    return this;
  }

  close(): this {
    Timer.cancel(this);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return Timer.publishId(this);
  }
}

function clear(handle: unknown): void {
  const isId = typeof handle === 'number' || typeof handle === 'string';
  const timer = isId ? published.get(current.timers.get(Number(handle))!) : handle;
  if (timer instanceof Timeout) timer.close();
}

export function nextTick(callback: Callback, ...args: unknown[]): void {
  ofType('function', callback, 'callback');
  countStep();
  current.ticks.push(inContext(() => callback(...args)));
}

export const timers = {
  setTimeout: (callback: Callback, ms?: unknown, ...args: unknown[]) =>
    new Timeout(callback, args, warnedDelayOf(ms), 'setTimeout'),
  setInterval: (callback: Callback, ms?: unknown, ...args: unknown[]) =>
    new Timeout(callback, args, warnedDelayOf(ms), 'setInterval'),
  setImmediate: (callback: Callback, ...args: unknown[]) => new Immediate(callback, args, IMMEDIATE_US, 'setImmediate'),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate(handle: unknown): void {
    if (handle instanceof Immediate) Timer.cancel(handle);
  },
  queueMicrotask(callback: () => void): void {
    ofType('function', callback, 'callback');
    countStep();
    current.jobs.push(inContext(callback));
  },
};

const promisify = Symbol.for('nodejs.util.promisify.custom');
const { setTimeout: sleep, setImmediate: immediate } = timerPromises(timers);
Object.assign(timers.setTimeout, { [promisify]: sleep });
Object.assign(timers.setImmediate, { [promisify]: immediate });
