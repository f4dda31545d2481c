import { disk } from '../../faults/verbs/disk.js';
import type { RunResult } from '../../runner/result.js';
import type { Microseconds } from '../../sim/message.js';
import type { Job } from '../job.js';
import { observedRun, type PointRun } from './observed-run.js';
import type { Attempt } from './plan.js';
import { DOWNTIME_US } from './point-faults.js';
import { type CrashPoint, pointsOf } from './points.js';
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
export const attemptJob: Job<AttemptInput, never, AttemptRun> = function* (subject, { attempt, pace, strict }) {
  const scenarios = new PointScenarios(subject);
  const { point, faults } = attempt;
  const times = restartTimesOf(attempt, pace);
  for (;;) {
    const restartUs = times.shift()!;
    const added = [...faults, scenarios.restart(point.node, restartUs)];
    const runWith = (graceUs: Microseconds) =>
      observedRun(scenarios, scenarios.with(added, restartUs + DOWNTIME_US, inWholeMs(graceUs)), strict);
    const quick = yield* runWith(pace.recoveryUs);
    const { document, result, activity } = mayNeedTime(quick.result)
      ? yield* runWith(SLOWER_RECOVERY * pace.recoveryUs)
      : quick;
    const hasWrittenAgain = activity.answersSince(point.timeUs).some((timeUs) => timeUs < restartUs);
    if (!hasWrittenAgain && result.verdict !== 'fail' && times.length > 0) continue;
    const entry = `faults[${scenarios.ownFaults + faults.length - 1}]`;
    const isReached = result.faults.some((each) => each.entry === entry && each.startUs <= restartUs);
    const points = faults.length === 1 && result.verdict === 'pass' ? pointsOf(point.node, activity) : [];
    const recovery = points.filter(
      ({ restartedUs, timeUs }) => (restartedUs ?? 0) > point.timeUs && timeUs < restartUs,
    );
    return { document, result, isReached, recovery };
  }
};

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
