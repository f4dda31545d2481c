// Converts an operation to the three forms in which Node offers it. They differ in how they wait for a sync.
import { abortError, invalidType } from '../errors.ts';
import { popCallback, system } from '../support.ts';
import { calls, syncs } from './calls.ts';
import { absolutePath, bytesOf, type Options, optionsOf, textOf } from './system-call.ts';

type Operation = (...args: never[]) => unknown;
type Done = (error: unknown, ...results: unknown[]) => void;

/** A job of the thread pool waits for up to this many turns of the event loop before it makes its system call. */
const MOST_TURNS = 4;

/** The path of each file that `writeInSteps` is writing, once per call. */
const beingWritten: string[] = [];

export function synchronous(operation: Operation): (...args: unknown[]) => unknown {
  return (...args) => {
    syncs.areBlocking = true;
    return operation(...(args as never[]));
  };
}

function start(operation: Operation, args: readonly unknown[], done: Done): void {
  const hasPath = typeof args[0] !== 'number' && !('fd' in Object(args[0]));
  if (hasPath && operation === calls.writeFile) writeInSteps(args, 'w', done);
  else if (hasPath && operation === calls.appendFile) writeInSteps(args, 'a', done);
  else if (hasPath && operation === calls.readFile) readBesideWrites(args, done);
  else perform(operation, args, done);
}

/** Reports the result in a later event, and only when any sync that the operation has started is complete. */
function perform(operation: Operation, args: readonly unknown[], done: Done): void {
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

/** Performs an operation as a job of the thread pool. */
function step(operation: Operation, args: readonly unknown[], next: Done, mostTurns = MOST_TURNS): void {
  const wait = (turns: number): unknown => {
    if (turns > 0) return setImmediate(wait, turns - 1);
    try {
      return perform(operation, args, next);
    } catch (invalid) {
      return next(invalid);
    }
  };
  wait(1 + Math.floor(system.port.random() * mostTurns));
}

/** If a write of the same file overlaps the read, the read may come before, between or after the steps of that write. */
function readBesideWrites(args: readonly unknown[], done: Done): void {
  perform(calls.readFile, args, (...outcome) => {
    if (beingWritten.includes(absolutePath(args[0]))) step(calls.readFile, args, done, 2 * MOST_TURNS);
    else done(...outcome);
  });
}

/** Opens, writes and closes a file in separate jobs, as Node does, so that a kill or another write can come between. */
function writeInSteps([path, data, given]: readonly unknown[], usualFlag: string, done: Done): void {
  const file = textOf(path);
  let options: Options;
  try {
    options = optionsOf(given as Options | undefined);
  } catch (aborted) {
    if (aborted instanceof TypeError) throw aborted;
    setImmediate(done, aborted);
    return;
  }
  const { encoding, flag = usualFlag, flush, mode, signal } = options;
  const bytes = bytesOf(data, encoding);
  const absolute = absolutePath(path);
  beingWritten.push(absolute);
  const finish = (error: unknown) => {
    beingWritten.splice(beingWritten.indexOf(absolute), 1);
    done(error);
  };
  step(calls.open, [file, flag, mode], (error, fd) => {
    if (error) finish(error);
    else
      step(calls.writeFile, [fd, bytes, { flush }], (failure) =>
        // Node notices an abort only after it has written the data.
        perform(calls.close, [fd], () => finish(failure ?? (signal?.aborted ? abortError(signal) : null))),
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
