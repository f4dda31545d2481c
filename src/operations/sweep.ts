import { getHeapStatistics } from 'node:v8';
import type { RunResult, ScenarioResult } from '../core/runner/scenario-result.ts';
import type { Scenario } from '../core/scenario/scenario.ts';
import { countSeeds } from '../core/scenario/sections/seeds.ts';
import { atLeastOne, type Shard, selectSeeds } from './jobs/seeds/seeds.ts';
import type { Changes } from './jobs/subject.ts';
import { parseChanges } from './load/changes.ts';
import { type Filter, type FilterOptions, filterOf } from './load/filter.ts';
import { forSweep, type ScenarioInput, type Selection, type SelectOptions, selectScenarios } from './load/select.ts';
import { budgetMsOf, type CommonOptions, jobsOf, type TimeBudget } from './options.ts';
import { type RunTrial, refuseWithFind } from './sweeps/find-threshold.ts';
import { forecastMemory } from './sweeps/memory-forecast.ts';
import { type RunPlan, runScenarios, type SweepOutcome } from './sweeps/run-scenarios.ts';
import { discardingStore } from './sweeps/run-spool.ts';
import { shardOf } from './sweeps/shard.ts';
import { planSweeps, runPlanned } from './sweeps/sweep-plan.ts';
import { WorkerPool } from './workers/pool.ts';
import { Stop, type StopReason } from './workers/stop.ts';

/** The progress of a sweep. */
export interface RunProgress {
  /** The scenario of the seed that finished last. */
  readonly scenario: string;
  readonly done: number;
  readonly total: number;
  readonly failed: number;
}

/** The flags of `splitbrain run` that decide what runs. */
export interface SweepOptions extends CommonOptions, FilterOptions {
  /** Runs only this seed. */
  readonly seed?: number | string | undefined;
  /** `50` for seeds 1 to 50, `'7..20'`, `'1,5,9'`, or `'50@TEXT'` for 50 seeds derived from a string. Default: the scenario's seeds. */
  readonly seeds?: number | string | undefined;
  /** @internal The `seeds` of the project file, which apply to the scenarios that name none. */
  readonly defaultSeeds?: string | undefined;
  /** `'2/8'` runs the second of eight parts of the seeds. `'auto'` and `'auto/8'` read the index from Kubernetes, Slurm or GitLab. */
  readonly shard?: string | undefined;
  /** Requires messages and stored values to be JSON data, and hashes them. */
  readonly strict?: boolean | undefined;
  /** Runs each seed twice and compares every event. */
  readonly checkDeterminism?: boolean | undefined;
  /** Fails a scenario that has warnings. */
  readonly denyWarnings?: boolean | undefined;
  /** Stops at the first failing seed. */
  readonly bail?: boolean | undefined;
  readonly maxFailures?: number | string | undefined;
  readonly timeBudget?: TimeBudget | undefined;
  /**
   * The number of seeds that may run in parallel. Results do not depend on this number. Default: the number of CPUs
   * that this process may use.
   */
  readonly jobs?: number | string | undefined;
  readonly onProgress?: ((progress: RunProgress) => void) | undefined;
}

/** A validated sweep that has not started yet. */
export interface PreparedSweep {
  readonly selection: Selection;
  readonly changes: Changes;
  readonly filter: Filter | null;
  readonly shard: Shard | null;
  readonly strict: boolean;
  readonly jobs: number;
  /** The total number of seeds across all scenarios. */
  readonly total: number;
  readonly pool: WorkerPool;
  /** Runs the seeds. They get the part of the time budget that the searches have left. */
  start(hooks: SweepHooks): Promise<SweepOutcome & { readonly stopped: StopReason | null; readonly stop: Stop }>;
}

export interface SweepHooks extends Pick<RunPlan, 'createStore' | 'onWorkersOnly'> {
  /** Keeps the trace and history of the last seed. */
  readonly record?: RunPlan['record'];
  /** Called in seed order. */
  readonly onRun?: (scenario: Scenario, run: RunResult) => void;
  readonly onScenario?: (result: ScenarioResult) => void;
}

