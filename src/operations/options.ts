import { UsageError } from '../core/options/usage-error.ts';
import type { Painter } from '../report/painter.ts';
import { atLeastOne } from './jobs/seeds/seeds.ts';
import type { ChangeOptions } from './load/changes.ts';
import { parseDuration } from './load/duration.ts';
import { cpuLimit } from './workers/cpu-limit.ts';
import type { WorkerPool } from './workers/pool.ts';

/**
 * Receives a warning in the form that the command line would print. If `isPainted` is true, the text may contain colour
 * codes. If `isInReport` is true, the report of a sweep has the same warning.
 */
export type OnWarning = (text: string, isPainted?: boolean, isInReport?: boolean) => void;

/** Options that every function accepts. */
export interface CommonOptions extends ChangeOptions {
  /**
   * A signal that stops the work. The function then resolves with the results finished so far, instead of rejecting.
   */
  readonly signal?: AbortSignal | undefined;
  /** A worker pool to reuse. If no pool is given, each call starts and stops its own workers. */
  readonly pool?: WorkerPool | undefined;
  readonly onWarning?: OnWarning | undefined;
  /** The painter that colours reports and source excerpts. Default: no colours. */
  readonly painter?: Painter | undefined;
}

// The names of options that several functions of the library share.
export const CHANGE_OPTIONS = ['set', 'bug', 'variant'] as const;
export const WORK_OPTIONS = ['signal', 'pool', 'onWarning'] as const;
const SEED_OPTIONS = ['seeds', 'shard', 'bail', 'maxFailures', 'timeBudget', 'jobs', 'strict', 'denyWarnings'] as const;
export const SWEEP_OPTIONS = [...SEED_OPTIONS, 'grep', 'tag', ...CHANGE_OPTIONS, ...WORK_OPTIONS] as const;

/** A wall-clock limit: milliseconds, or a duration such as `'30s'`. */
export type TimeBudget = number | string;

export function budgetMsOf(budget: TimeBudget | undefined): number | null {
  if (typeof budget === 'string') return parseDuration(budget, '--time-budget') / 1000;
  if (budget === undefined || budget >= 0) return budget ?? null;
  throw new UsageError(`timeBudget takes milliseconds or a duration such as '30s', not ${budget}.`);
}

/** How many workers may run in parallel. */
export function jobsOf(jobs: number | string | undefined, pool?: WorkerPool): number {
  return jobs === undefined ? (pool?.size ?? cpuLimit()) : atLeastOne(String(jobs), '--jobs');
}
