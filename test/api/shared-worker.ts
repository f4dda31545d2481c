import { afterAll } from 'vitest';
import type { HuntOptions, RunOptions, WorkerPool } from '../../src/api/node/index.ts';
import type { RunResult } from '../../src/core/runner/scenario-result.ts';
import { library } from './built.ts';

/** One worker for the enclosing file or suite, so that V8 optimises the simulator only once. */
export function sharedWorker(): WorkerPool {
  const pool = new library.WorkerPool({ size: 1, isLongRunning: true });
  afterAll(() => pool.close());
  return pool;
}

/** The options that stop one hunt when it starts to shrink its findings. */
export function withoutShrinking(): HuntOptions {
  const controller = new AbortController();
  return { signal: controller.signal, onProgress: ({ phase }) => void (phase === 'shrink' && controller.abort()) };
}

/**
 * Runs one seed once, without a trace. `run` would repeat a failing seed in a new worker to explain it. `replay` would
 * record it, and a worker that has held a large trace collects garbage more often from then on.
 */
export async function resultOfSeed(file: string, options: RunOptions & { readonly seed: number }): Promise<RunResult> {
  const skipReport = new Error('the report is not needed');
  let result: RunResult | undefined;
  const onRun = (run: RunResult) => {
    result = run;
    throw skipReport;
  };
  const report = await library.run(file, { ...options, onRun }).catch((error) => {
    if (error !== skipReport) throw error;
  });
  if (result === undefined) throw new Error(`seed ${options.seed} has no result:\n${report?.text}`);
  return result;
}