/** Lets the command line follow the searches of `find`, which precede the sweep. */
export interface SearchHooks {
  /** Called before the first search, and may refuse it by throwing. */
  readonly onSearch?: (scenarios: readonly Scenario[]) => void;
  /** Wraps the sweep of each value. */
  readonly aroundTrial?: (label: string, outcome: Promise<SweepOutcome>) => Promise<SweepOutcome>;
}

/**
 * Validates options and scenarios, calls `use` with the prepared sweep, and then releases its workers and timer. Both
 * `run` and the command line use this function. The command line needs the prepared sweep so that it can check its
 * outputs and stream reports.
 */
export async function withSweep<Result>(
  inputs: ScenarioInput | readonly ScenarioInput[],
  options: SweepOptions & Pick<SelectOptions, 'skip'> & SearchHooks,
  use: (sweep: PreparedSweep) => Promise<Result>,
): Promise<Result> {
  const { strict = false, checkDeterminism = false, denyWarnings = false } = options;
  const maxFailures = maxFailuresOf(options);
  const jobs = jobsOf(options.jobs, options.pool);
  const budgetMs = budgetMsOf(options.timeBudget);
  const shard = shardOf(options.shard);
  const changes = parseChanges(options);
  const filter = filterOf(options);
  const choice = { seed: options.seed?.toString(), seeds: options.seeds?.toString() };
  selectSeeds([], choice, shard);
  await using resources = new AsyncDisposableStack();
  const pool = options.pool ?? resources.adopt(new WorkerPool({ size: jobs }), (own) => own.close());
  const written = forSweep(await selectScenarios(inputs, changes, { ...options, pool }), filter, options.onWarning);
  refuseWithFind(written.scenarios, { '--seed': options.seed });
  const common = { strict, checkDeterminism, denyWarnings, jobs, pool };
  const trialsUntil = (stop: Stop) => trialRunner({ ...common, stop }, options);
  if (written.scenarios.some(({ find }) => find !== undefined)) options.onSearch?.(written.scenarios);
  const plan = await planSweeps(written, { ...options, strict, pool, choice, shard, budgetMs, trialsUntil });
  const { selection, total } = plan;
  for (const line of forecastMemory(selection.scenarios, getHeapStatistics().heap_size_limit))
    options.onWarning?.(line);
  const start: PreparedSweep['start'] = ({ record = false, ...hooks }) => {
    const stop = resources.use(new Stop(options.signal, plan.leftMs));
    const onSeed = progressOf(total, options);
    return runPlanned(plan, { ...hooks, ...common, record, maxFailures, stop, onSeed, onWarning: options.onWarning });
  };
  return await use({ selection, changes, filter, shard, strict, jobs, total, pool, start });
}

function trialRunner(
  plan: Pick<RunPlan, 'strict' | 'checkDeterminism' | 'denyWarnings' | 'jobs' | 'pool' | 'stop'>,
  options: SweepOptions & SearchHooks,
): RunTrial {
  return async (sweep, label) => {
    const runs: RunResult[] = [];
    const running = runScenarios([sweep], {
      ...plan,
      record: false,
      maxFailures: Number.POSITIVE_INFINITY,
      createStore: () => discardingStore,
      onRun: (_scenario, run) => runs.push(run),
      onSeed: progressOf(countSeeds(sweep.seeds.ranges), options),
    });
    const { results } = await (options.aroundTrial?.(label, running) ?? running);
    return plan.stop.reason === null ? { ...results[0]!, runs } : null;
  };
}

function maxFailuresOf({ bail, maxFailures }: SweepOptions): number {
  if (bail) return 1;
  return maxFailures === undefined ? Number.POSITIVE_INFINITY : atLeastOne(String(maxFailures), '--max-failures');
}

function progressOf(total: number, { onProgress }: SweepOptions) {
  let done = 0;
  let failed = 0;
  return ({ name }: Scenario, { verdict }: RunResult) => {
    done += 1;
    if (verdict === 'fail') failed += 1;
    onProgress?.({ scenario: name, done, total, failed });
  };
}
