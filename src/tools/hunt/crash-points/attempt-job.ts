import type { RunResult } from '../../../core/runner/scenario-result.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import { RESTART_DELAY_US } from '../../../core/sim/process/service-manager.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import { ExitWatch } from './exit-watch.ts';
import { FileNames } from './file-names.ts';
import { isDecided, observedRun, type PointRun, playedRun } from './observed-run.ts';
import { tapesOf } from './origins.ts';
import type { Attempt } from './plan.ts';
import { DOWNTIME_US } from './point-faults.ts';
import { DISCARDING, pointsOf } from './points.ts';
import { PointScenarios } from './scenarios.ts';
import type { Recording, Setup } from './survey-job.ts';
import type { Playback } from './tapes.ts';

/** A recovery from a fault may take this many times as long as the measured one. */
const SLOWER_RECOVERY = 8;

export interface AttemptInput extends Setup {
  readonly search: number;
  readonly attempt: Attempt;
  /** Whether the program exited after the last such disk error, so that it will probably need time for a restart. */
  readonly expectsExit: boolean;
  readonly strict: boolean;
}

interface Trial extends AttemptInput {
  readonly playback: Playback | null;
  readonly exit: ExitWatch | null;
}

export interface AttemptRun extends PointRun {
  /** False if the fault did not fire, because the run differed from the one that showed the point. */
  readonly isReached: boolean;
  readonly hasExited: boolean;
  /** See `ExitWatch`. */
  readonly exitKey: string | null;
  /** Whether a recovery has read a file that the search took for a scratch file. */
  readonly readsScratch: boolean;
  /** The node's operations between its first and its last restart. Empty for a point that is itself in a recovery. */
  readonly recovery: Recording;
}

/** Injects a fault at a point, and lets clients write again. A long attempt then restarts the node once more. */
export const attemptJob: Job<AttemptInput, never, AttemptRun> = function* (subject, input) {
  const { point, faults, lastRestart, isCreation, origin, effect } = input.attempt;
  const scenarios = PointScenarios.of(subject, { watchesMappings: input.watchesMappings, isCreation });
  const tapes = input.playsTapes ? yield* tapesOf(subject, input.search, origin) : null;
  const isError = effect === 'disk-error';
  const playback = tapes?.playbackUntil(point.node, point.timeUs, isError) ?? null;
  const exit =
    isError && lastRestart === 'soon' ? new ExitWatch(input.attempt, input.scratch, scenarios.restartLeaves) : null;
  const trial = { ...input, playback, exit };
  let run = yield* untilUpdated(scenarios, trial);
  if (input.expectsExit && lastRestart === 'soon' && !run.activity.hasExited && isClean(run.result))
    run = yield* untilUpdated(scenarios, { ...trial, expectsExit: false });
  const { activity, updatedUs = run.restartUs } = run;
  const points = isClean(run.result) ? pointsOf(point.node, activity, new FileNames(input.randomNames)) : [];
  const following = points.filter(({ timeUs }) => timeUs > point.timeUs && timeUs < run.restartUs);
  const restarted = following.filter(({ restartedUs }) => (restartedUs ?? 0) > point.timeUs);
  const recovery = { document: run.document, points: faults.length > 1 ? [] : restarted };
  // An update that follows a partial record may be unreadable, until a compaction rewrites it from memory.
  const mayBeRepaired = following.some(({ call, timeUs }) => DISCARDING.includes(call) && timeUs > updatedUs);
  if (point.call === 'write' && mayBeRepaired && lastRestart === 'soon')
    run = yield* restartingAt(updatedUs + 1, scenarios, trial);
  const { document, result, restartUs } = run;
  const entry = `faults[${scenarios.ownFaults + faults.length - 1}]`;
  const isReached = result.faults.some((each) => each.entry === entry && each.startUs <= restartUs);
  const readsScratch = Object.entries(input.scratch).some(([path, bytes]) => activity.inheritedBytesOf(path) > bytes);
  return {
    document,
    result,
    isReached,
    readsScratch,
    hasExited: activity.hasExited,
    exitKey: exit?.key ?? null,
    recovery,
  };
};

