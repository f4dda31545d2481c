import { Progress, progress } from '../../checkers/liveness/progress.js';
import { CLIENT_OUTAGE } from '../../metrics/availability/outage-metrics.js';
import { span } from '../../text/quantities.js';
import { asDuration } from '../../text/written-durations.js';
import type { ObservedRun } from '../observed-run.js';
import type { SeedFact } from '../verdict/seed-facts.js';

/** `after: anytime` needs one response in each window, so a wait of almost two windows can pass. */
export function waitsAcrossWindows({ scenario: { expect }, observers }: ObservedRun): readonly SeedFact[] {
  if (observers.checker.standing.length > 0 || expect.mayStop !== undefined) return [];
  if (expect.metrics.some(({ metric }) => metric === CLIENT_OUTAGE)) return [];
  return observers.liveness.checks.all.flatMap(({ entry: { after, withinUs }, monitor }): readonly SeedFact[] => {
    if (after.kind !== 'anytime' || !(monitor instanceof Progress) || monitor.longestWaitUs <= withinUs) return [];
    const [wait, within] = [span(monitor.longestWaitUs, [{ atMost: withinUs / 1_000 }]), asDuration(withinUs)];
    const message =
      `a client waited ${wait}, but 'after: anytime' needs only one response in each window of ${within}. ` +
      `To limit every wait, add '${CLIENT_OUTAGE}: { atMost: ${within} }' to 'expect.metrics'`;
    return [{ kind: 'bound-misleads', property: progress.name, message }];
  });
}
