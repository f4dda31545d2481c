/** Replaces the engine's class, which awaits outside the simulated process. */
export class AsyncDisposableStack {
  #callbacks: (() => unknown)[] | null = [];

  get disposed(): boolean {
    return this.#callbacks === null;
  }

  defer(callback: () => unknown): void {
    if (typeof callback !== 'function') throw new TypeError(`${String(callback)} is not a function`);
    this.#pending().push(callback);
  }

  adopt<Value>(value: Value, dispose: (value: Value) => unknown): Value {
    this.defer(dispose.bind(undefined, value));
    return value;
  }

  use(value: (AsyncDisposable & Disposable) | null | undefined): unknown {
    this.defer(value == null ? () => {} : (value[Symbol.asyncDispose] ?? value[Symbol.dispose])?.bind(value));
    return value;
  }

  move(): AsyncDisposableStack {
    const moved = new AsyncDisposableStack();
    moved.#callbacks = this.#pending();
    this.#callbacks = null;
    return moved;
  }

  async disposeAsync(): Promise<void> {
    const callbacks = this.#callbacks ?? [];
    this.#callbacks = null;
    const errors: unknown[] = [];
    for (const callback of callbacks.reverse()) {
      try {
        await callback();
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors.reduce(suppress);
  }

  #pending(): (() => unknown)[] {
    if (this.#callbacks === null) throw new ReferenceError('The AsyncDisposableStack is already disposed');
    return this.#callbacks;
  }
}

function suppress(suppressed: unknown, error: unknown): Error {
  return new SuppressedError(error, suppressed, 'An error was suppressed during disposal');
}
