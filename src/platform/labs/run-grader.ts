import { fork } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { packageRoot } from '../files/package-root.js';
import { CPU_FD } from './cpu-meter.js';
import type { GraderMessage, GraderRequest, ScenarioOutcome } from './messages.js';
import { SubmissionError } from './workspace.js';

const HEAP_MB = 1024;
/** A submission that sleeps uses no CPU time, so it is stopped after this multiple of its limit in wall-clock time. */
const WALL_CLOCK_FACTOR = 10;

export interface GraderPlan extends GraderRequest {
  readonly workspace: string;
  /** The CPU time limit for loading the submission and for running each seed. */
  readonly timeoutMs: number;
  readonly env: NodeJS.ProcessEnv;
  readonly signal: AbortSignal | undefined;
  readonly onScenario: () => void;
}

/**
 * Runs scenarios in a separate process. If the process hangs or dies, the current scenario fails and a new process runs
 * the remaining scenarios. Returns fewer outcomes than files only if the signal was aborted.
 *
 * @throws SubmissionError if the submission cannot be loaded
 */
export async function runGrader(plan: GraderPlan): Promise<readonly ScenarioOutcome[]> {
  const outcomes: ScenarioOutcome[] = [];
  while (outcomes.length < plan.files.length && !plan.signal?.aborted)
    outcomes.push(...(await runProcess({ ...plan, files: plan.files.slice(outcomes.length) })));
  return outcomes;
}

function runProcess(plan: GraderPlan): Promise<readonly ScenarioOutcome[]> {
  const { files, seeds, workspace, timeoutMs, env, signal } = plan;
  // Output is discarded, because a submission may print without limit.
  const child = fork(join(packageRoot(), 'dist/grader.js'), [JSON.stringify({ files, seeds })], {
    cwd: workspace,
    env,
    execArgv: [`--max-old-space-size=${HEAP_MB}`],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
  });
  const outcomes: ScenarioOutcome[] = [];
  let current: ScenarioOutcome | null = null;
  let seed: number | null = null;
  let isLoaded = false;
  let problem: string | null = null;
  const kill = () => child.kill('SIGKILL');
  const giveUp = (why: string) => {
    problem ??= `no result after ${why}`;
    kill();
  };
  const wallMs = Math.min(WALL_CLOCK_FACTOR * timeoutMs, 2 ** 31 - 1);
  const timer = setTimeout(() => giveUp(`${wallMs / 1000} s; does the code sleep or wait for input?`), wallMs);
  /** The first CPU time that was reported after the latest message. */
  let cpuSinceMs: number | null = null;
  createInterface(child.stdio[CPU_FD] as Readable).on('line', (line) => {
    cpuSinceMs ??= Number(line);
    if (Number(line) - cpuSinceMs > timeoutMs) giveUp(`${timeoutMs / 1000} s of CPU time; is there an infinite loop?`);
  });
  signal?.addEventListener('abort', kill);
  const finishScenario = (outcome: ScenarioOutcome) => {
    outcomes.push(outcome);
    current = null;
    seed = null;
    plan.onScenario();
  };
  child.on('message', (message: GraderMessage | null) => {
    timer.refresh();
    cpuSinceMs = null;
    if (message?.kind === 'loaded') isLoaded = true;
    else if (message?.kind === 'invalid') problem = message.problem;
    else if (message?.kind === 'seed') seed = message.seed;
    else if (message?.kind === 'outcome') current = message.outcome;
    else if (message?.kind === 'next' && current !== null) finishScenario(current);
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, killedBy) => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', kill);
      if (signal?.aborted || outcomes.length >= files.length) return resolve(outcomes);
      const reason = problem ?? causeOfExit(code, killedBy);
      if (!isLoaded) return reject(new SubmissionError(`The submission does not load: ${reason}`));
      const text = seed === null ? '' : `Reproduce: npx splitbrain run ${files[outcomes.length]} --seed ${seed}`;
      finishScenario(current ?? { passed: false, reason, seed, text: `${reason}\n${text}`, order: null });
      resolve(outcomes);
    });
  });
}

function causeOfExit(code: number | null, signal: NodeJS.Signals | null): string {
  if (signal !== null) return `the process was killed by ${signal}; it may have exceeded ${HEAP_MB} MB of memory`;
  return `the process exited with code ${code}; does the code call process.exit, or throw outside a handler?`;
}
