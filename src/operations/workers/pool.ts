import { UsageError } from '../../core/options/usage-error.ts';
import { userCode } from '../../io/process-state.ts';
import type { JobEnd } from '../jobs/job.ts';
import type { Subject, SubjectOrigin } from '../jobs/subject.ts';
import type { Counted } from '../sweeps/coverage/counts.ts';
import { cpuLimit } from './cpu-limit.ts';
import type { JobOptions } from './drive.ts';
import type { LoadRequest, Request, Response } from './messages.ts';
import type { InputOf, NamedJob, ResultOf, SubjectOf, UpdateOf } from './named-job.ts';
import { type WorkerOptions, WorkerProcess } from './process.ts';

const GRACE_MS = 1000;
/** A killed worker loses its coverage, and a worker that is still starting reacts late on a busy machine. */
const COVERAGE_GRACE_MS = 15_000;

/** Options of a `WorkerPool`. */
export interface PoolOptions extends WorkerOptions {
  /** The maximum number of workers. Default: the number of cores. */
  readonly size?: number;
}

interface Task {
  readonly request: Request;
  readonly onUpdate: (update: object, bytes: number) => void;
  readonly settle: (end: JobEnd<unknown> | Error) => void;
}

/**
 * Worker processes that run jobs in the order of submission. Workers start on demand and stay alive until `close`. A worker
 * that exits, hangs or runs out of memory loses only its current job.
 */
export class WorkerPool {
  readonly size: number;
  /** @internal Applies to workers that start from now on. */
  isLongRunning: boolean;
  /** @internal Makes the workers that start from now on measure the coverage of user code. */
  measuresCoverage?: true;
  private started = 0;
  private readonly unfinished = new Set<Promise<unknown>>();
  private readonly options: PoolOptions;
  /** Each worker with its current task. */
  private readonly workers = new Map<WorkerProcess, Task | null>();
  /** Workers that do the same work at the same time send equal notices. */
  private readonly notices = new Set<string>();
  private queue: Task[] = [];
  private isClosed = false;

  constructor(options: PoolOptions = {}) {
    this.options = options;
    this.isLongRunning = options.isLongRunning ?? false;
    this.size = options.size ?? cpuLimit();
  }

  /** @internal Whether no worker has been started yet. */
  static isUnused(pool: WorkerPool): boolean {
    return pool.started === 0;
  }

  /** Runs a job on the next free worker. Rejects only if the job throws a `UsageError`, or if `onUpdate` throws. */
  run<Named extends NamedJob>(
    job: Named,
    subject: SubjectOf<Named>,
    input: InputOf<Named>,
    options: JobOptions<Named> = {},
  ): Promise<JobEnd<ResultOf<Named>>> {
    const { signal, onUpdate, maxBytes, isUrgent, graceMs = GRACE_MS } = options;
    if (this.isClosed || signal?.aborted) return Promise.resolve(stopped(false));
    const target: Subject | null = subject;
    const ending = new Promise<JobEnd<ResultOf<Named>>>((resolve, reject) => {
      const waitMs = this.measuresCoverage ? Math.max(graceMs, COVERAGE_GRACE_MS) : graceMs;
      const abort = () => this.stop(task, waitMs, target?.isUserCode ?? false);
      const task: Task = {
        request: { kind: 'run', job: job.name, subject: target && loadRequest(target), input, maxBytes },
        onUpdate: (update, bytes) => onUpdate?.(update as UpdateOf<Named>, bytes),
        settle: (end) => {
          signal?.removeEventListener('abort', abort);
          if (end instanceof Error) reject(end);
          else resolve(end as JobEnd<ResultOf<Named>>);
        },
      };
      signal?.addEventListener('abort', abort, { once: true });
      if (isUrgent) this.queue.unshift(task);
      else this.queue.push(task);
      this.assign();
    });
    this.unfinished.add(ending);
    return ending.finally(() => this.unfinished.delete(ending));
  }

  /**
   * Starts a worker and makes it load a scenario, so that the worker and the calling thread load the scenario
   * concurrently.
   */
  preload(origin: SubjectOrigin): void {
    if (!this.isClosed) this.freeWorker()?.send({ kind: 'preload', subject: loadRequest(origin) });
  }

