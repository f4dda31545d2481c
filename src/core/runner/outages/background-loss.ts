// Decides whether a report names `network.loss` as a possible cause of an outage.

import { FAILOVER_TIME } from '../../metrics/leadership/leadership.ts';
import { clipped, lengthOf, merged, NEVER, type Period, totalOf } from '../../metrics/timeline/periods.ts';
import { recoveryAllowanceUs } from '../../scenario/recovery-allowance.ts';
import type { Microseconds } from '../../sim/message.ts';
import { faultsDuring, isHarmful, periodOf } from '../active-faults.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { SealedResult } from '../sealed-result.ts';

/** Loss is a possible cause if the time that the faults do not explain would be an outage in itself. */
export function mayBeDueToLoss(outage: Period, run: ObservedRun, sealed: SealedResult): boolean {
  const { scenario, observers } = run;
  // At a low rate of loss, a run may lose no message at all.
  if (scenario.network.loss === 0 || !observers.worldMarks.names.has('message-lost')) return false;
  const explainedUs = explainedTimeOf(outage, run, sealed);
  return explainedUs === 0 || lengthOf(outage) - explainedUs > scenario.expect.outageThresholdUs;
}

/**
 * A fault explains an outage until it ends, or until another node takes over. It also explains its aftermath, except
 * while a client is known to wait for a lost message. In the aftermath, the protocol recovers and the clients retry.
 */
function explainedTimeOf(outage: Period, run: ObservedRun, sealed: SealedResult): Microseconds {
  const { scenario, observers } = run;
  const { timeoutUs } = scenario.clients;
  const failovers = new Map(sealed.metrics[FAILOVER_TIME]?.map(({ fault, period }) => [fault, period]));
  const faultPeriods = (recoveryUs: Microseconds, retriesUs: Microseconds) =>
    sealed.faults.filter(isHarmful).map((fault): Period => {
      const takeoverUs = failovers.get(fault.id)?.untilUs ?? NEVER;
      const recoveredUs = Math.min(takeoverUs, periodOf(fault).untilUs + recoveryUs);
      return { fromUs: fault.startUs, untilUs: recoveredUs + retriesUs };
    });
  const direct = faultPeriods(0, 0);
  const withAftermath = faultPeriods(recoveryAllowanceUs(scenario), retriesAfterFaultsUs(outage, run, sealed));
  const lostWaits = observers.lostClientMessages.timesUs.map((fromUs) => ({ fromUs, untilUs: fromUs + timeoutUs }));
  const timeIn = (periods: readonly Period[]) => totalOf(clipped(merged(periods), outage.fromUs, outage.untilUs));
  const aftermathUs = timeIn([...withAftermath, ...lostWaits]) - timeIn([...direct, ...lostWaits]);
  return timeIn(direct) + aftermathUs;
}

/** After the faults of an outage, a client may wait for its timeout once for each node that did not answer. */
export function retriesAfterFaultsUs(outage: Period, { scenario }: ObservedRun, sealed: SealedResult): Microseconds {
  const targets = new Set(faultsDuring(outage, sealed.faults).flatMap(({ nodes }) => nodes));
  return Math.max(1, targets.size) * scenario.clients.timeoutUs;
}
