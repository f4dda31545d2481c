import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { withoutSecrets } from '../../core/base/text/secrets.ts';
import { childLauncher } from '../../io/package-root.ts';
import { heapLimit } from '../../io/v8.ts';
import { parseSample, SAMPLES_FD } from './heartbeat.ts';
import type { Request, Response } from './messages.ts';
import { WorkerWatchdog } from './worker-watchdog.ts';

/** The start of what V8 prints when it aborts a process that is out of memory. */
const OUT_OF_MEMORY = /<--- Last few GCs --->|FATAL ERROR|# Fatal/;

export interface WorkerOptions {
  /** The heap limit of each worker in megabytes. Default: the heap limit of this process. */
  readonly heapMb?: number;
  /** Gives workers a larger young generation. Such workers run 5 to 10% faster, but use more memory. */
  readonly isLongRunning?: boolean;
}

/**
 * A single worker. Workers are processes instead of threads, because V8 aborts the whole process if a thread allocates
 * too much memory at once.
 */
export class WorkerProcess {
  private readonly child: ChildProcess;
  private readonly watchdog: WorkerWatchdog;
  private readonly onResponse: (response: Response) => void;
  private isOutOfMemory = false;
  private isGone = false;
  /** This field is set from the time of a stop request until the job ends. */
  private stopping: { readonly deadlineMs: number; readonly isUserCode: boolean } | null = null;

  /** The values of the turn counter that samples have shown since the deadline of a stop. */
  private readonly lateTurns = new Set<number>();

  constructor({ heapMb, isLongRunning = false }: WorkerOptions, onResponse: (response: Response) => void) {
    const heapBytes = heapMb === undefined ? heapLimit() : heapMb * 2 ** 20;
    // In a small heap, a large young generation could be promoted all at once and overflow the old generation.
    const semiSpaceMb = Math.min(42, Math.floor(heapBytes / 2 ** 20 / 24));
    const execArgv = [
      ...inheritedFlags(process.execArgv),
      ...(heapMb === undefined ? [] : [`--max-old-space-size=${heapMb}`]),
      ...(isLongRunning || semiSpaceMb < 16 ? [`--max-semi-space-size=${Math.max(1, semiSpaceMb)}`] : []),
    ];
    this.onResponse = onResponse;
    this.watchdog = new WorkerWatchdog(heapBytes, Number(process.env.SPLITBRAIN_HANG_SECONDS) || undefined);
    // Loaded here, because a short command with a built-in protocol starts no worker.
    const { fork } = process.getBuiltinModule('node:child_process');
    // A protocol's output goes to standard error, where it cannot corrupt a report.
    this.child = fork(childLauncher(), ['worker.js'], {
      execArgv,
      serialization: 'advanced',
      stdio: ['ignore', 'pipe', 'pipe', 'ipc', 'pipe'],
    });
    this.child.on('error', ({ message }) => this.lose(message, false));
    this.child.on('message', (response: Response) => this.receive(response));
    // Unlike `exit`, `close` comes after all output has been read.
    this.child.on('close', (code, signal) => this.lose(this.causeOfDeath(code, signal), false));
    this.child.stdout?.on('data', forward);
    this.child.stderr?.on('data', (text: Buffer) => {
      this.isOutOfMemory ||= OUT_OF_MEMORY.test(String(text));
      if (!this.isOutOfMemory) forward(text);
    });
    this.readSamples();
  }

  get isAlive(): boolean {
    return !this.isGone;
  }

  /** Resident memory at the last sample. */
  get bytes(): number {
    return this.watchdog.sample.bytes;
  }

  send(request: Request): void {
    // If the write fails, the worker has died, and `close` reports why.
    if (this.child.connected) this.child.send(request, () => {});
  }

  /** Asks the current job to stop. The worker is killed if it does not react in time. */
  stop(graceMs: number, isUserCode: boolean): void {
    this.stopping = { deadlineMs: performance.now() + graceMs, isUserCode };
    this.lateTurns.clear();
    this.send({ kind: 'stop' });
  }

  async kill(): Promise<void> {
    this.isGone = true;
    if (this.child.pid === undefined || this.child.exitCode !== null || this.child.signalCode !== null) return;
    const exited = new Promise((resolve) => this.child.once('exit', resolve));
    this.child.kill('SIGKILL');
    await exited;
  }

  private receive(response: Response): void {
    if (this.isGone) return;
    if (response.kind !== 'update' && response.kind !== 'notice') this.stopping = null;
    if (response.kind === 'end' && response.end.kind === 'lost') void this.kill();
    this.onResponse(response);
  }

  private lose(reason: string, isRepeatable: boolean): void {
    const isOutOfMemory = this.isOutOfMemory || this.watchdog.isOutOfMemory;
    this.receive({ kind: 'end', end: { kind: 'lost', reason, isRepeatable, ...(isOutOfMemory && { isOutOfMemory }) } });
  }

  private readSamples(): void {
    const samples = this.child.stdio?.[SAMPLES_FD] as Readable | undefined;
    let rest = '';
    samples?.on('error', () => {});
    samples?.on('data', (chunk: Buffer) => {
      const lines = (rest + chunk).split('\n');
      rest = lines.pop()!;
      const reason = lines.map((line) => this.watchdog.check(parseSample(line))).at(-1) ?? null;
      if (reason !== null) this.lose(reason, true);
      else this.enforceStop();
    });
  }

  private enforceStop(): void {
    if (this.stopping === null || this.isGone) return;
    const { suspicion, sample } = this.watchdog;
    const isLate = performance.now() >= this.stopping.deadlineMs;
    if (isLate) this.lateTurns.add(sample.turns);
    // A native program that computes keeps reporting progress, but its event does not end.
    const isComputing = this.lateTurns.size > 2;
    // No deadline applies to user code. After the grace time, the running handler will either return or be reported
    // as hung by the watchdog.
    if (this.stopping.isUserCode && sample.phase === 'events' && !isComputing) {
      if (suspicion !== null && isLate) this.lose(suspicion, true);
    } else if (isLate) {
      void this.kill();
      this.onResponse({ kind: 'end', end: { kind: 'stopped', cause: 'aborted', started: true } });
    }
  }

  private causeOfDeath(code: number | null, signal: NodeJS.Signals | null): string {
    if (this.isOutOfMemory) return 'out of memory';
    if (signal === null) return `the worker exited with code ${code}; does the protocol call process.exit?`;
    return `the worker was killed by ${signal}${signal === 'SIGKILL' ? '; the machine may be out of memory' : ''}`;
  }
}

/** Passes on what a user's code has printed in a worker. */
function forward(text: Buffer): void {
  process.stderr.write(withoutSecrets(String(text), 'program'));
}

/**
 * Returns Node's flags, except those that select the program to run or open a debugger port. Loaders and memory limits
 * are kept.
 */
export function inheritedFlags(flags: readonly string[]): readonly string[] {
  const takesValue = /^(-e|-p|-pe|--eval|--print|--input-type|--inspect-port|--watch-path|--test-reporter)$/;
  const dropped = /^(-e$|-p$|-pe$|--eval|--print|--input-type|--inspect|--watch|--test)/;
  return flags.filter((flag, index) => !dropped.test(flag) && !takesValue.test(flags[index - 1] ?? ''));
}
