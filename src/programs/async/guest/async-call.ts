import type { AwaitSite } from '../port.ts';
import { promises, VirtualPromise } from './promise.ts';
import { current, type ProcessState } from './state.ts';

/**
 * The body of an async function. The bundler compiles `await x` to a `yield` of `x`, the position of the
 * `await`, and 1 if the `await` is in a loop without a fixed length.
 */
type Body = Generator<readonly [value: unknown, ...site: AwaitSite, repeats?: 1], unknown, unknown>;

const MAX_SITES = 10;

/** Calls an async function. */
export function callAsync(receiver: unknown, args: ArrayLike<unknown> | null, start: () => Body): VirtualPromise {
  const call = new AsyncCall();
  const { calls } = current;
  if (calls.entry === null) {
    calls.entry = call;
    calls.isEntryRunning = true;
    call.start(receiver, args, start);
    calls.isEntryRunning = false;
    return call.result;
  }
  if (calls.isEntryRunning) calls.startedByEntry.push(call);
  call.start(receiver, args, start);
  return call.result;
}

/** Returns the calls that are blocking a pending promise, innermost first. */
export function callsBlocking(promise: VirtualPromise): readonly AsyncCall[] {
  const calls = new Set<AsyncCall>();
  for (let call = callOf(promise); call?.awaited != null && !calls.has(call); call = callOf(call.awaited))
    calls.add(call);
  return [...calls].reverse();
}

/** Returns all waiting calls, oldest first, as chains in which each call is awaited by the next. */
export function chainsOfCalls({ calls }: ProcessState): readonly (readonly AsyncCall[])[] {
  const waiting: AsyncCall[] = [];
  for (let call = calls.newest; call !== null; call = call.older) waiting.push(call);
  const awaited = new Set(waiting.map((call) => callOf(call.awaited!)));
  return waiting
    .reverse()
    .filter((call) => !awaited.has(call))
    .map(({ result }) => callsBlocking(result));
}

function callOf(promise: VirtualPromise): AsyncCall | null {
  return promises.sourceOf(promise) as AsyncCall | null;
}

/** One call of an async function. It queues the same promise jobs (microtasks) as a call to a native async function. */
export class AsyncCall {
  readonly result = promises.pending(this);
  awaited: VirtualPromise | null = null;
  /** The neighbours in the list of waiting calls. A linked list costs less for each call than a set. */
  older: AsyncCall | null = null;
  #newer: AsyncCall | null = null;
  #body!: Body;
  #repeats = false;
  #line = 0;
  #column = 0;
  /** The last error that an `await` threw into the body, and the `await` expressions that it has passed through. */
  #thrown: { readonly error: unknown; readonly sites: readonly AwaitSite[] } | null = null;

  get site(): AwaitSite {
    return [this.#line, this.#column];
  }

  get mayWaitForever(): boolean {
    return this.#repeats || promises.isIdleForever(this.awaited!);
  }

  start(receiver: unknown, args: ArrayLike<unknown> | null, start: () => Body): void {
    try {
      this.#body = args === null ? start.call(receiver) : Reflect.apply(start, receiver, args);
      this.#suspend(this.#body.next());
    } catch (error) {
      this.#fail(error);
    }
  }

  readonly #resume = (): void => {
    const value = promises.valueOf(this.awaited!);
    const { calls } = current;
    if (calls.entry === this) Object.assign(calls, { isEntryRunning: true, hasEntryWaited: true, startedByEntry: [] });
    try {
      this.#suspend(promises.outcomeOf(this.awaited!) === 'fulfilled' ? this.#body.next(value) : this.#throw(value));
    } catch (error) {
      this.#fail(error);
    }
    calls.isEntryRunning = false;
  };

  #throw(error: unknown): ReturnType<Body['next']> {
    const before = current.awaitSites.get(error as object) ?? [];
    this.#thrown = { error, sites: before.length < MAX_SITES ? [...before, this.site] : before };
    return this.#body.throw(error);
  }

  #suspend(step: ReturnType<Body['next']>): void {
    if (step.done) {
      this.#end();
      promises.resolve(this.result, step.value);
      return;
    }
    this.#line = step.value[1];
    this.#column = step.value[2];
    this.#repeats = step.value.length > 3;
    const awaited = VirtualPromise.resolve(step.value[0]);
    if (this.awaited === null) {
      const { calls } = current;
      this.older = calls.newest;
      if (this.older !== null) this.older.#newer = this;
      calls.newest = this;
    }
    this.awaited = awaited;
    promises.subscribe(awaited, this.#resume);
  }

  #end(): void {
    if (this.awaited === null) return;
    if (this.older !== null) this.older.#newer = this.#newer;
    if (this.#newer === null) current.calls.newest = this.older;
    else this.#newer.older = this.older;
    this.awaited = this.older = this.#newer = null;
  }

  #fail(error: unknown): void {
    this.#end();
    const thrown = this.#thrown;
    if (thrown !== null && thrown.error === error && Object(error) === error)
      current.awaitSites.set(error as object, thrown.sites);
    promises.reject(this.result, error);
  }
}
