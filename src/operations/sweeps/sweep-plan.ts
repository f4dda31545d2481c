// Decides which seeds of each scenario run. The searches that this takes run first, and their results join the sweep's.
import type { Diagnostic, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { withThreshold } from '../../core/runner/threshold/search-facts.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { countSeeds } from '../../core/scenario/sections/seeds.ts';
import { ownSeedsOf, type Shard, selectSeeds } from '../jobs/seeds/seeds.ts';
import type { Subject } from '../jobs/subject.ts';
import { type Selection, withSubjects } from '../load/select.ts';
import type { WorkerPool } from '../workers/pool.ts';
import { Stop, type StopReason } from '../workers/stop.ts';
import { findThreshold, NO_SEEDS, type RunTrial, type Searched } from './find-threshold.ts';
import { secondLookAt } from './other-release.ts';
import { type RunPlan, runScenarios, type SweepOutcome } from './run-scenarios.ts';
import { withNote } from './with-note.ts';

/** Searches may use this fraction of a time budget, so that the other scenarios also get to run. */
const SEARCH_FRACTION = 0.75;

interface Planning {
  readonly choice: { readonly seed: string | undefined; readonly seeds: string | undefined };
  readonly defaultSeeds?: string | undefined;
  readonly shard: Shard | null;
  readonly strict: boolean;
  readonly pool: WorkerPool;
  readonly signal?: AbortSignal | undefined;
  readonly budgetMs: number | null;
  /** Returns the function that runs one step of a search. */
  trialsUntil(stop: Stop): RunTrial;
}

interface PlannedSweep extends Searched {
  /** What a second look at a regression of another release has shown. */
  readonly note?: Diagnostic | undefined;
}

export interface SweepPlan {
  /** The scenarios that run, in the order of `sweeps`. A search may have changed their settings. */
  readonly selection: Selection;
  readonly sweeps: readonly PlannedSweep[];
  /** The number of seeds across all scenarios. */
  readonly total: number;
  /** The part of the time budget that the searches have left. */
  readonly leftMs: number | null;
  /** Why the searches ended early, if they did. */
  readonly stopped: StopReason | null;
}

export async function planSweeps(written: Selection, planning: Planning): Promise<SweepPlan> {
  const { budgetMs } = planning;
  const searches = written.subjects.filter(({ scenario }) => scenario.find !== undefined);
  const fraction = searches.length < written.subjects.length ? SEARCH_FRACTION : 1;
  using stop = new Stop(planning.signal, budgetMs && fraction * budgetMs);
  const startMs = performance.now();
  const sweeps: PlannedSweep[] = [];
  for (const subject of written.subjects)
    sweeps.push(await planOne(subject, searches.indexOf(subject), planning, stop));
  const subjects = sweeps.map(({ subject }) => subject);
  return {
    selection: withSubjects(written, subjects),
    sweeps,
    total: sweeps.reduce((sum, { seeds }) => sum + countSeeds(seeds.ranges), 0),
    leftMs: budgetMs && Math.max(0, budgetMs - (performance.now() - startMs)),
    stopped: stop.reason,
  };
}

/** @param position the index of the scenario among those with `find`, or -1 */
async function planOne(subject: Subject, position: number, planning: Planning, stop: Stop): Promise<PlannedSweep> {
  const { choice, shard, strict, pool } = planning;
  // A shard leaves the second look to `merge`, and `--seed` asks for one exact run.
  const mayLook = shard === null && choice.seed === undefined;
  const look = mayLook ? await secondLookAt(subject, { strict, pool, stop }) : null;
  const note = look?.note;
  if (look?.failure) {
    const { subject: failing, seed } = look.failure;
    return { subject: failing, seeds: { ranges: [{ first: seed, last: seed }], partial: true }, note };
  }
  const own = ownSeedsOf(subject.scenario, planning.defaultSeeds);
  if (position < 0) return { subject, seeds: selectSeeds(own, choice, shard), note };
  // Each step of a search needs all seeds, so the shards divide the searches instead.
  if (shard !== null && position % shard.of !== shard.index - 1) return { subject, seeds: NO_SEEDS };
  return findThreshold({ subject, seeds: selectSeeds(own, choice) }, planning.trialsUntil(stop), { pool });
}

/** Runs the planned seeds, and adds to each result what the planning has found. */
export async function runPlanned(
  { sweeps, selection, stopped }: SweepPlan,
  running: Omit<RunPlan, 'onScenario'> & Partial<Pick<RunPlan, 'onScenario'>>,
): Promise<SweepOutcome & { readonly stopped: StopReason | null; readonly stop: Stop }> {
  const { stop, denyWarnings = false } = running;
  const positionOf = (scenario: Scenario) => selection.scenarios.indexOf(scenario);
  const completed = (result: ScenarioResult) => {
    const { threshold, known = result, note } = sweeps[positionOf(result.scenario)] ?? {};
    return withNote(withThreshold(known.seeds.run > result.seeds.run ? known : result, threshold, denyWarnings), note);
  };
  const onScenario = (result: ScenarioResult) => running.onScenario?.(completed(result));
  const outcome = await runScenarios(sweeps, { ...running, onScenario });
  const unfinished = sweeps.flatMap(({ seeds, known }) => (seeds === NO_SEEDS && known) || []);
  for (const result of unfinished) onScenario(result);
  const results = [...outcome.results, ...unfinished].sort((a, b) => positionOf(a.scenario) - positionOf(b.scenario));
  return {
    ...outcome,
    results: results.map(completed),
    shortfalls: outcome.shortfalls.filter(({ scenario }) => sweeps[positionOf(scenario)]?.known === undefined),
    stopped: stop.reason ?? (unfinished.length > 0 ? stopped : null),
    stop,
  };
}
