// Decides whether a report names `network.loss` as a possible cause of an outage.

import { FAILOVER_TIME } from '../../metrics/leadership/leadership.js';
import { clipped, lengthOf, merged, NEVER, type Period, totalOf } from '../../metrics/timeline/periods.js';
import { recoveryAllowanceUs } from '../../scenario/recovery-allowance.js';
import type { Scenario } from '../../scenario/scenario.js';
import { faultsDuring, isHarmful, periodOf } from '../active-faults.js';
import type { ObservedRun } from '../observed-run.js';
import type { SealedResult } from '../phases/seal.js';

/** Loss is a possible cause if the time that the faults do not explain would be an outage in itself. */
export function mayBeDueToLoss(outage: Period, { scenario, observers }: ObservedRun, sealed: SealedResult): boolean {
  // At a low rate of loss, a run may lose no message at all.
  if (scenario.network.loss === 0 || !observers.worldMarks.names.has('message-lost')) return false;
  const explainedUs = totalOf(explainedPartsOf(outage, scenario, sealed));
  return explainedUs === 0 || lengthOf(outage) - explainedUs > scenario.expect.outageThresholdUs;
}

/**
 * A fault explains an outage until another node takes over, or until the protocol has had time to recover from it.
 * A client may then still wait for its timeout, once for each node that does not answer.
 */
function explainedPartsOf(outage: Period, scenario: Scenario, { faults, metrics }: SealedResult): readonly Period[] {
  const failovers = new Map(metrics[FAILOVER_TIME]?.map(({ fault, period }) => [fault, period]));
  const targets = new Set(faultsDuring(outage, faults).flatMap(({ nodes }) => nodes));
  const retriesUs = Math.max(1, targets.size) * scenario.clients.timeoutUs;
  const allowanceUs = recoveryAllowanceUs(scenario);
  const periods = faults.filter(isHarmful).map((fault): Period => {
    const takeoverUs = failovers.get(fault.id)?.untilUs ?? NEVER;
    const recoveredUs = Math.min(takeoverUs, periodOf(fault).untilUs + allowanceUs);
    return { fromUs: fault.startUs, untilUs: recoveredUs + retriesUs };
  });
  return clipped(merged(periods), outage.fromUs, outage.untilUs);
}
