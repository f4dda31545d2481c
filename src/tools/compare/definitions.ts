// Decides whether two releases measured a metric in the same way.

import { faultNamed } from '../../core/faults/traits.ts';
import { FAULT_TOLERANCE, UNAVAILABILITY } from '../../core/metrics/availability/outage-metrics.ts';
import { agreeOnCleanFault, hasFalseSuspicion, recoversWithoutLeader } from '../../core/metrics/revisions.ts';
import { mean } from '../../core/metrics/statistics/difference.ts';
import { summaryIn } from '../../report/baseline/reported-run.ts';
import type { ReportedRun, ReportedScenario } from '../../report/results/reported-scenario.ts';

/** With `close` definitions, a worse value is a regression, but a better one may be due to the definition. */
export type Agreement = 'same' | 'close' | 'different';

export function agreementOn(metric: string, before: ReportedScenario, after: ReportedScenario): Agreement {
  const earlier = before.metricRevisions[metric] ?? 1;
  const later = after.metricRevisions[metric] ?? 1;
  if (earlier === later && before.version === after.version) return 'same';
  const identical = identicalRunsOf(before, after);
  const samplesOf = (run: ReportedRun) => JSON.stringify(summaryIn(run, metric));
  const agreeOnRuns = identical.every(([old, now]) => samplesOf(old) === samplesOf(now));
  // Identical runs with different samples show a change even if its release did not raise the revision.
  if (earlier === later) return agreeOnRuns || before.hash !== after.hash ? 'same' : 'different';
  if (identical.length === Math.min(before.runs.length, after.runs.length)) return agreeOnRuns ? 'same' : 'different';
  const areClean = [...before.runs, ...after.runs].every((run) => isClean(run, metric));
  return areClean && agreeOnCleanFault(metric, earlier, later) ? 'close' : 'different';
}

/**
 * Whether `fault-tolerance` has moved in the same direction as its bound, which alone could have caused that. If a bound
 * is unknown, it may have caused any change that the downtime does not explain.
 */
export function followsItsBound(metric: string, before: ReportedScenario, after: ReportedScenario): boolean {
  if (metric !== FAULT_TOLERANCE) return false;
  const changeOf = (name: string) => meanIn(after, name) - meanIn(before, name);
  const change = changeOf(FAULT_TOLERANCE);
  if (before.toleratedOutageMs === undefined || after.toleratedOutageMs === undefined)
    return change !== 0 && change * changeOf(UNAVAILABILITY) >= 0;
  return (after.toleratedOutageMs - before.toleratedOutageMs) * change > 0;
}

function meanIn({ runs }: ReportedScenario, metric: string): number {
  return mean(runs.flatMap((run) => summaryIn(run, metric).mean ?? []));
}

/** Whether the scenario and the user's code are unchanged, so that only the release of splitbrain differs. */
export function isUpgrade(before: ReportedScenario, after: ReportedScenario): boolean {
  const isUnchanged = before.hash !== null && before.hash === after.hash && before.codeHash === after.codeHash;
  return isUnchanged && before.bug === after.bug && before.version !== after.version;
}

function identicalRunsOf(
  before: ReportedScenario,
  after: ReportedScenario,
): readonly (readonly [ReportedRun, ReportedRun])[] {
  const bySeed = new Map(before.runs.map((run) => [run.seed, run]));
  return after.runs.flatMap((run) => {
    const old = bySeed.get(run.seed);
    return old?.hash !== undefined && old.hash === run.hash ? [[old, run] as const] : [];
  });
}

/** Whether a run has at most one clean fault, and nothing else that the revisions of a metric count differently. */
function isClean({ faultVerbs, samples, isCutShort }: ReportedRun, metric: string): boolean {
  if (faultVerbs === undefined || faultVerbs.length > 1 || isCutShort) return false;
  if (hasFalseSuspicion(metric, samples, faultVerbs.length)) return false;
  if (recoversWithoutLeader(metric, samples)) return false;
  return faultVerbs.map(faultNamed).every((fault) => fault?.disables || fault?.cutsLinks);
}
