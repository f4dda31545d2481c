import type { EventEmitter } from 'node:events';
import { abortError } from './errors.ts';
import { system } from './support.ts';

type Source = EventEmitter | EventTarget;
type Listener = (...args: unknown[]) => void;

/** Adds a listener, and returns the function that removes it. */
function listen(source: Source, event: string, listener: Listener, method: 'on' | 'once' = 'on'): () => void {
  if ('on' in source) {
    source[method](event, listener);
    return () => source.removeListener(event, listener);
  }
  source.addEventListener(event, listener);
  return () => source.removeEventListener(event, listener);
}

/** Replaces the polyfill's `once`, which ignores the `signal` option and would wait forever. */
function once(source: Source, name: string, options?: { readonly signal?: AbortSignal }) {
  system.responses.noteEndWait(source, once, name);
  return new Promise<unknown[]>((resolve, reject) => {
    const signal = options?.signal;
    if (signal?.aborted) throw abortError(signal);
    const removers: (() => void)[] = [];
    function settleOn(target: Source, event: string, settle: Listener): void {
      const listener: Listener = (...args) => {
        for (const remove of removers) remove();
        settle(...args);
      };
      removers.push(listen(target, event, listener, 'once'));
    }
    settleOn(source, name, (...args) => resolve(args));
    if (name !== 'error' && 'on' in source) settleOn(source, 'error', reject);
    if (signal) settleOn(signal, 'abort', () => reject(abortError(signal)));
  });
}

interface OnOptions {
  readonly signal?: AbortSignal;
  /** The events that end the iteration. */
  readonly close?: readonly string[];
  /** The source is paused while more events than this are buffered, until fewer than `lowWaterMark` are. */
  readonly highWaterMark?: number;
  readonly lowWaterMark?: number;
}

type Step = IteratorResult<unknown[], undefined>;

/** `events.on`, which the polyfill lacks. Events that precede an error or the end are still delivered. */
function on(source: Source, name: string, options: OnOptions = {}): AsyncIterableIterator<unknown[]> {
  const { signal, close = [], highWaterMark = Number.POSITIVE_INFINITY, lowWaterMark = 1 } = options;
  if (signal?.aborted) throw abortError(signal);
  const stream = source as unknown as { pause(): void; resume(): void };
  const buffered: unknown[][] = [];
  const waiting: { resolve(step: Step): void; reject(error: unknown): void }[] = [];
  let failure: { readonly error: unknown } | null = null;
  let [isPaused, isFinished] = [false, false];

  function onEvent(...value: unknown[]): void {
    if (waiting.length > 0) waiting.shift()!.resolve({ value, done: false });
    else if (buffered.push(value) > highWaterMark && !isPaused) {
      isPaused = true;
      stream.pause();
    }
  }

  function finish(): Promise<Step> {
    [isPaused, isFinished] = [false, true];
    for (const remove of removers.splice(0)) remove();
    for (const { resolve } of waiting.splice(0)) resolve({ value: undefined, done: true });
    return Promise.resolve({ value: undefined, done: true });
  }

  function fail(error: unknown): void {
    if (waiting.length > 0) waiting.shift()!.reject(error);
    else failure = { error };
    finish();
  }

  function next(): Promise<Step> {
    const value = buffered.shift();
    if (value !== undefined) {
      if (isPaused && buffered.length < lowWaterMark) {
        isPaused = false;
        stream.resume();
      }
      return Promise.resolve({ value, done: false });
    }
    const unreported = failure;
    failure = null;
    if (unreported !== null) return Promise.reject(unreported.error);
    return isFinished ? finish() : new Promise((resolve, reject) => waiting.push({ resolve, reject }));
  }

  const removers = [listen(source, name, onEvent), ...close.map((event) => listen(source, event, finish))];
  if (name !== 'error' && 'on' in source) removers.push(listen(source, 'error', fail));
  if (signal) removers.push(listen(signal, 'abort', () => fail(abortError(signal))));
  const iterator = { next, return: finish, throw: fail as never, [Symbol.asyncIterator]: () => iterator };
  return iterator;
}

const Emitter = require('events/events.js');
const errorMonitor = Symbol('events.errorMonitor');
const { init, prototype } = Emitter;
const { emit } = prototype;

prototype.emit = function (this: EventEmitter, event: string | symbol, ...args: unknown[]) {
  if (event === 'error') emit.call(this, errorMonitor, ...args);
  return emit.call(this, event, ...args);
};

// Node's constructor passes its options to this function, but the polyfill's does not.
function EventEmitterWithOptions(this: EventEmitter, options?: object): void {
  init.call(this);
  system.refuseOptions('EventEmitter', options);
}
Object.defineProperties(EventEmitterWithOptions, Object.getOwnPropertyDescriptors(Emitter));
prototype.constructor = EventEmitterWithOptions;

function addAbortListener(signal: AbortSignal, listener: Listener): object {
  if (signal.aborted) queueMicrotask(listener);
  else signal.addEventListener('abort', listener, { once: true });
  return { [Symbol.dispose]: () => signal.removeEventListener('abort', listener) };
}

export default Object.assign(EventEmitterWithOptions, {
  EventEmitter: EventEmitterWithOptions,
  errorMonitor,
  captureRejectionSymbol: Symbol.for('nodejs.rejection'),
  on,
  once,
  addAbortListener,
  getEventListeners: (source: Source, name: string) =>
    'listeners' in source ? source.listeners(name) : system.listenersOf(source, name),
  getMaxListeners: (source: Source) => ('getMaxListeners' in source ? source.getMaxListeners() : 10),
  setMaxListeners(limit: number, ...sources: Source[]) {
    for (const source of sources) if ('setMaxListeners' in source) source.setMaxListeners(limit);
  },
});
