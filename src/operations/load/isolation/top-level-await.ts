/**
 * Runs a bundle that uses top-level `await` to its end, synchronously, because a node is constructed in a single step.
 * esbuild compiles `await` to calls of `Promise`, and the bundle gets a `Promise` whose jobs this module runs.
 */
import { lowerAwait } from '../../../io/compile/compile.ts';

type Callback = (value: unknown) => unknown;
type Executor = (resolve: Callback, reject: Callback) => unknown;
interface Settlement {
  readonly isFulfilled: boolean;
  readonly value: unknown;
}

const jobs: (() => void)[] = [];

class QueuedPromise {
  outcome: Settlement | null = null;
  private readonly reactions: (() => void)[] = [];

  constructor(executor: Executor) {
    this.follow(executor);
  }

  static resolve(value?: unknown): QueuedPromise {
    return value instanceof QueuedPromise ? value : new QueuedPromise((resolve) => resolve(value));
  }

  // biome-ignore lint/suspicious/noThenProperty: this is a promise
  then(onFulfilled?: Callback, onRejected?: Callback): QueuedPromise {
    return new QueuedPromise((resolve, reject) => {
      const react = () => {
        const { isFulfilled, value } = this.outcome!;
        const handler = isFulfilled ? onFulfilled : onRejected;
        try {
          if (typeof handler === 'function') resolve(handler(value));
          else (isFulfilled ? resolve : reject)(value);
        } catch (error) {
          reject(error);
        }
      };
      (this.outcome === null ? this.reactions : jobs).push(react);
    });
  }

  private follow(executor: Executor): void {
    let isResolved = false;
    const once = (isFulfilled: boolean) => (value: unknown) => {
      if (isResolved) return;
      isResolved = true;
      const then = isFulfilled ? (value as { readonly then?: Executor } | null)?.then : undefined;
      if (typeof then === 'function') jobs.push(() => this.follow(then.bind(value)));
      else {
        this.outcome = { isFulfilled, value };
        jobs.push(...this.reactions);
      }
    };
    try {
      executor(once(true), once(false));
    } catch (error) {
      once(false)(error);
    }
  }
}

// The engine's own implementations of these methods depend only on `this` and `then`.
const { all, allSettled, any, race, reject } = Promise;
Object.assign(QueuedPromise, { all, allSettled, any, race, reject });
Object.assign(QueuedPromise.prototype, { catch: Promise.prototype.catch, finally: Promise.prototype.finally });

/** Thrown if top-level code waits for something other than the submission's own code. */
export class UnfinishedAwait extends Error {
  constructor() {
    super(
      "A submission's top-level await cannot wait for a timer or for Node. It may wait only for the submission's own code.",
    );
  }
}

/** Returns a function body that runs `code` by calling `__finish`, which must be bound to `finish`. */
export async function withoutAwait(code: string): Promise<string> {
  const lowered = await lowerAwait(`return (async () => {\n${code}\n})();`);
  return `__finish((Promise) => {\n${lowered.code}\n});`;
}

/** @throws the error that the code throws, or UnfinishedAwait */
export function finish(start: (promise: typeof QueuedPromise) => QueuedPromise): void {
  jobs.length = 0;
  const promise = start(QueuedPromise);
  for (const job of jobs) job();
  if (promise.outcome === null) throw new UnfinishedAwait();
  if (!promise.outcome.isFulfilled) throw promise.outcome.value;
}
