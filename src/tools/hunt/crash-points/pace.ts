import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Activity } from './activity.ts';
import { isDecided, observedRun, partialChecksOf } from './observed-run.ts';
import { DOWNTIME_US } from './point-faults.ts';
import type { CrashPoint } from './points.ts';
import type { PointScenarios } from './scenarios.ts';

/** The number of updates that should succeed between a fault and the last restart. */
const FURTHER_UPDATES = 3;
/** The fractions of the scenario's settle phase that may be enough. */
const SETTLE_FRACTIONS = [1 / 16, 1 / 8, 1 / 4, 1 / 2];
/** Other runs may need this many times the settle phase that was enough for one. */
const SETTLE_MARGIN = 1.5;

/** How long the programs take for their work. */
export interface Pace {
  /** The time for a few updates, or null if no client reports updates. */
  readonly updatesUs: Microseconds | null;
  /** The time from a fault until the node has restarted and served a few updates. */
  readonly recoveryUs: Microseconds;
  /** The time from a fault until the node has restarted and repeated the work of a whole run. */
  readonly repeatUs: Microseconds;
  /** A shorter settle phase that decides the checks after a restart, or null if there is none. */
  readonly settleUs: Microseconds | null;
  /** See `isDecided`. */
  readonly partialChecks: readonly string[];
}

/** Restarts a node in the middle of its work. Also returns the activity of that run. */
export function* measurePace(
  scenarios: PointScenarios,
  points: readonly CrashPoint[],
  activity: Activity,
): Interruptible<{ readonly pace: Pace; readonly activity: Activity }> {
  const busyUs = points.reduce((latest, { timeUs }) => Math.max(latest, timeUs), 0);
  // A second downtime is the margin for a program that takes almost no time.
  const restartUs = 2 * DOWNTIME_US + activity.startUpUs;
  const { updates } = activity;
  if (updates.length === 0) {
    const repeatUs = restartUs + busyUs;
    return { pace: { updatesUs: null, recoveryUs: repeatUs, repeatUs, settleUs: null, partialChecks: [] }, activity };
  }
  const updatesUs = (FURTHER_UPDATES * updates.at(-1)!.answeredUs) / updates.length;
  const { node, timeUs } = points[Math.floor(points.length / 2)]!;
  const allowedUs = restartUs + busyUs + scenarios.original.clients.timeoutUs;
  const restart = scenarios.restart(node, timeUs);
  const restarted = yield* observedRun(scenarios, scenarios.with([restart], timeUs + allowedUs, 0), false);
  const [servedUs = timeUs + allowedUs] = restarted.activity.answersSince(timeUs);
  const recoveryUs = Math.max(restartUs, servedUs - timeUs) + updatesUs;
  const partialChecks = partialChecksOf(restarted.result);
  const settleUs = yield* briefSettleUs(scenarios, restart, timeUs, {
    recoveryUs: Math.ceil(recoveryUs),
    partialChecks,
  });
  return {
    pace: { updatesUs, recoveryUs, repeatUs: recoveryUs + busyUs, settleUs, partialChecks },
    activity: restarted.activity,
  };
}

function* briefSettleUs(
  scenarios: PointScenarios,
  restart: Document,
  timeUs: Microseconds,
  { recoveryUs, partialChecks }: Pick<Pace, 'recoveryUs' | 'partialChecks'>,
): Interruptible<Microseconds | null> {
  for (const fraction of SETTLE_FRACTIONS) {
    const settleUs = recoveryUs + Math.ceil(fraction * scenarios.original.run.settleUs);
    const document = scenarios.briefly([restart], timeUs + DOWNTIME_US, settleUs, recoveryUs);
    if (document !== null && isDecided(yield* observedRun(scenarios, document, false), timeUs, partialChecks))
      return Math.ceil(SETTLE_MARGIN * settleUs);
  }
  return null;
}
