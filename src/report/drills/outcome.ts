// What a drill did to the service, as read from its metrics.

import { displayLabel } from '../../core/base/text/names.ts';
import { plural } from '../../core/base/text/quantities.ts';
import { ABORTS } from '../../core/metrics/availability/availability.ts';
import { LATENCY_WITHOUT_FAULTS } from '../../core/metrics/availability/operation-latency.ts';
import { CLIENT_OUTAGE, RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import { TOTAL_OUTAGE_PER_FAULT } from '../../core/metrics/availability/total-outage.ts';
import { DETECTION_TIME } from '../../core/metrics/leadership/detection.ts';
import { FAILOVER_TIME, LEADERLESS_TIME } from '../../core/metrics/leadership/leadership.ts';
import { decidesOnce } from '../../core/metrics/protocol/ballots.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';

/** The worst comes first. */
export const OUTCOMES = {
  violated: 'violated a property',
  waited: 'waited for the fault to end',
  partial: 'served only a part of the requests until the fault ended',
  untested: 'did not take place',
  undetected: 'was not detected',
  recovered: 'recovered by itself',
  decided: 'decided despite the fault',
  detected: 'was detected',
  spared: 'disabled no server',
  continued: 'continued',
  unmeasured: 'has no service that could be measured',
  healthy: 'without a fault',
} as const;

export interface Outcome {
  readonly kind: keyof typeof OUTCOMES;
  /** What the service did, even if a property was violated. */
  readonly effect: keyof typeof OUTCOMES;
  readonly why: string | null;
  readonly hasAlwaysWaited: boolean;
}

/** Lock conflicts vary from seed to seed, so a smaller rise in the fraction of aborts shows nothing. */
const MORE_ABORTS = 0.1;

export function outcomeOf(result: ScenarioResult): Outcome {
  const { firstFailure, violated } = result.evidence;
  const metric = metricOfHarm(result);
  const waits = waitsOf(result, metric);
  const effect = effectOf(result, metric, waits);
  const seedsThatWaited = effect === 'waited' ? Math.max(waits, unfinishedOf(result, metric)) : 0;
  const hasAlwaysWaited = seedsThatWaited >= result.seeds.run;
  if (firstFailure === null) {
    const why = effect === 'waited' ? whyItWaited(result, seedsThatWaited) : null;
    return { kind: effect, effect, why, hasAlwaysWaited };
  }
  const properties = [...violated.keys()].map(displayLabel).join(', ');
  return { kind: 'violated', effect, why: `${properties}; the service ${OUTCOMES[effect]}`, hasAlwaysWaited };
}

function effectOf(result: ScenarioResult, metric: string, waits: number): Outcome['kind'] {
  const { scenario, evidence, metrics } = result;
  const [fault] = scenario.faults;
  const { count = 0, censored = 0, max } = metrics[metric] ?? {};
  if (fault === undefined) return 'healthy';
  if (!evidence.fired.has(fault.path)) return 'untested';
  if (metric === DETECTION_TIME) return censored > 0 ? 'undetected' : count > 0 ? 'detected' : 'spared';
  if (count === 0) return 'unmeasured';
  if (waits > 0) return 'waited';
  if (isPartial(result)) return 'partial';
  // Clients that ask rarely see only the end of a wait, so its outage is shorter than its recovery.
  if (censored > 0) return 'waited';
  if (decidesOnce(scenario.protocol)) return 'decided';
  if (metric !== RECOVERY_TIME) return metrics[FAILOVER_TIME]?.count ? 'recovered' : 'continued';
  // No client notices a wait that is shorter than an ordinary operation.
  return max! > (metrics[LATENCY_WITHOUT_FAULTS]?.p50 ?? 0) ? 'recovered' : 'continued';
}

/**
 * Counts the seeds that waited. The outages of the service decide that, because one answer in between does not end the
 * wait, and a deposed leader may serve on. A rollout has one outage for each server.
 */
function waitsOf(result: ScenarioResult, metric: string): number {
  const hasOutages = result.scenario.drill!.point !== null && result.metrics[TOTAL_OUTAGE_PER_FAULT]?.count;
  return unfinishedOf(result, hasOutages ? TOTAL_OUTAGE_PER_FAULT : metric);
}

/** Whether some client waited for the fault to end, or many more transactions aborted than without it. */
function isPartial(result: ScenarioResult): boolean {
  const [during, without] = ['during-fault', 'without-faults'].map(
    (part) => result.metrics[`${ABORTS}.${part}`]?.mean ?? 0,
  );
  return unfinishedOf(result, CLIENT_OUTAGE) > 0 || during! - without! > MORE_ABORTS;
}

/** The metric that ranks drills and their seeds. Without clients, the service is to have a leader, or to detect. */
export function metricOfHarm({ scenario: { protocol, clients } }: ScenarioResult): string {
  if (protocol.isDetector) return DETECTION_TIME;
  return clients.count === 0 && protocol.leaderRole !== null ? LEADERLESS_TIME : RECOVERY_TIME;
}

/** Counts the samples that are only lower limits, because they lasted until the end of the fault or of the run. */
function unfinishedOf({ metrics }: ScenarioResult, metric: string): number {
  return metrics[metric]?.censored ?? 0;
}

function whyItWaited({ evidence, seeds }: ScenarioResult, waits: number): string | null {
  const cause = evidence.explanations.ofLongestOutage?.obstacle ?? evidence.explanations.firstObstacle;
  const often = waits < seeds.run ? `in ${waits} of ${plural(seeds.run, 'seed')}` : undefined;
  return [often, cause].filter((part) => part !== undefined).join(', ') || null;
}
