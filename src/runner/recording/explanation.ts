import { ballotsBeforeDecision } from '../../metrics/protocol/ballots.js';
import { stateAt } from '../../metrics/timeline/timeline.js';
import type { Microseconds } from '../../sim/message.js';
import { toleranceOf } from '../liveness/lasting-faults.js';
import type { ObservedRun, SealedResult } from '../result-of-run.js';
import type { RunExplanation, RunViolation } from '../run-result.js';
import { obstacleAt } from './obstacle.js';

/** More pairs than this say only that the detector errs everywhere. */
export const NAMED_SUSPICIONS = 4;

/** The cause of an outage is sought at this fraction of it, because its end is often only the clients' retries. */
const EARLY_IN_OUTAGE = 0.25;

/** Returns null if the run has nothing to explain. */
export function explanationOf(
  run: ObservedRun,
  sealed: SealedResult,
  violations: readonly RunViolation[],
): RunExplanation | null {
  if (run.observers.recorder === null) return null;
  const stall = violations.find(({ kind, expected }) => kind === 'liveness' && !expected);
  const outage = sealed.outages?.find(({ client }) => client === null);
  const timeUs = stall?.atUs ?? (outage && outage.fromUs + outage.lengthUs * EARLY_IN_OUTAGE);
  const obstacle = timeUs === undefined ? null : obstacleAt(timeUs, stall === undefined, run, sealed);
  const falseSuspicions = run.scenario.protocol.isDetector ? falseSuspicionsOf(run, sealed) : [];
  const lateDecisionUs = lateDecisionOf(run);
  const explanation = {
    ...(lateDecisionUs !== null && { lateDecisionUs }),
    ...(obstacle !== null && { obstacle }),
    ...(stall !== undefined && obstacle !== null && toleranceOf(run) === 'exceeded' && { exceedsTolerance: true }),
    ...(falseSuspicions.length > 0 && { falseSuspicions }),
  };
  return Object.keys(explanation).length === 0 ? null : explanation;
}

/** The metrics count from the first ballot, so they do not show that no proposer started for a long time. */
function lateDecisionOf({ scenario, observers, withoutMetrics }: ObservedRun): Microseconds | null {
  if (withoutMetrics || scenario.protocol.ballots === undefined) return null;
  const { firstBallotUs, decidedUs } = ballotsBeforeDecision(observers.measurement.context);
  return firstBallotUs !== null && firstBallotUs >= scenario.expect.outageThresholdUs ? decidedUs : null;
}

function falseSuspicionsOf({ observers, simulation }: ObservedRun, { virtualTimeUs }: SealedResult): readonly string[] {
  const timeline = observers.recorder!.timeline();
  const pairs = new Set<string>();
  for (const [suspect, suspicions] of timeline.suspicions) {
    for (const { observer, fromUs } of suspicions) {
      if (fromUs > virtualTimeUs || stateAt(timeline, fromUs).stopped.has(suspect)) continue;
      pairs.add(`${simulation.nameOf(observer)} suspected ${simulation.nameOf(suspect)}`);
      if (pairs.size > NAMED_SUSPICIONS) return [...pairs];
    }
  }
  return [...pairs];
}
