// The bundler compiles an async generator to an ordinary generator, and `for await` to a loop, and leaves the rest to
// these functions. They take the place of its own helpers, which skip a part of `finally` and lack `asyncDispose`.

type Method = 'next' | 'throw' | 'return';
type Step = IteratorResult<unknown>;
type Settle = (value: never) => void;

const METHODS: readonly Method[] = ['next', 'throw', 'return'];

/** What the body of an async generator yields in place of an `await`. */
export class Awaiting {
  readonly operand: unknown;
  /** Whether the operand is the next step of a `yield*`. */
  readonly isDelegated: boolean;

  constructor(operand: unknown, isDelegated = false) {
    this.operand = operand;
    this.isDelegated = isDelegated;
  }
}

/** Calls an async generator function. */
export function callAsyncGenerator(receiver: unknown, args: ArrayLike<unknown> | null, start: () => Generator): object {
  const body: Generator = Reflect.apply(start, receiver, args ?? []);
  /** Settles after the last request, if one is in progress. */
  let queue: Promise<void> | null = null;

  function resume(method: Method, sent: unknown, resolve: (step: Step) => void, reject: Settle): void {
    try {
      const { value, done } = body[method](sent);
      const proceed = (result: unknown) => {
        if (!(value instanceof Awaiting)) resolve({ value: result, done } as Step);
        // A `return` that is passed through `yield*` continues once the inner generator has finished.
        else resume(value.isDelegated && method === 'return' ? 'return' : 'next', result, resolve, reject);
      };
      Promise.resolve(value instanceof Awaiting ? value.operand : value)
        .then(proceed)
        .catch((error) => resume('throw', error, resolve, reject));
    } catch (error) {
      reject(error as never);
    }
  }

  function request(method: Method, sent?: unknown): Promise<Step> {
    const step = new Promise<Step>((resolve, reject) => {
      const run = () => resume(method, sent, resolve, reject);
      if (queue === null) run();
      else queue.then(run);
    });
    const release = () => {
      if (queue === settled) queue = null;
    };
    const settled: Promise<void> = step.then(release, release);
    queue = settled;
    return step;
  }

  const generator = {
    next: (value?: unknown) => request('next', value),
    throw: (error?: unknown) => request('throw', error),
    return: (value?: unknown) => request('return', value),
    [Symbol.asyncIterator]: (): object => generator,
    [Symbol.asyncDispose]: () => request('return'),
  };
  return generator;
}

/** Adapts the operand of `yield*`, so that the compiled body alternately awaits a step and passes it on. */
export function delegateTo(source: Partial<AsyncIterable<unknown> & Iterable<unknown>>): Iterable<unknown> {
  const openAsync = source[Symbol.asyncIterator];
  const inner = openAsync == null ? source[Symbol.iterator]!() : openAsync.call(source);
  let isWaiting = false;
  const awaitStep = (method: Method, sent: unknown): Step => {
    isWaiting = !isWaiting;
    if (isWaiting) {
      const step = new Promise((resolve) => resolve(requireObject(inner[method]!(sent))));
      return { done: false, value: new Awaiting(step, true) };
    }
    if (method === 'throw') throw sent;
    const { done, value } = sent as Step;
    return { done, value } as Step;
  };
  const adapter: Partial<Record<Method, (sent: unknown) => unknown>> = {
    throw(error) {
      throw error;
    },
  };
  for (const method of METHODS.filter((each) => each in inner))
    adapter[method] = (sent) => (openAsync == null ? inner[method]!(sent) : awaitStep(method, sent));
  return { [Symbol.iterator]: () => adapter as Iterator<unknown> };
}

/** Returns the iterator that `for await` uses. The values of a synchronous iterator are awaited. */
export function asyncIteratorOf(source: Partial<AsyncIterable<unknown> & Iterable<unknown>>): object {
  const openAsync = source[Symbol.asyncIterator];
  if (openAsync) return openAsync.call(source);
  const inner = source[Symbol.iterator]!();
  const awaiting = (method: Method) => (sent: unknown) =>
    new Promise((resolve, reject) => {
      const { value, done } = inner[method]!(sent);
      Promise.resolve(value).then((settled) => resolve({ value: settled, done }), reject);
    });
  return { next: awaiting('next'), ...(inner.return && { return: awaiting('return') }) };
}

function requireObject(step: unknown): unknown {
  if (Object(step) !== step) throw new TypeError(`Iterator result ${String(step)} is not an object`);
  return step;
}
