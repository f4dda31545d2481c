// A release starts only when the old process has ended, and a graceful shutdown may outlast the run.

import { instant } from '../../../base/text/quantities.ts';
import { isOnlyShown } from '../../../metrics/statistics/bounds.ts';
import type { ExtraTime } from '../extra-time.ts';
import { type Goal, type Wait, waitFor } from '../goal.ts';

const DEPLOYMENT = 'deployment';

export const deploymentsFinish: Goal = {
  property: DEPLOYMENT,
  pursue: waitFor(pendingDeployments),
  completesScenario: true,
};

/** Waits for the releases that had not started when the run ended, so that the later goals test them. */
function pendingDeployments({ scenario, simulation, limits }: ExtraTime): Wait | null {
  const { deployments } = simulation;
  const waiting = deployments.waiting;
  if (waiting.length === 0) return null;
  const { horizonUs, recoveryPeriodUs } = limits;
  return {
    limitUs: horizonUs,
    afterwardsUs: recoveryPeriodUs,
    isReached: () => deployments.waiting.length === 0,
    facts(hasStarted, atUs) {
      const now = instant(atUs);
      if (!hasStarted) {
        const message = `the release had not started on ${deployments.waiting.join(', ')} by ${now}. End the fault that keeps the node from restarting`;
        return [{ kind: 'undecided', property: DEPLOYMENT, message }];
      }
      const message =
        `the release started on ${waiting.join(', ')} only at about ${now}, after the run had ended, so the metrics ` +
        "do not cover it. Increase 'run.for', or make the old process stop sooner";
      const kind = scenario.expect.metrics.every(isOnlyShown) ? 'needed-more-time' : 'bound-in-doubt';
      return [{ kind, property: DEPLOYMENT, message }];
    },
  };
}
