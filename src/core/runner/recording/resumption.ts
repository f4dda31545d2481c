import { RECOVERY_TIME } from '../../metrics/availability/outage-metrics.ts';
import { NEVER } from '../../metrics/timeline/periods.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { SealedResult } from '../sealed-result.ts';
import { outageRuleOf } from './outage-rule.ts';

/** If a run ended during a recovery, returns the time of the first answer in its extra time, and otherwise null. */
export function resumptionOf({ scenario, observers }: ObservedRun, sealed: SealedResult): number | null {
  if (!sealed.metrics[RECOVERY_TIME]?.some(({ value, isCutShort }) => value === null && !isCutShort)) return null;
  const rule = outageRuleOf(scenario, observers.refusals);
  const later = observers.history.operations.filter(
    ({ endedUs }) => endedUs === null || endedUs > sealed.virtualTimeUs,
  );
  // As for `recovery-time`, a read counts only if no client writes.
  const writes = later.filter(rule.isWrite);
  const answers = (writes.length > 0 ? writes : later).filter(rule.isAnswer);
  const resumedUs = answers.reduce((first, { endedUs }) => Math.min(first, endedUs!), NEVER);
  return resumedUs === NEVER ? null : resumedUs;
}
