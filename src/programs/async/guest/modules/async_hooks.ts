// The runtime carries one immutable map of stores through promise jobs, ticks, timers and sockets.
import { system } from './support.ts';

const { bindContext, context } = system;

type Action = (...args: unknown[]) => unknown;

class AsyncLocalStorage {
  #isEnabled = false;
  readonly #defaultValue: unknown;
  readonly name: string;

  constructor({ defaultValue, name = '' }: { readonly defaultValue?: unknown; readonly name?: string } = {}) {
    this.name = name;
    this.#defaultValue = defaultValue;
  }

  static bind(action: Action): Action {
    return bindContext(action);
  }

  static snapshot(): unknown {
    return bindContext((action: Action, ...args: unknown[]) => action(...args));
  }

  getStore(): unknown {
    const stores = context.get();
    return this.#isEnabled && stores?.has(this) ? stores.get(this) : this.#defaultValue;
  }

  enterWith(store: unknown): void {
    this.#isEnabled = true;
    context.set(new Map(context.get()).set(this, store));
  }

  run(store: unknown, action: Action, ...args: unknown[]): unknown {
    return bindContext(() => {
      this.enterWith(store);
      return action(...args);
    })();
  }

  withScope(store: unknown): object {
    const previous = this.getStore();
    const dispose = () => this.enterWith(previous);
    this.enterWith(store);
    return { dispose, [Symbol.dispose]: dispose };
  }

  exit(action: Action, ...args: unknown[]): unknown {
    return this.run(undefined, action, ...args);
  }

  disable(): void {
    this.#isEnabled = false;
  }
}

class AsyncResource {
  readonly #run = bindContext(Reflect.apply as (action: Action, receiver: unknown, args: unknown[]) => unknown);

  static bind(action: Action, _type?: string, receiver?: unknown): Action {
    return new AsyncResource().bind(action, receiver);
  }

  runInAsyncScope(action: Action, receiver: unknown, ...args: unknown[]): unknown {
    return this.#run(action, receiver, args);
  }

  bind(action: Action, receiver?: unknown): Action {
    const run = this.#run;
    function bound(this: unknown, ...args: unknown[]) {
      return run(action, receiver ?? this, args);
    }
    return Object.defineProperty(bound, 'length', { value: action.length });
  }

  emitDestroy(): this {
    return this;
  }
}

export default { AsyncLocalStorage, AsyncResource };
