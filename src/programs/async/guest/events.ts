import { uptimeUs } from './clock.ts';
import { integer, UINT32_MAX } from './modules/validate.ts';
import { timers } from './timers.ts';

// The host's own classes cannot be shared with a program, because they use real timers and promises.

const LEGACY_CODES: Readonly<Record<string, number>> = {
  InvalidCharacterError: 5,
  AbortError: 20,
  TimeoutError: 23,
  DataCloneError: 25,
};

export class DOMException extends Error {
  constructor(message = '', name = 'Error') {
    super(message);
    this.name = name;
  }

  get code(): number {
    return LEGACY_CODES[this.name] ?? 0;
  }
}

/**
 * Creates a timeout error without a stack trace. Capturing one is slow, and it would show only the runtime's frames.
 */
export function timeoutError(message: string): DOMException {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 0;
  const error = new DOMException(message, 'TimeoutError');
  Error.stackTraceLimit = limit;
  return error;
}

interface EventInit {
  readonly bubbles?: boolean;
  readonly cancelable?: boolean;
  readonly composed?: boolean;
}

export class Event {
  readonly type: string;
  target: EventTarget | null = null;
  defaultPrevented = false;
  readonly #init: EventInit;
  readonly #timeStamp = uptimeUs() / 1000;

  constructor(type: string, init?: EventInit | null) {
    this.type = type;
    this.#init = { ...init };
  }

  // These are accessors, as in Node, so that they are not part of an event's JSON.
  get bubbles(): boolean {
    return Boolean(this.#init.bubbles);
  }

  get cancelable(): boolean {
    return Boolean(this.#init.cancelable);
  }

  get composed(): boolean {
    return Boolean(this.#init.composed);
  }

  get timeStamp(): number {
    return this.#timeStamp;
  }

  get currentTarget(): EventTarget | null {
    return this.target;
  }

  get srcElement(): EventTarget | null {
    return this.target;
  }

  get returnValue(): boolean {
    return !this.defaultPrevented;
  }

  preventDefault(): void {
    this.defaultPrevented = this.cancelable;
  }
}

export class CustomEvent extends Event {
  readonly detail: unknown;

  constructor(type: string, options?: EventInit & { readonly detail?: unknown }) {
    super(type, options);
    this.detail = options?.detail ?? null;
  }
}

type Listener = ((event: Event) => void) | { handleEvent(event: Event): void };

/** Implements `events.getEventListeners`. */
export let listenersOf: (target: object, type: string) => readonly Listener[];

export class EventTarget {
  #entries: readonly { readonly type: string; readonly listener: Listener; readonly once: boolean }[] = [];

  static {
    listenersOf = (target, type) =>
      (target as EventTarget).#entries.filter((each) => each.type === type).map(({ listener }) => listener);
  }

  addEventListener(type: string, listener: Listener, options?: { once?: boolean; signal?: AbortSignal }): void {
    if (options?.signal?.aborted || this.#entries.some((each) => each.type === type && each.listener === listener))
      return;
    this.#entries = [...this.#entries, { type, listener, once: options?.once === true }];
    options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener));
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#entries = this.#entries.filter((each) => each.type !== type || each.listener !== listener);
  }

  dispatchEvent(event: Event): boolean {
    event.target = this;
    for (const entry of this.#entries) {
      const { type, listener, once } = entry;
      if (type !== event.type || !this.#entries.includes(entry)) continue;
      if (once) this.removeEventListener(type, listener);
      if (typeof listener === 'function') listener.call(this, event);
      else listener.handleEvent(event);
    }
    return !event.defaultPrevented;
  }
}

export class AbortSignal extends EventTarget {
  aborted = false;
  reason: unknown;
  onabort: ((event: Event) => void) | null = null;

  get [Symbol.toStringTag](): string {
    return 'AbortSignal';
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  static timeout(ms: number): AbortSignal {
    const signal = new AbortSignal();
    const expire = () => abort(signal, timeoutError('The operation was aborted due to timeout'));
    timers.setTimeout(expire, integer(ms, 'delay', 0, UINT32_MAX)).unref();
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal();
    for (const each of signals) {
      if (each.aborted) abort(signal, each.reason);
      else each.addEventListener('abort', () => abort(signal, each.reason), { signal });
    }
    return signal;
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  abort(reason?: unknown): void {
    abort(this.signal, reason);
  }
}

function abort(signal: AbortSignal, reason: unknown): void {
  if (signal.aborted) return;
  signal.aborted = true;
  signal.reason = reason === undefined ? new DOMException('This operation was aborted', 'AbortError') : reason;
  const event = Object.assign(new Event('abort'), { target: signal });
  signal.onabort?.(event);
  signal.dispatchEvent(event);
}
