import { NOT_SIMULATED } from '../../../core/plugin/check-names.js';
import { endsAtKnownFinding } from '../../../core/runner/checks/findings.js';
import type { RunResult, TraceRow } from '../../../core/runner/result.js';
import { runSeedInterruptibly } from '../../../core/runner/run.js';
import type { Interruptible } from '../../../core/runner/turns.js';
import type { Document } from '../../../core/scenario/index.js';
import type { Microseconds } from '../../../core/sim/message.js';
import type { Simulation } from '../../../core/sim/simulation.js';
import type { World } from '../../../core/sim/world.js';
import { severityOf } from '../../../core/verdicts/table.js';
import { Activity } from './activity.js';
import type { ExitWatch } from './exit-watch.js';
import type { FileTrial } from './file-trial.js';
import type { PointScenarios } from './scenarios.js';
import type { Playback } from './tapes.js';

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
