import { disk } from '../../../faults/verbs/disk.js';
import type { Job } from '../../../jobs/job.js';
import type { RunResult } from '../../../runner/result.js';
import type { Microseconds } from '../../../sim/message.js';
import { observedRun, type PointRun } from './observed-run.js';
import type { Attempt } from './plan.js';
import { DOWNTIME_US } from './point-faults.js';
import { type CrashPoint, DISCARDING, pointsOf } from './points.js';
import { PointScenarios } from './scenarios.js';
import type { Pace } from './survey-job.js';

/** A recovery from a fault may take this many times as long as the measured one. */
const SLOWER_RECOVERY = 8;

export interface AttemptInput {
  readonly attempt: Attempt;
  readonly pace: Pace;
  readonly strict: boolean;
}

export interface AttemptRun extends PointRun {
  /** False if the fault did not fire, because the run differed from the one that showed the point. */
  readonly isReached: boolean;
  /** The node's operations between its first and its last restart. Empty for a point that is itself in a recovery. */
  readonly recovery: readonly CrashPoint[];
}

/** Injects a fault at a point, lets clients write again, and restarts the node once more. */
export const attemptJob: Job<AttemptInput, never, AttemptRun> = function* (subject, input) {
  const scenarios = new PointScenarios(subject);
  const { point, faults } = input.attempt;
  const [firstUs, ...later] = restartTimesOf(input.attempt, input.pace);
  let run = yield* restartingAt(firstUs!, scenarios, input);
  for (const restartUs of later) {
    if (run.updatedUs !== undefined || run.result.verdict === 'fail') break;
    run = yield* restartingAt(restartUs, scenarios, input);
  }
  const points = run.result.verdict === 'pass' ? pointsOf(point.node, run.activity) : [];
  const following = points.filter(({ timeUs }) => timeUs > point.timeUs && timeUs < run.restartUs);
  const recovery = faults.length > 1 ? [] : following.filter(({ restartedUs }) => (restartedUs ?? 0) > point.timeUs);
  // An update that follows a partial record may be unreadable, until a compaction rewrites it from memory.
  const { updatedUs = run.restartUs } = run;
  const mayBeRepaired = following.some(({ call, timeUs }) => DISCARDING.includes(call) && timeUs > updatedUs);
  if (point.call === 'write' && mayBeRepaired) run = yield* restartingAt(updatedUs + 1, scenarios, input);
  const { document, result, restartUs } = run;
  const entry = `faults[${scenarios.ownFaults + faults.length - 1}]`;
  const isReached = result.faults.some((each) => each.entry === entry && each.startUs <= restartUs);
  return { document, result, isReached, recovery };
};

/** Runs an attempt. `updatedUs` is the first acknowledgement of an update between the fault and the last restart. */
function* restartingAt(restartUs: Microseconds, scenarios: PointScenarios, { attempt, pace, strict }: AttemptInput) {
  const { point, faults } = attempt;
  const added = [...faults, scenarios.restart(point.node, restartUs)];
  const runWith = (graceUs: Microseconds) =>
    observedRun(scenarios, scenarios.with(added, restartUs + DOWNTIME_US, inWholeMs(graceUs)), strict);
  const quick = yield* runWith(pace.recoveryUs);
  const run = mayNeedTime(quick.result) ? yield* runWith(SLOWER_RECOVERY * pace.recoveryUs) : quick;
  const updatedUs = run.activity.answersSince(point.timeUs).find((timeUs) => timeUs < restartUs);
  return { ...run, restartUs, updatedUs };
}

function mayNeedTime({ verdict, violations }: RunResult): boolean {
  return verdict !== 'pass' && violations.every(({ kind }) => kind === 'liveness');
}

/** The times to try for the last restart. The next one is needed if no update has succeeded since the fault. */
function restartTimesOf(
  { point, faults, lastRestart }: Attempt,
  { updatesUs, recoveryUs, repeatUs }: Pace,
): Microseconds[] {
  if (lastRestart === 'at-once') return [point.answeredUs + 1];
  const after = (...delays: Microseconds[]) => delays.map((delayUs) => inWholeMs(point.timeUs + delayUs));
  if (lastRestart === 'late' || updatesUs === null) return after(repeatUs);
  const mayKeepRunning = disk.verb in faults.at(-1)!;
  return mayKeepRunning ? after(updatesUs, recoveryUs, repeatUs) : after(recoveryUs, repeatUs);
}

function inWholeMs(timeUs: Microseconds): Microseconds {
  return Math.ceil(timeUs / 1000) * 1000;
}
