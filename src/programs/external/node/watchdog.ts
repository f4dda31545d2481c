import { fstatSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { HAS_PROC } from './process-status.ts';

/**
 * The response timeout for a program, in milliseconds. Virtual time is frozen while the simulator waits, so the timeout
 * cannot affect a run that completes.
 */
const PATIENCE_MS = 10_000;
/**
 * The shorter timeout that applies once a program has been killed. By then the scenario has failed, and the remaining
 * seeds would hang too.
 */
const PATIENCE_LEFT_MS = 2000;
/** The limit on standard error output per response. Without it, a program that logs in a loop would fill the disk. */
const MOST_LOGGED = 64 * 2 ** 20;
/** The limit on the resident memory of a program that has not responded for a second. */
const MOST_MEMORY = 2 * 2 ** 30;

/** Indexes into the memory that both threads share. */
const PID = 0;
const DEADLINE = 1;
const LOG = 2;
const KILLED = 3;
const IS_LARGE = 4;
const STARTED = 5;
const NO_PID = 0;

/**
 * Kills an unresponsive program from a second thread. The main thread is blocked in a read, and resumes when the pipe
 * closes.
 */
export class Watchdog {
  private readonly shared = new Int32Array(new SharedArrayBuffer(24));
  private readonly originMs = Date.now();
  /** The current response timeout. */
  patienceMs: number;

  readonly memoryLimit: number;

  constructor(patienceMs = PATIENCE_MS, memoryLimit = MOST_MEMORY) {
    this.memoryLimit = memoryLimit;
    this.patienceMs = patienceMs;
    const workerData = { shared: this.shared, originMs: this.originMs, memoryLimit };
    new Worker(watch, { eval: true, workerData, env: {}, execArgv: [] }).unref();
  }

  /** @param log the file descriptor of the program's standard error */
  begin(pid: number, log: number, patienceMs?: number): void {
    if (this.shared[KILLED] !== NO_PID) this.patienceMs = Math.min(this.patienceMs, PATIENCE_LEFT_MS);
    this.shared[STARTED] = Date.now() - this.originMs;
    this.shared[DEADLINE] = this.shared[STARTED] + (patienceMs ?? this.patienceMs);
    this.shared[LOG] = log;
    Atomics.store(this.shared, PID, pid);
  }

  end(): void {
    Atomics.store(this.shared, PID, NO_PID);
  }

  /** Restores the default response timeout, which is shortened once a program has been killed. */
  reset(): void {
    Atomics.store(this.shared, KILLED, NO_PID);
    this.patienceMs = PATIENCE_MS;
  }

  hasKilled(pid: number): boolean {
    return Atomics.load(this.shared, KILLED) === pid;
  }

  /** Whether the program that was killed last had exceeded the memory limit. */
  get exceededMemory(): boolean {
    return Atomics.load(this.shared, IS_LARGE) === 1;
  }

  /** Returns true if a program has exceeded the limit on standard error output. */
  isFlooded(log: number): boolean {
    return fstatSync(log).size > MOST_LOGGED;
  }
}

/** The thread's code is a string because the bundle has no separate file for it. */
const watch = `
const { fstatSync, readFileSync } = require('node:fs');
const { workerData: { shared, originMs, memoryLimit } } = require('node:worker_threads');
const floods = () => { try { return fstatSync(shared[${LOG}]).size > ${MOST_LOGGED}; } catch { return false; } };
const fromProc = (pid) => /VmRSS:\\s*(\\d+)/.exec(readFileSync('/proc/' + pid + '/status', 'latin1'))[1] * 1024;
const fromPs = (group) => {
  const table = require('node:child_process').execFileSync('ps', ['-A', '-o', 'pgid=', '-o', 'rss='], { encoding: 'latin1' });
  const rows = table.split('\\n').map((row) => row.trim().split(/\\s+/).map(Number));
  return Math.max(...rows.filter(([id]) => id === group).map(([, kilobytes]) => kilobytes * 1024));
};
const resident = ${HAS_PROC ? 'fromProc' : 'fromPs'};
const exceedsMemory = (pid) => { try { return resident(pid) > memoryLimit; } catch { return false; } };
for (;;) {
  Atomics.wait(shared, ${KILLED}, shared[${KILLED}], 100);
  const pid = Atomics.load(shared, ${PID});
  if (pid === ${NO_PID}) continue;
  const isLarge = Date.now() - originMs > shared[${STARTED}] + 1000 && exceedsMemory(pid);
  if (Date.now() - originMs < shared[${DEADLINE}] && !floods() && !isLarge) continue;
  if (Atomics.compareExchange(shared, ${PID}, pid, ${NO_PID}) !== pid) continue;
  Atomics.store(shared, ${IS_LARGE}, Number(isLarge));
  Atomics.store(shared, ${KILLED}, pid);
  try { process.kill(-pid, 'SIGKILL'); } catch {}
}`;
