/** Detects two common slips with timers: real ones, and simulated ones whose delays are given in milliseconds. */

import type { Host } from '../../../core/sim/node.ts';
import { StrayWork } from '../../../operations/workers/user-code-guard.ts';

/** No message in a lab is faster than this. */
const SHORT_US = 1000;
/** A single short delay may be a random offset, so a hint needs this many, and no longer delay before them. */
const SHORT_DELAYS = 10;

/** Returns a function that watches the timers of a node. It calls `onHint` at most once for each name. */
export function shortTimerWatch(onHint: (text: string) => void): (host: Host) => void {
  const counts = new Map<string, number>();
  return (host) => {
    const { setTimer } = host;
    host.setTimer = (name, delayUs, about) => {
      setTimer.call(host, name, delayUs, about);
      const count = counts.get(name) ?? 0;
      // A delay of 0 or 1 means "as soon as possible" in any unit.
      if (count === SHORT_DELAYS || delayUs <= 1) return;
      counts.set(name, delayUs < SHORT_US ? count + 1 : SHORT_DELAYS);
      if (delayUs < SHORT_US && count + 1 === SHORT_DELAYS)
        onHint(
          `The timer ${name} was set to ${delayUs} µs. Is that intended? Times are in microseconds, so 100 ms is 100_000.`,
        );
    };
  };
}

/**
 * Returns what the real timers and promises that `run` starts throw. The timers fire at once, so that the result depends
 * neither on their delays nor on the machine.
 */
export async function strayErrorsOf(run: () => Promise<unknown>): Promise<readonly unknown[]> {
  const errors: unknown[] = [];
  const onError = (error: unknown) => errors.push(error);
  const real = { setTimeout, setInterval };
  const atOnce = (callback: () => void, _delay?: number, ...args: []) => real.setTimeout(callback, 0, ...args);
  const strayWork = new StrayWork();
  process.on('uncaughtException', onError);
  Object.assign(globalThis, { setTimeout: atOnce, setInterval: atOnce });
  try {
    await run();
  } finally {
    Object.assign(globalThis, real);
    await strayWork.drain();
    process.off('uncaughtException', onError);
  }
  return errors;
}