/** Delays the last restart until an update has succeeded before it. */
function* untilUpdated(scenarios: PointScenarios, input: Trial) {
  const [firstUs, ...later] = restartTimesOf(input);
  let run = yield* restartingAt(firstUs!, scenarios, input);
  for (const restartUs of later) {
    if (run.updatedUs !== undefined || run.result.violations.length > 0) break;
    run = yield* restartingAt(restartUs, scenarios, input);
  }
  return run;
}

/** Runs an attempt. `updatedUs` is the first acknowledgement of an update between the fault and `restartUs`. */
function* restartingAt(
  restartUs: Microseconds,
  scenarios: PointScenarios,
  { attempt, pace, strict, playback, exit }: Trial,
) {
  const { point, faults, lastRestart } = attempt;
  const added = lastRestart === 'none' ? faults : [...faults, scenarios.restart(point.node, restartUs)];
  const untilUs = restartUs + DOWNTIME_US;
  const whole = (graceUs: Microseconds) => scenarios.with(added, untilUs, inWholeMs(graceUs));
  const play = (document: Document) => playedRun(scenarios, document, strict, { playback, exit });
  const execute = (document: Document) => observedRun(scenarios, document, strict, { exit });
  // A program that has exited after a disk error stays down for longer than a restart takes.
  const upUs = attempt.effect === 'disk-error' ? Math.max(untilUs, point.timeUs + RESTART_DELAY_US) : untilUs;
  const isBrief = pace.settleUs !== null && lastRestart !== 'late';
  const brief = isBrief ? scenarios.briefly(added, upUs, pace.settleUs, inWholeMs(pace.recoveryUs)) : null;
  let run = brief && ((yield* play(brief)) ?? (yield* execute(brief)));
  if (run === null || !isDecided(run, point.timeUs, pace.partialChecks)) {
    const document = whole(pace.recoveryUs);
    run = run?.result.verdict === 'fail' ? null : yield* play(document);
    // Only a run with the user's own settle phase and without a tape can fail, so `run` reproduces every finding.
    if (run?.result.verdict !== 'pass') run = yield* execute(document);
  }
  if (mayNeedTime(run.result)) run = yield* execute(whole(SLOWER_RECOVERY * pace.recoveryUs));
  const updatedUs = run.activity.answersSince(point.timeUs).find((timeUs) => timeUs < restartUs);
  return { ...run, restartUs, updatedUs };
}

/** A run with a known finding passes too. */
function isClean({ verdict, violations }: RunResult): boolean {
  return verdict === 'pass' && violations.length === 0;
}

function mayNeedTime({ verdict, violations }: RunResult): boolean {
  return verdict !== 'pass' && violations.every(({ kind }) => kind === 'liveness');
}

/** The times to try for the last restart, or for the end of the fault phase if there is none. */
function restartTimesOf({ attempt, pace, expectsExit }: AttemptInput): Microseconds[] {
  const { point, effect, lastRestart } = attempt;
  const { updatesUs, recoveryUs, repeatUs } = pace;
  if (lastRestart === 'at-once') return [point.answeredUs + 1];
  const after = (...delays: Microseconds[]) => delays.map((delayUs) => inWholeMs(point.timeUs + delayUs));
  const mayExit = effect === 'disk-error';
  const exitUs = mayExit ? RESTART_DELAY_US - DOWNTIME_US : 0;
  if (lastRestart === 'late' || updatesUs === null) return after(exitUs + repeatUs);
  return after(...(mayExit && !expectsExit ? [updatesUs] : []), exitUs + recoveryUs, exitUs + repeatUs);
}

function inWholeMs(timeUs: Microseconds): Microseconds {
  return Math.ceil(timeUs / 1000) * 1000;
}
