import type { Turn } from '../../core/runner/turns.ts';

/** What a worker is doing. */
export type Phase = Turn | 'idle';
const PHASES: readonly Phase[] = ['idle', 'events', 'judgement'];

/** The file descriptor on which a worker sends samples, one JSON array per line. */
export const SAMPLES_FD = 4;
const SAMPLE_EVERY_MS = 250;

/** The state of a worker at one moment. */
export interface WorkerSample {
  /** A counter that advances each time a job yields. */
  readonly turns: number;
  readonly phase: Phase;
  /** The CPU time of the process so far. */
  readonly cpuSeconds: number;
  /** Resident memory. */
  readonly bytes: number;
}

export function parseSample(line: string): WorkerSample {
  const [turns, phase, cpuUs, bytes] = JSON.parse(line) as [number, number, number, number];
  return { turns, phase: PHASES[phase]!, cpuSeconds: cpuUs / 1e6, bytes };
}

/**
 * Starts a thread that sends samples to the pool even while a handler blocks the main thread. If the pool's process has
 * exited, the thread kills this process. Jobs do not wait for the thread to start.
 *
 * @returns the function that the main thread calls at each turn
 */
export function startHeartbeat(): (next: Phase) => void {
  const shared = new Int32Array(new SharedArrayBuffer(12));
  // Loaded here, because the pool's process also imports this file but starts no thread.
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  new Worker(sampler, { eval: true, workerData: shared, env: {}, execArgv: [] }).unref();
  return (next) => {
    Atomics.store(shared, 1, PHASES.indexOf(next));
    Atomics.add(shared, 0, 1);
  };
}

/** The thread's code is a string because the bundle has no separate file for it. */
const sampler = `
const { writeSync } = require('node:fs');
const { workerData: shared } = require('node:worker_threads');
for (;;) {
  Atomics.wait(shared, 2, 0, ${SAMPLE_EVERY_MS});
  const { user, system } = process.cpuUsage();
  const sample = [Atomics.load(shared, 0), Atomics.load(shared, 1), user + system, process.memoryUsage.rss()];
  try {
    writeSync(${SAMPLES_FD}, JSON.stringify(sample) + '\\n');
  } catch (error) {
    if (error.code !== 'EAGAIN') process.kill(process.pid, 'SIGKILL');
  }
}`;
