// The life of one seed. Each phase is a function of the run, and has its own file in `phases/`:
//
//     build → start → run with faults → settle → finish → seal the figures → give extra time → judge
//
// The constructor of `LiveRun` builds, and `resultOfRun` judges. CONTRIBUTING.md says how to add a phase.
// A generator yields only so that its caller can cancel it. Read `yield* f()` as an ordinary call.

import type { Scenario } from '../scenario/scenario.ts';
import type { ExtraTimeWatch } from './extra-time/extra-time.ts';
import { LiveRun } from './live-run.ts';
import { runFaultsAndSettle } from './phases/faults-and-settle.ts';
import { finish } from './phases/finish.ts';
import { giveExtraTime, mayNeedExtraTime } from './phases/give-extra-time.ts';
import { resultOfRun } from './phases/result-of-run.ts';
import { sealFigures } from './phases/seal.ts';
import { start } from './phases/start.ts';
import { recordOf } from './recording/run-record.ts';
import { Control } from './reruns/control.ts';
import type { RunOptions } from './run-options.ts';
import type { RunRecord, RunResult } from './run-result.ts';
import { type Interruptible, withoutPause } from './turns.ts';

/** Builds, executes and judges one seed. An exception in the protocol fails the seed, and is not rethrown. */
export function* runSeedInterruptibly(
  scenario: Scenario,
  seed: number,
  options: RunOptions = {},
): Interruptible<SeedRun> {
  const run = new LiveRun(scenario, seed, options);
  yield* execute(run);
  return { result: resultOfRun(run), record: recordOf(run) };
}

/** Takes a run through its phases, and stops its nodes even if the caller cancels it. */
export function* execute(run: LiveRun): Interruptible<void> {
  try {
    yield* runToEnd(run);
    yield* runAfterEnd(run);
  } finally {
    run.simulation.stop();
  }
}

/**
 * The phases that the scenario describes, which count in the trace hash and the metrics. The callers of `SteppedRun`
 * take the same three steps themselves.
 */
export function* runToEnd(run: LiveRun): Interruptible<void> {
  start(run);
  if (run.hasFailed) return;
  yield* runFaultsAndSettle(run);
  finish(run);
}

/** The phases after the end. Those after `sealFigures` can change the verdict, but not the hash or the metrics. */
export function* runAfterEnd(run: LiveRun, watch: ExtraTimeWatch = {}): Interruptible<void> {
  if (run.hasEndedEarly) return;
  if (mayNeedExtraTime(run)) {
    sealFigures(run);
    yield* giveExtraTime(run, new Control(run, runToEnd), watch);
  }
}

export interface SeedRun {
  readonly result: RunResult;
  /** The trace and the clients' history, if the option `record` asked for them. */
  readonly record: RunRecord | null;
}

/** Runs one seed of a scenario to its verdict, without interruption. */
export function runSeed(scenario: Scenario, seed: number, options: RunOptions = {}): SeedRun {
  return withoutPause(runSeedInterruptibly(scenario, seed, options));
}
