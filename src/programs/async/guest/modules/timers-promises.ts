import { checkArguments, type Options, timerPromises, wait } from './timer-waits.ts';

const { setTimeout: sleep, setImmediate: immediate } = timerPromises(globalThis);

async function* interval(ms?: number, value?: unknown, options: Options = {}): AsyncGenerator<unknown> {
  checkArguments(ms, options);
  let due = 0;
  let wake = () => {};
  const timer = setInterval(() => {
    due += 1;
    wake();
  }, ms);
  if (options.ref === false) timer.unref();
  const untilDue = (done: () => void): undefined => {
    wake = done;
  };
  try {
    for (; ; due -= 1) {
      if (due === 0 || options.signal?.aborted) await wait(untilDue, undefined, options);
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
