// A program has one thread, so only a timeout or the program itself can end a wait. The engine's waits use real time.
import { current, type ProcessState, replaceInProcesses, unsupported } from './state.ts';
import { timers } from './timers.ts';

type Cells = Int32Array<SharedArrayBuffer>;

interface Waiter {
  readonly buffer: SharedArrayBuffer;
  readonly offset: number;
  end(outcome: string): void;
}

const waitersByProcess = new WeakMap<ProcessState, Set<Waiter>>();
const { wait: nativeWait, notify: nativeNotify } = Atomics;

const offsetOf = (cells: Cells, index: number) => cells.byteOffset + index * cells.BYTES_PER_ELEMENT;
const millisecondsOf = (timeout: unknown) => (Number.isNaN(Number(timeout)) ? Infinity : Number(timeout));

function waitersOfProcess(): Set<Waiter> {
  if (!waitersByProcess.has(current)) waitersByProcess.set(current, new Set());
  return waitersByProcess.get(current)!;
}

function wait(cells: Cells, index: number, expected: number, timeout?: number): string {
  const outcome = nativeWait(cells, index, expected, 0);
  if (outcome === 'timed-out' && millisecondsOf(timeout) > 0) unsupported('Blocking with Atomics.wait');
  return outcome;
}

function waitAsync(cells: Cells, index: number, expected: number, timeout?: number): object {
  const [outcome, ms] = [nativeWait(cells, index, expected, 0), millisecondsOf(timeout)];
  if (outcome === 'not-equal' || ms <= 0) return { async: false, value: outcome };
  const waiters = waitersOfProcess();
  const value = new Promise((resolve) => {
    const end = (result: string) => {
      waiters.delete(waiter);
      timers.clearTimeout(timer);
      resolve(result);
    };
    const waiter = { buffer: cells.buffer, offset: offsetOf(cells, index), end };
    // As in Node, a wait does not keep the process alive.
    const timer = Number.isFinite(ms) ? timers.setTimeout(() => end('timed-out'), ms).unref() : undefined;
    waiters.add(waiter);
  });
  return { async: true, value };
}

function notify(cells: Cells, index: number, count = Infinity): number {
  // The engine checks the arguments.
  nativeNotify(cells, index, count);
  const isOnCell = ({ buffer, offset }: Waiter) => buffer === cells.buffer && offset === offsetOf(cells, index);
  const woken = [...waitersOfProcess()].filter(isOnCell).slice(0, Math.max(0, count));
  for (const { end } of woken) end('ok');
  return woken.length;
}

export function simulateAtomics(): void {
  replaceInProcesses(Atomics, { wait, waitAsync, notify });
}
