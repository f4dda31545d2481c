// Converts an operation to the three forms in which Node offers it. They differ in how they wait for a sync.
import { invalidType } from '../errors.js';
import { popCallback, system } from '../support.js';
import { syncs } from './calls.js';

type Operation = (...args: never[]) => unknown;
type Done = (error: unknown, ...results: unknown[]) => void;

export function synchronous(operation: Operation): (...args: unknown[]) => unknown {
  return (...args) => {
    const before = syncs.last;
    syncs.areBlocking = true;
    const result = operation(...(args as never[]));
    if (syncs.last !== before) system.port.blockUntil(syncs.last!);
    return result;
  };
}

/** Reports the result in a later event, and only when any sync that the operation has started is complete. */
function start(operation: Operation, args: readonly unknown[], done: Done): void {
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
    setImmediate(done, error);
  }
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