  /** @internal Collects the coverage of the workers, after the last job. A worker that has died has lost its counts. */
  static async takeCoverage(
    pool: WorkerPool,
  ): Promise<{ readonly counts: readonly Counted[]; readonly problems: readonly string[] }> {
    // A job that was cancelled may still be ending.
    await Promise.allSettled(pool.unfinished);
    const request = { kind: 'take-coverage' } as const;
    const problems = pool.started > pool.workers.size ? ['a worker ended early'] : [];
    const countsOf = async (worker: WorkerProcess) => {
      const end = await new Promise<JobEnd<unknown> | Error>((settle) => {
        pool.workers.set(worker, { request, settle, onUpdate: () => {} });
        worker.send(request);
      });
      if ('result' in end) return end.result as readonly Counted[];
      problems.push('reason' in end ? end.reason : 'a worker was stopped');
      return [];
    };
    return { counts: (await Promise.all([...pool.workers.keys()].map(countsOf))).flat(), problems };
  }

  /** Kills all workers. Running and queued jobs end as `stopped`. */
  async close(): Promise<void> {
    this.isClosed = true;
    for (const task of this.queue.splice(0)) task.settle(stopped(false));
    const workers = [...this.workers];
    this.workers.clear();
    for (const [, task] of workers) task?.settle(stopped(true));
    await Promise.all(workers.map(([worker]) => worker.kill()));
  }

  private stop(task: Task, graceMs: number, isUserCode: boolean): void {
    for (const [worker, current] of this.workers) if (current === task) worker.stop(graceMs, isUserCode);
    if (!this.queue.includes(task)) return;
    this.queue = this.queue.filter((other) => other !== task);
    task.settle(stopped(false));
  }

  private assign(): void {
    while (this.queue.length > 0) {
      const worker = this.freeWorker();
      if (worker === null) return;
      const task = this.queue.shift()!;
      this.workers.set(worker, task);
      worker.send(task.request);
    }
  }

  private freeWorker(): WorkerProcess | null {
    for (const [worker, task] of this.workers) if (task === null) return worker;
    if (this.workers.size >= this.size) return null;
    const options = { ...this.options, isLongRunning: this.isLongRunning };
    const worker: WorkerProcess = new WorkerProcess(options, (response) => this.receive(worker, response));
    this.started += 1;
    if (this.measuresCoverage) worker.send({ kind: 'start-coverage' });
    this.workers.set(worker, null);
    return worker;
  }

  private receive(worker: WorkerProcess, response: Response): void {
    const task = this.workers.get(worker);
    if (response.kind === 'end') this.release(worker, response.end);
    else if (response.kind === 'usage-error') this.release(worker, new UsageError(response.message, response.hint));
    else if (response.kind === 'notice') {
      if (!this.notices.has(response.text)) userCode.onNotice?.(response.text);
      this.notices.add(response.text);
    } else {
      try {
        task?.onUpdate(response.update, worker.bytes);
      } catch (error) {
        void worker.kill();
        this.release(worker, error instanceof Error ? error : new Error(String(error)));
      }
    }
  }

  private release(worker: WorkerProcess, end: JobEnd<unknown> | Error): void {
    const task = this.workers.get(worker);
    if (worker.isAlive) this.workers.set(worker, null);
    else this.workers.delete(worker);
    task?.settle(end);
    this.assign();
  }
}

/** Calls `use` with the given pool, or with a new one that is closed afterwards. */
export async function withPool<Result>(
  given: WorkerPool | undefined,
  options: PoolOptions,
  use: (pool: WorkerPool) => Promise<Result>,
): Promise<Result> {
  const pool = given ?? new WorkerPool(options);
  try {
    return await use(pool);
  } finally {
    if (given === undefined) await pool.close();
  }
}

function stopped(started: boolean): JobEnd<never> {
  return { kind: 'stopped', cause: 'aborted', started };
}

function loadRequest({ source, changes, index }: SubjectOrigin): LoadRequest {
  return { origin: { source, changes, index }, revision: userCode.revision, goBuilds: userCode.goBuilds };
}
