// A run in which a periodic timer hardly fires, or a timeout cannot expire, says nothing about what that timer does.

import { disrupts, hasDuration } from '../../faults/traits.ts';
import type { Microseconds } from '../../sim/message.ts';
import { usualUs } from '../phases.ts';
import { longestTimeoutUs, recoveryAllowanceUs } from '../recovery-allowance.ts';
import type { Scenario } from '../scenario.ts';
import { latest } from '../sections/faults/schedule.ts';
import { isProbed, longestPeriodOf } from './periods.ts';

/** An hourly compaction beside heartbeats every 50 ms must not make each seed last for hours. A detector has no faster work. */
const LONGEST_US = 600_000_000;

/** The longest period of each variant whose nodes are a user's classes, by its label. A file without variants has ''. */
export type ProbedPeriods = Readonly<Record<string, Microseconds>>;

/** Whether only running the user's nodes can tell how long the default run is. */
export function needsProbe(scenario: Scenario): boolean {
  return coversPeriods(scenario) && isProbed(scenario);
}

/**
 * Returns the least length of the fault phase, or null if the usual one covers enough periods and timeouts.
 *
 * @param probed if it is given, no node is run
 */
export function lengthForPeriods(scenario: Scenario, probed: ProbedPeriods | undefined): Microseconds | null {
  if (!coversPeriods(scenario)) return null;
  const isGiven = probed !== undefined && isProbed(scenario);
  const periodUs = isGiven ? (probed[scenario.variant ?? ''] ?? 0) : periodOrZero(scenario);
  const limitUs = scenario.protocol.isDetector ? Number.POSITIVE_INFINITY : LONGEST_US;
  const periodsUs = Math.min(Math.ceil(scenario.run.periods! * periodUs), limitUs);
  const reactionsUs = lengthForReactions(scenario, Math.max(periodsUs, scenario.run.forUs));
  const lengthUs = Math.max(periodsUs, Math.min(reactionsUs, limitUs));
  return lengthUs > usualUs('for') ? lengthUs : null;
}

/** Returns the length in which the protocol recovers from each fault that `forUs` would end before a timeout expires, or 0. */
function lengthForReactions(scenario: Scenario, forUs: Microseconds): Microseconds {
  const allowanceUs = recoveryAllowanceUs(scenario);
  const reactionUs = scenario.protocol.isDetector ? allowanceUs : longestTimeoutUs(scenario);
  const startsUs = scenario.faults.flatMap((fault) => {
    const { timing, lasts } = fault;
    const isOpenEnded = timing.kind === 'at' && lasts === null && hasDuration(fault) && disrupts(fault);
    return isOpenEnded ? latest(timing.at) : [];
  });
  return Math.max(
    0,
    ...startsUs.filter((startUs) => startUs + reactionUs > forUs).map((startUs) => startUs + allowanceUs),
  );
}

function coversPeriods({ run, steps }: Scenario): boolean {
  return Boolean(run.periods) && steps === undefined;
}

function periodOrZero(scenario: Scenario): Microseconds {
  try {
    return longestPeriodOf(scenario);
  } catch {
    // The loader never throws. A seed that meets the same exception reports it.
    return 0;
  }
}
