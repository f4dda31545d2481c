import { Progress, progress } from '../../checkers/liveness/progress.js';
import { CLIENT_OUTAGE } from '../../metrics/availability/outage-metrics.js';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.js';
import { span } from '../../text/quantities.js';
import { asDuration } from '../../text/written-durations.js';
import type { ObservedRun } from '../observed-run.js';
import type { SeedFact } from '../verdict/seed-facts.js';

/** `after: anytime` needs one response in each window, so a wait of almost two windows can pass. */
export function waitsAcrossWindows({ scenario, observers }: ObservedRun): readonly SeedFact[] {
  if (observers.checker.standing.length > 0) return [];
  return observers.liveness.checks.all.flatMap(({ entry, monitor }) =>
    monitor instanceof Progress ? longWait(scenario, entry, monitor.longestWaitUs) : [],
  );
}

function longWait(
  { expect }: Scenario,
  { after, withinUs }: EventuallyExpectation,
  waitUs: number,
): readonly SeedFact[] {
  if (after.kind !== 'anytime' || waitUs <= withinUs || expect.mayStop !== undefined) return [];
  if (expect.metrics.some(({ metric }) => metric === CLIENT_OUTAGE)) return [];
  const [wait, within] = [span(waitUs, [{ atMost: withinUs / 1_000 }]), asDuration(withinUs)];
  const message =
    `a client waited ${wait}, but 'after: anytime' needs only one response in each window of ${within}. ` +
    `To limit every wait, add '${CLIENT_OUTAGE}: { atMost: ${within} }' to 'expect.metrics'`;
  return [{ kind: 'long-wait', property: progress.name, message }];
}
