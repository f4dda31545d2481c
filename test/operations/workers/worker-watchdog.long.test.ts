import { describe, expect, it } from 'vitest';
import type { Phase } from '../../../src/operations/workers/heartbeat.ts';
import { WorkerWatchdog } from '../../../src/operations/workers/worker-watchdog.ts';

const HEAP = 2 ** 20;

/** A watchdog with a fake worker. */
function watched() {
  const watchdog = new WorkerWatchdog(HEAP);
  const sample = { turns: 0, phase: 'idle' as Phase, cpuSeconds: 0, bytes: 0 };
  const turn = (phase: Phase) => watchdog.check({ ...Object.assign(sample, { phase, turns: sample.turns + 1 }) });
  const compute = (cpuSeconds: number, bytes = 0) =>
    watchdog.check({ ...Object.assign(sample, { bytes, cpuSeconds: sample.cpuSeconds + cpuSeconds }) });
  return { watchdog, turn, compute };
}

describe('the watchdog', () => {
  it('distinguishes a handler that never returns from a slow one', () => {
    const { turn, compute } = watched();
    turn('events');
    expect(compute(9)).toBeNull();
    turn('events');
    expect(compute(9)).toBeNull();
    expect(compute(1)).toBe('a handler does not return');
  });

  it('detects a handler that blocks without using the CPU', () => {
    const { turn, compute } = watched();
    turn('events');
    expect(Array.from({ length: 401 }, () => compute(0)).at(-1)).toBe('a handler does not return');
  });

  it('gives up sooner on a handler that fills memory', () => {
    const { turn, compute } = watched();
    turn('events');
    expect(compute(4, HEAP)).toBeNull();
    expect(compute(1, HEAP)).toMatch(/^out of memory/);
    turn('judgement');
    expect(compute(10, HEAP)).toBeNull();
  });

  it('suspects only a handler that is still running', () => {
    const { watchdog, turn, compute } = watched();
    turn('events');
    compute(0.25);
    expect(watchdog.suspicion).toBeNull();
    compute(0.25);
    expect(watchdog.suspicion).toMatch(/^a handler had not returned/);
    turn('judgement');
    compute(10);
    expect(watchdog.suspicion).toBeNull();
  });

  it('allows checkers more time, and an idle worker any amount', () => {
    const { turn, compute } = watched();
    turn('judgement');
    expect(compute(299)).toBeNull();
    expect(compute(1)).toBe('checking the run does not finish');
    turn('idle');
    expect(compute(10_000)).toBeNull();
  });
});
