import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Signals } from '../../src/cli/signals.ts';

let signals: Signals;
let nowMs = 0;
beforeEach(() => {
  signals = new Signals();
});
afterEach(() => {
  signals.release();
  vi.restoreAllMocks();
});

/** Sends Ctrl-C after a pause, and returns whether the process tried to exit. */
function interrupt(afterMs: number): boolean {
  const exit = vi.spyOn(process, 'exit').mockImplementation((() => undefined) as never);
  exit.mockClear();
  nowMs += afterMs;
  vi.spyOn(performance, 'now').mockReturnValue(nowMs);
  process.emit('SIGINT', 'SIGINT');
  return exit.mock.calls.length > 0;
}

it('aborts at the first signal, ignores a duplicate, and exits at a later one', () => {
  const signal = signals.listen();
  expect(interrupt(2000)).toBe(false);
  expect([signal.aborted, signals.exitCode]).toEqual([true, 130]);
  expect(interrupt(10)).toBe(false);
  expect(interrupt(2000)).toBe(true);
});

it('does not exit while results are being written, but aborts the next phase', () => {
  signals.listen();
  interrupt(2000);
  const next = signals.listen();
  signals.isFinishing = true;
  expect(next.aborted).toBe(false);
  expect([interrupt(2000), next.aborted]).toEqual([false, true]);
  signals.isFinishing = false;
  expect(interrupt(2000)).toBe(true);
});
