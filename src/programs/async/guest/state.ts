import type { AwaitSite, Port } from '../port.ts';
import type { AsyncCall } from './async-call.ts';

// The limit is a step count instead of a time, so that an endless loop fails at the same place on every machine.
const MAX_STEPS = 1_000_000;
const MAX_ITERATIONS = 50_000_000;
/**
 * The number of extra steps allowed after `MAX_STEPS`. The extra steps give a loop the chance to throw the error
 * itself, which produces a better stack trace.
 */
const GRACE_STEPS = 100;

/** An error that ends the run even if the program catches it. */
export interface Fatal {
  readonly error: unknown;
}

/** The program used a feature that is not simulated. */
export class UnsupportedError extends Error {
  /** The module that the user could replace, if there is one. */
  readonly module: string | null;
  /** Whether the real Node.js has the feature. Otherwise, the message gives its own remedy. */
  readonly isOfNode: boolean;

  constructor(message: string, module: string | null, isOfNode: boolean) {
    super(message);
    this.isOfNode = isOfNode;
    this.module = module;
  }
}

/** A queue of callbacks. Its array never shrinks, because emptying and regrowing an array on every event is slow. */
class TaskQueue {
  readonly #tasks: ((() => void) | null)[] = [];
  length = 0;

  push(task: () => void): void {
    this.#tasks[this.length++] = task;
  }

  /** Runs the callbacks, including those that they add, until none is left or the process has ended. */
  drain(state: ProcessState): void {
    for (let at = 0; at < this.length && state.fatal === null; at += 1) {
      const task = this.#tasks[at]!;
      this.#tasks[at] = null;
      state.context = undefined;
      try {
        task();
      } catch (error) {
        state.onUncaught(error);
      }
    }
    this.length = 0;
  }
}

/** The calls of async functions that show how far a program has got. */
class Calls {
  /** The call that evaluates the program's modules and then awaits its main function. */
  entry: AsyncCall | null = null;
  isEntryRunning = false;
  hasEntryWaited = false;
  /** The calls that the entry point has started since its last `await`. */
  startedByEntry: AsyncCall[] = [];
  /** The head of the list of waiting calls. */
  newest: AsyncCall | null = null;
}

/** Counts the promise executors on the stack. */
export const executors = { running: 0 };

/** The event loop of one process. */
export class ProcessState {
  readonly port: Port;
  readonly startUs: number;
  readonly ticks = new TaskQueue();
  readonly jobs = new TaskQueue();
  /** Rejected promises that have no handler yet, with their reasons. */
  readonly unhandled = new Map<object, unknown>();
  /** The `await` expressions through which each error has propagated, innermost first. Stack traces lack them. */
  readonly awaitSites = new WeakMap<object, readonly AwaitSite[]>();
  /** For the error of a socket, an error with the stack of the call that connected the socket. */
  readonly origins = new WeakMap<object, Error>();
  /** A timer that the program has started names the program's own `callback`. */
  readonly timers = new Map<number, (() => void) & { readonly callback?: object }>();
  /** The callbacks in `timers` that repeat. */
  readonly intervals = new WeakSet<object>();
  /** In the body of a test, an error with the caller of each timer that may still check something. Otherwise null. */
  timerOrigins: WeakMap<object, object> | null = null;
  /** In the body of a test, the pending results of `then` that nothing waits for, each with its caller. Otherwise null. */
  floatingPromises: Map<object, object> | null = null;
  /** The bodies that a method such as `text()` is reading to their end. */
  readonly bodiesInReading = new Set<object>();
  /** The sockets and servers that are open. */
  readonly handles = new Set<object>();
  /** The handles and timer callbacks that do not keep the process alive. */
  readonly unreferenced = new WeakSet<object>();
  /** The errors that real Node would not have raised, each mapped to the unsimulated feature that caused it. */
  readonly gaps = new WeakMap<object, string>();
  readonly calls = new Calls();
  /** Whether the program's modules have been evaluated to their end, including any top-level `await`. */
  isLoaded = false;
  context: ReadonlyMap<object, unknown> | undefined;
  onUncaught!: (error: unknown, origin?: string) => void;
  lastTimer = 0;
  steps = 0;
  iterations = 0;
  fatal: Fatal | null = null;
  /** The program's `globalThis`. */
  global: Record<PropertyKey, unknown> = {};

  constructor(port: Port) {
    this.port = port;
    this.startUs = port.now();
  }
}

/**
 * The process that is currently running. All simulated globals act on this process. The value is null between events,
 * when no program is running.
 */
export let current = null as unknown as ProcessState;

/** Makes a process the current one, and returns the previous one. */
export function switchTo(state: ProcessState): ProcessState {
  const previous = current;
  current = state;
  return previous;
}

/** Replaces built-in functions. In a page, the simulator's own code shares this realm, and keeps the native ones. */
export function replaceInProcesses(owner: object, functions: Record<string, (...args: never[]) => unknown>): void {
  for (const [name, replacement] of Object.entries(functions)) {
    const native = Reflect.get(owner, name);
    if (native === undefined) continue;
    Reflect.set(owner, name, (...args: unknown[]) =>
      Reflect.apply(current === null ? native : replacement, owner, args),
    );
  }
}

export function fatal(message: string): never {
  current.fatal ??= { error: new Error(message) };
  throw current.fatal.error;
}

export function unsupported(feature: string, module: string | null = null): never {
  current.fatal ??= { error: new UnsupportedError(`${feature} is not simulated`, module, true) };
  throw current.fatal.error;
}

/** Makes the run inconclusive if the program fails with this error. A program that handles the error continues. */
export function attributeToGap(error: Error, feature: string): void {
  current.gaps.set(error, feature);
}

/** Ends the run as inconclusive. */
export function giveUp(explanation: string): never {
  current.fatal ??= { error: new UnsupportedError(explanation, null, false) };
  throw current.fatal.error;
}

/** Counts a promise job, a `nextTick` callback or a clock read towards the step limit. */
export function countStep(): void {
  if (++current.steps <= MAX_STEPS) return;
  current.iterations = MAX_ITERATIONS;
  if (current.steps > MAX_STEPS + GRACE_STEPS) endlessLoop();
}

/** The bundler inserts a call of this function into every loop. */
export function countIteration(): void {
  if (++current.iterations > MAX_ITERATIONS) endlessLoop();
}

function endlessLoop(): never {
  const work =
    current.steps > MAX_STEPS ? '1 million promise jobs, ticks or clock reads' : '50 million loop iterations';
  fatal(`endless loop: ${work} without waiting for a timer, a message or the disk`);
}
