// Early releases checked `after: anytime` in separate windows, and stored no fact about a wait that spanned two of them.

import { duration } from '../../../core/base/text/quantities.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { CLIENT_OUTAGE } from '../../../core/metrics/availability/outage-metrics.ts';
import { factsOf, withFacts } from '../../../core/runner/facts/seed-facts.ts';
import type { RunResult } from '../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';

/** Adds that fact to a stored run in which a client waited longer than `progress` allows at any time. */
export function withLongWait(run: RunResult, { expect }: Scenario): RunResult {
  const kind = 'undecided-deadline';
  if (run.verdict !== 'pass' || expect.mayStop !== undefined || factsOf(run).some((fact) => fact.kind === kind))
    return run;
  const waitUs = Math.max(
    0,
    ...(run.metrics[CLIENT_OUTAGE] ?? []).map(({ value, observedUs }) => value ?? observedUs ?? 0),
  );
  const missed = expect.eventually.find(
    ({ property, after, withinUs }) => property === progress.name && after.kind === 'anytime' && waitUs > withinUs,
  );
  if (missed === undefined) return run;
  const message =
    `a client waited ${duration(waitUs)}, and the release that ran the shards did not check that against the limit of ` +
    `${duration(missed.withinUs)}. Rerun the shards`;
  return withFacts(run, [{ kind, property: progress.name, message }]);
}
