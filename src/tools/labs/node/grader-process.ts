import { type ChildProcess, fork } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { seconds } from '../../../core/base/text/quantities.ts';
import { childLauncher } from '../../../io/package-root.ts';
import { CPU_FD } from './cpu-meter.ts';
import type { GraderMessage, GraderRequest, ScenarioOutcome } from './messages.ts';

/** A submission must reach this limit before a container of 768 MB, Gradescope's default, kills its process. */
const HEAP_MB = 400;
/** A submission that sleeps uses no CPU time, so it is stopped after this multiple of its limit in wall-clock time. */
const WALL_CLOCK_FACTOR = 10;
/** The signals that come from outside the process. A process that exhausts its heap ends with SIGABRT instead. */
const OUTSIDE_SIGNALS: readonly (NodeJS.Signals | null)[] = ['SIGKILL', 'SIGTERM', 'SIGHUP', 'SIGINT'];
const ATTEMPTS = 3;

/**
 * Thrown if an outside signal killed the grader process in every attempt at a scenario. The submission gets no grade.
 */
export class KilledError extends Error {}

export interface GraderSettings {
  readonly workspace: string;
  /** The CPU time limit for loading the submission and for running each seed. */
  readonly timeoutMs: number;
  readonly env: NodeJS.ProcessEnv;
  readonly signal?: AbortSignal | undefined;
  readonly onHint: (text: string) => void;
}

/** Grades scenarios in a separate process, and replaces the process when it hangs or dies. */
export class GraderProcess {
  private readonly settings: GraderSettings;
  private child: ChildProcess | null = null;
  private onCpuTime: (ms: number) => void = () => {};

  constructor(settings: GraderSettings) {
    this.settings = settings;
  }

  /**
   * Returns null if the signal was aborted.
   *
   * @throws KilledError
   */
  async grade(request: GraderRequest): Promise<ScenarioOutcome | null> {
    for (let attempt = 1; !this.settings.signal?.aborted; attempt += 1) {
      const end = await this.attempt(request);
      if (this.settings.signal?.aborted) break;
      if (typeof end !== 'string') return end;
      if (attempt === ATTEMPTS)
        throw new KilledError(`${end} killed the grader process in all ${ATTEMPTS} attempts to run ${request.file}`);
    }
    return null;
  }

  /** Resolves when the process has ended, so that its workspace can be removed. */
  async close(): Promise<void> {
    const { child } = this;
    if (child === null) return;
    if (child.exitCode !== null || child.signalCode !== null) return;
    const exited = new Promise((resolve) => child.once('exit', resolve));
    // A clean exit lets the process stop the programs that it started.
    if (child.connected) child.disconnect();
    const timer = setTimeout(() => child.kill('SIGKILL'), 1000);
    await exited;
    clearTimeout(timer);
  }

  private start(): ChildProcess {
    const { workspace, env } = this.settings;
    // Output is discarded, because a submission may print without limit.
    const child = fork(childLauncher(), ['grader.js'], {
      cwd: workspace,
      env,
      execArgv: [`--max-old-space-size=${HEAP_MB}`],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
    });
    createInterface(child.stdio[CPU_FD] as Readable).on('line', (line) => this.onCpuTime(Number(line)));
    child.once('close', () => {
      this.child = null;
    });
    return child;
  }

  /** Returns the name of the signal if the process was killed from outside. */
  private attempt(request: GraderRequest): Promise<ScenarioOutcome | NodeJS.Signals> {
    const { timeoutMs, signal } = this.settings;
    this.child ??= this.start();
    const { child } = this;
    let outcome: ScenarioOutcome | null = null;
    let running: Extract<GraderMessage, { kind: 'running' }> | null = null;
    let problem: string | null = null;
    const kill = () => child.kill('SIGKILL');
    const giveUp = (why: string) => {
      problem ??= `no result after ${why}`;
      kill();
    };
    const wallMs = Math.min(WALL_CLOCK_FACTOR * timeoutMs, 2 ** 31 - 1);
    const timer = setTimeout(() => giveUp(`${seconds(wallMs * 1000)}; does the code sleep or wait for input?`), wallMs);
    /** The first CPU time that was reported after the latest message. */
    let cpuSinceMs: number | null = null;
    this.onCpuTime = (ms) => {
      cpuSinceMs ??= ms;
      if (ms - cpuSinceMs > timeoutMs) giveUp(`${seconds(timeoutMs * 1000)} of CPU time; is there an infinite loop?`);
    };
    signal?.addEventListener('abort', kill);
    return new Promise<ScenarioOutcome | NodeJS.Signals>((resolve, reject) => {
      const onMessage = (message: GraderMessage | null) => {
        timer.refresh();
        cpuSinceMs = null;
        if (message?.kind === 'running') running = message;
        else if (message?.kind === 'hint') this.settings.onHint(message.text);
        else if (message?.kind === 'outcome') outcome = message.outcome;
        else if (message?.kind === 'done' && outcome !== null && problem === null) finish(outcome);
      };
      const onClose = (code: number | null, killedBy: NodeJS.Signals | null) => {
        if (problem === null && OUTSIDE_SIGNALS.includes(killedBy)) return finish(killedBy!);
        const reason = problem ?? causeOfExit(code, killedBy);
        if (outcome !== null) return finish(outcome);
        if (running === null) return finish({ reason: `The submission does not load: ${reason}`, isUnloadable: true });
        const { kind, ...run } = running;
        finish({ reason, ...run });
      };
      const finish = (end: ScenarioOutcome | NodeJS.Signals) => {
        child.off('message', onMessage).off('close', onClose).off('error', reject);
        resolve(end);
      };
      child.on('message', onMessage).on('close', onClose).on('error', reject);
      // A process that has just died cannot receive the request. Its `close` event follows.
      child.send(request, () => {});
    }).finally(() => {
      clearTimeout(timer);
      this.onCpuTime = () => {};
      signal?.removeEventListener('abort', kill);
    });
  }
}

function causeOfExit(code: number | null, signal: NodeJS.Signals | null): string {
  if (signal !== null) return `the process ended with ${signal}; it may have exceeded ${HEAP_MB} MB of memory`;
  return `the process exited with code ${code}; does the code call process.exit, or throw outside a handler?`;
}
