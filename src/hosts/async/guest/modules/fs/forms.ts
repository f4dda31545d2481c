// Converts an operation to the three forms in which Node offers it. They differ in how they wait for a sync.
import { invalidType } from '../errors.js';
import { bufferOf, popCallback, system } from '../support.js';
import { calls, syncs } from './calls.js';
import { type Options, optionsOf, textOf } from './system-call.js';

type Operation = (...args: never[]) => unknown;
type Done = (error: unknown, ...results: unknown[]) => void;

/** A job of the thread pool waits for up to this many turns of the event loop before it makes its system call. */
const MOST_TURNS = 4;

export function synchronous(operation: Operation): (...args: unknown[]) => unknown {
  return (...args) => {
    syncs.areBlocking = true;
    return operation(...(args as never[]));
  };
}

/** Reports the result in a later event, and only when any sync that the operation has started is complete. */
function start(operation: Operation, args: readonly unknown[], done: Done): void {
  const isWholeFile = operation === calls.writeFile || operation === calls.appendFile;
  if (isWholeFile && typeof args[0] !== 'number' && !('fd' in Object(args[0]))) {
    writeInSteps(args, operation === calls.writeFile ? 'w' : 'a', done);
    return;
  }
  const before = syncs.last;
  syncs.areBlocking = false;
  try {
    const result = operation(...(args as never[]));
    const { last } = syncs;
    const isDone = () => last === before || last!.isDone;
    system.afterSync(isDone, () => (result === undefined ? done(null) : done(null, result)));
  } catch (error) {
    // Node reports invalid arguments at once.
    if (error instanceof TypeError || error instanceof RangeError) throw error;
    const { last } = syncs;
    system.afterSync(
      () => last === before || last!.isDone,
      () => done(error),
    );
  }
}

/** Opens, writes and closes a file in separate jobs, as Node does, so that a kill or another write can come between. */
function writeInSteps([path, data, given]: readonly unknown[], usualFlag: string, done: Done): void {
  const file = textOf(path);
  let options: Options;
  try {
    options = optionsOf(given as Options | undefined);
  } catch (aborted) {
    setImmediate(done, aborted);
    return;
  }
  const { encoding, flag = usualFlag, flush, mode } = options;
  const bytes = bufferOf(data, encoding);
  const step = (operation: Operation, args: readonly unknown[], next: Done) => {
    const wait = (turns: number): unknown => {
      if (turns > 0) return setImmediate(wait, turns - 1);
      try {
        return start(operation, args, next);
      } catch (invalid) {
        return next(invalid);
      }
    };
    wait(1 + Math.floor(system.port.random() * MOST_TURNS));
  };
  step(calls.open, [file, flag, mode], (error, fd) => {
    if (error) done(error);
    else
      step(calls.writeFile, [fd, bytes, { flush, signal: options.signal }], (failure) =>
        start(calls.close, [fd], () => done(failure)),
      );
  });
}

export function withCallback(operation: Operation): (...args: unknown[]) => void {
  return (...args) => {
    const done = popCallback<Done>(args);
    if (done === undefined) throw invalidType('cb', 'of type function');
    start(operation, args, done);
  };
}

export function promised(operation: Operation): (...args: unknown[]) => Promise<unknown> {
  return (...args) =>
    new Promise((resolve, reject) =>
      start(operation, args, (error, result) => (error ? reject(error) : resolve(result))),
    );
}
