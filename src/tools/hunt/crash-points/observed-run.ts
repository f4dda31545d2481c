import { NOT_SIMULATED } from '../../../core/plugin/check-names.ts';
import { endsAtKnownFinding } from '../../../core/runner/checks/findings.ts';
import { runSeedInterruptibly } from '../../../core/runner/run.ts';
import type { RunResult, TraceRow } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import { severityOf } from '../../../core/verdicts/table.ts';
import { Activity } from './activity.ts';
import type { ExitWatch } from './exit-watch.ts';
import type { FileTrial } from './file-trial.ts';
import type { PointScenarios } from './scenarios.ts';
import type { Playback } from './tapes.ts';

/** A derived scenario and its result. */
export interface PointRun {
  readonly document: Document;
  readonly result: RunResult;
}

export interface TracedPointRun extends PointRun {
  readonly activity: Activity;
  /** Empty unless the run is a trial. */
  readonly trace: readonly TraceRow[];
}

interface RunExtras {
  readonly seed?: number;
  readonly playback?: Playback | null;
  readonly exit?: ExitWatch | null;
  readonly trial?: FileTrial;
}

export function* observedRun(
  scenarios: PointScenarios,
  document: Document,
  strict: boolean,
  { seed = scenarios.seed, playback, exit, trial }: RunExtras = {},
): Interruptible<TracedPointRun> {
  yield 'events';
  const scenario = scenarios.load(document);
  const activity = new Activity();
  const observer = (world: World) => {
    const simulation = world as Simulation;
    playback?.play(simulation);
    const extras = [exit?.listeners(simulation, activity) ?? [], trial?.listener(simulation) ?? []];
    return [activity.listener(simulation, scenario), ...extras.flat()];
  };
  // No report shows a run that has played a tape.
  const options = {
    strict,
    hashPayloads: strict,
    withoutMetrics: playback != null,
    record: trial !== undefined,
    observer,
  };
  const { result, record } = yield* runSeedInterruptibly(scenario, seed, options);
  const violations = result.violations.map((violation) => ({ ...violation, status: {} }));
  return { document, result: { ...result, violations }, activity, trace: record?.trace ?? [] };
}

/** Returns null if the playback does not fit the run, which then needs real processes throughout. */
export function* playedRun(
  scenarios: PointScenarios,
  document: Document,
  strict: boolean,
  extras: RunExtras,
): Interruptible<TracedPointRun | null> {
  const { playback } = extras;
  if (!playback || playback.hasDiverged) return null;
  try {
    const run = yield* observedRun(scenarios, document, strict, extras);
    return playback.hasDiverged ? null : run;
  } catch (error) {
    if (playback.hasDiverged) return null;
    throw error;
  }
}

/** Names the checks that have left something out. */
export function partialChecksOf({ facts = [] }: RunResult): readonly string[] {
  return facts.flatMap(({ kind, property }) => (kind === 'not-covered' && property !== NOT_SIMULATED ? property : []));
}

/**
 * Whether a run has passed without a warning, and has shown an update and then a read of every key since its last restart.
 *
 * @param partialChecks the checks that leave something out even with the whole settle phase
 */
export function isDecided(
  { result, activity }: TracedPointRun,
  faultUs: Microseconds,
  partialChecks: readonly string[],
): boolean {
  const { verdict, facts = [] } = result;
  if (verdict !== 'pass' || facts.some(({ kind }) => severityOf(kind) !== 'note')) return false;
  if (endsAtKnownFinding(result)) return true;
  if (partialChecksOf(result).some((name) => !partialChecks.includes(name))) return false;
  const [updatedUs] = activity.answersSince(Math.max(faultUs, activity.lastRestartUs));
  return updatedUs !== undefined && activity.hasReadAllSince(updatedUs);
}
