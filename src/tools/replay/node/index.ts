import type { SeedRun } from '../../../core/runner/run.ts';
import type { RunRecord, RunResult } from '../../../core/runner/scenario-result.ts';
import type { InspectInput } from '../../../operations/jobs/programs/inspect.ts';
import { chooseRun, type OneRun, type SeedChoice } from '../../../operations/load/failing-seed.ts';
import type { ScenarioInput } from '../../../operations/load/select.ts';
import { budgetMsOf, type TimeBudget } from '../../../operations/options.ts';
import { NO_ROOM } from '../../../operations/sweeps/run-scenarios.ts';
import { basicJobs } from '../../../operations/workers/jobs.ts';
import { withPool } from '../../../operations/workers/pool.ts';
import { runJob } from '../../../operations/workers/run-job.ts';
import { Stop, type StopReason } from '../../../operations/workers/stop.ts';
import { formatTimeline } from '../../../report/counterexample/format-timeline.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import { plainPainter } from '../../../report/painter.ts';
import type { FileWindow } from '../../../report/processes/file-windows.ts';
import type { Inspection } from '../../../report/results/inspection.ts';
import { exploreJobs } from '../../explore/node/jobs.ts';

/** Options of `replay`. */
export interface ReplayOptions extends SeedChoice {
  /** Default: no limit. */
  readonly timeBudget?: TimeBudget | undefined;
}

interface Ending {
  readonly stopped: StopReason | null;
  /** The reason why the run has no result, such as a handler that never returns. */
  readonly lost: string | null;
}

/** One recorded run. */
export interface ReplayResult extends Ending, RunRecord {
  readonly name: string;
  readonly seed: number;
  /** Null if the run was stopped or lost. The trace, the history and the timeline are then empty. */
  readonly result: RunResult | null;
  /** The timeline that `splitbrain replay` prints. */
  readonly text: string;
}

/**
 * Runs one seed and records its trace and client history.
 *
 * @param input a scenario (with the option `seed`) or the path of an artifact
 */
export async function replay(input: ScenarioInput, options: ReplayOptions = {}): Promise<ReplayResult> {
  const { subject, seed, ran, stopped, lost } = await recordRun(input, options);
  const { name, protocol } = subject.scenario;
  const { trace = [], history = [] } = ran?.record ?? {};
  const { painter = plainPainter } = options;
  const shown = { painter, columns: 80, leaderRole: protocol.leaderRole, notation: notationOf(subject.scenario) };
  const text = ran === null ? '' : formatTimeline(trace, { ...shown, violations: ran.result.violations });
  return { name, seed, result: ran?.result ?? null, trace, history, text, stopped, lost };
}

/**
 * `replay` for the command line, which filters the timeline itself.
 *
 * @param check may reject the run before it starts
 */
export function recordRun(
  input: ScenarioInput,
  options: ReplayOptions,
  check?: (run: OneRun) => void,
): Promise<OneRun & Ending & { readonly ran: SeedRun | null }> {
  return withPool(options.pool, { size: 1 }, async (pool) => {
    const budgetMs = budgetMsOf(options.timeBudget);
    const chosen = await chooseRun(input, { ...options, pool }, 'replay');
    check?.(chosen);
    return { ...chosen, ...(await recordChosen(chosen, { ...options, pool }, budgetMs)) };
  });
}

/** Runs a chosen seed again up to a time, or to its end. Returns null if that run was interrupted or lost. */
export function inspectChosen(
  { subject, seed, strict }: OneRun,
  wanted: Omit<InspectInput, 'seed' | 'strict'>,
  { pool: given, signal }: Pick<ReplayOptions, 'pool' | 'signal'>,
): Promise<Inspection | null> {
  return withPool(given, { size: 1 }, async (pool) => {
    using stop = new Stop(signal);
    const how = { pool, signal: stop.signal, maxBytes: Number.POSITIVE_INFINITY };
    const end = await runJob(basicJobs.inspect, subject, { seed, strict, ...wanted }, how);
    return end.kind === 'done' ? end.result : null;
  });
}

/** Adds stacks and next operations to the windows of a chosen run. They stay as they are if that does not finish. */
export async function inspectChosenWindows(
  { subject, seed, strict }: OneRun,
  windows: readonly FileWindow[],
  { pool: given, signal }: Pick<ReplayOptions, 'pool' | 'signal'>,
): Promise<readonly FileWindow[]> {
  if (windows.length === 0) return windows;
  const end = await withPool(given, { size: 1 }, (pool) =>
    pool.run(basicJobs.windows, subject, { seed, strict, windows }, signal && { signal }),
  );
  return end.kind === 'done' ? end.result : windows;
}

/** Records a run that has already been chosen. */
export async function recordChosen(
  { subject, seed, strict, artifact }: OneRun,
  { pool, signal, isForPage }: Pick<ReplayOptions, 'pool' | 'signal'> & { readonly isForPage?: boolean },
  budgetMs?: ReturnType<typeof budgetMsOf>,
): Promise<Ending & { readonly ran: SeedRun | null }> {
  using stop = new Stop(signal, budgetMs);
  const how = { pool, signal: stop.signal, maxBytes: Number.POSITIVE_INFINITY };
  const schedule = artifact?.schedule;
  const end = schedule
    ? await runJob(exploreJobs.play, subject, schedule, how)
    : await runJob(basicJobs.record, subject, { seed, strict, isForPage }, how);
  if (end.kind === 'done') return { ran: end.result, stopped: null, lost: null };
  const lost = end.kind === 'lost' ? end.reason : end.cause === 'memory' ? NO_ROOM : null;
  return { ran: null, stopped: stop.reason, lost };
}
