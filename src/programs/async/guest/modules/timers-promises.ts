import { abortError } from './errors.js';

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

const withRef = (timer: { unref(): unknown }, options?: Options) => (options?.ref === false ? timer.unref() : timer);

function wait<Value>(start: (done: () => void) => unknown, value: Value, { signal }: Options = {}): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = start(() => {
      signal?.removeEventListener('abort', onAbort);
      resolve(value);
    });
    const onAbort = () => {
      clearTimeout(timer as NodeJS.Timeout);
      reject(abortError(signal!));
    };
    if (signal?.aborted) onAbort();
    else signal?.addEventListener('abort', onAbort);
  });
}

const sleep = (ms?: number, value?: unknown, options?: Options) =>
  wait((done) => withRef(setTimeout(done, ms), options), value, options);
const immediate = (value?: unknown, options?: Options) =>
  wait((done) => withRef(setImmediate(done), options), value, options);

async function* interval(ms?: number, value?: unknown, options?: Options): AsyncGenerator<unknown> {
  let due = 0;
  let wake = () => {};
  const timer = setInterval(() => {
    due += 1;
    wake();
  }, ms);
  withRef(timer, options);
  const untilDue = (done: () => void) => {
    wake = done;
  };
  try {
    for (; ; due -= 1) {
      if (due === 0 || options?.signal?.aborted) await wait(untilDue, undefined, options);
      yield value;
    }
  } finally {
    clearInterval(timer);
  }
}

export default {
  setTimeout: sleep,
  setImmediate: immediate,
  setInterval: interval,
  scheduler: { wait: (ms: number, options?: Options) => sleep(ms, undefined, options), yield: () => immediate() },
};
