import type { AwaitSite } from '../port.js';
import { promises, VirtualPromise } from './promise.js';
import { current } from './state.js';

/** The body of an async function. The bundler compiles `await x` to a `yield` of `x` and the position of the `await`. */
type Body = Generator<readonly [value: unknown, ...site: AwaitSite], unknown, unknown>;

const MAX_SITES = 10;

/** Calls an async function. */
export function callAsync(receiver: unknown, args: ArrayLike<unknown> | null, start: () => Body): VirtualPromise {
  const call = new AsyncCall();
  call.start(receiver, args, start);
  return call.result;
}

/** Returns the `await` expressions that are blocking a pending promise, innermost first. */
export function sitesBlocking(promise: VirtualPromise): readonly AwaitSite[] {
  const calls = new Set<AsyncCall>();
  for (let call = callOf(promise); call?.awaited != null && !calls.has(call); call = callOf(call.awaited))
    calls.add(call);
  return [...calls].map(({ site }) => site).reverse();
}

function callOf(promise: VirtualPromise): AsyncCall | null {
  return promises.sourceOf(promise) as AsyncCall | null;
}

/** One call of an async function. It queues the same promise jobs (microtasks) as a call to a native async function. */
class AsyncCall {
  readonly result = promises.pending(this);
  awaited: VirtualPromise | null = null;
  #body!: Body;
  #line = 0;
  #column = 0;
  /** The last error that an `await` threw into the body, and the `await` expressions that it has passed through. */
  #thrown: { readonly error: unknown; readonly sites: readonly AwaitSite[] } | null = null;

  get site(): AwaitSite {
    return [this.#line, this.#column];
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
    try {
      this.#suspend(promises.outcomeOf(this.awaited!) === 'fulfilled' ? this.#body.next(value) : this.#throw(value));
    } catch (error) {
      this.#fail(error);
    }
  };

  #throw(error: unknown): ReturnType<Body['next']> {
    const before = current.awaitSites.get(error as object) ?? [];
    this.#thrown = { error, sites: before.length < MAX_SITES ? [...before, this.site] : before };
    return this.#body.throw(error);
  }

  #suspend(step: ReturnType<Body['next']>): void {
    if (step.done) {
      this.awaited = null;
      promises.resolve(this.result, step.value);
      return;
    }
    this.#line = step.value[1];
    this.#column = step.value[2];
    this.awaited = VirtualPromise.resolve(step.value[0]);
    promises.subscribe(this.awaited, this.#resume);
  }

  #fail(error: unknown): void {
    const thrown = this.#thrown;
    if (thrown !== null && thrown.error === error && Object(error) === error)
      current.awaitSites.set(error as object, thrown.sites);
    promises.reject(this.result, error);
  }
}
