// Derives from the record of a run everything that its metrics share.

import { progress } from '../../checkers/liveness/progress.ts';
import { usualWithinUs } from '../../checkers/liveness/property.ts';
import { Outages } from '../../metrics/availability/outages.ts';
import type { Service } from '../../metrics/availability/service.ts';
import { MeasuredWindow } from '../../metrics/availability/window.ts';
import type { MeasuredRun, MetricsContext } from '../../metrics/metric.ts';
import { detectorsOf } from '../../metrics/protocol/is-detector.ts';
import { disturbancesOf } from '../../metrics/timeline/disturbances.ts';
import { episodesOf } from '../../metrics/timeline/episodes.ts';
import { type Detectors, failuresOf } from '../../metrics/timeline/failures.ts';
import { vacanciesOf } from '../../metrics/timeline/find-vacancies.ts';
import { incidentsOf } from '../../metrics/timeline/incidents.ts';
import {
  assertDisturbances,
  assertIncidents,
  assertTimeline,
  assertVacancies,
} from '../../metrics/timeline/invariants.ts';
import { withRestartsEnded } from '../../metrics/timeline/rolling-restarts.ts';
import { deadlineAllowanceUs } from '../../scenario/recovery-allowance.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hasDeadline } from '../../scenario/sections/eventually.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Observers } from '../checks/observers.ts';

export function measuredRunOf(scenario: Scenario, observers: Observers, service: Service): MeasuredRun {
  const { recorder, measurement, redundancy, checker } = observers;
  const timeline = withRestartsEnded(recorder!.timeline(), service);
  assertTimeline(timeline);
  const attemptUs = scenario.clients.timeoutUs;
  const disturbances = disturbancesOf(service, timeline.faults, attemptUs);
  assertDisturbances(service.stalls, disturbances);
  const vacancies = vacanciesOf(timeline, service.rule.outageThresholdUs, disturbances.outages);
  assertVacancies(vacancies);
  const failures = failuresOf(timeline, honestDetectorsOf(measurement.context));
  const incidents = incidentsOf(timeline.faults, vacancies, service, disturbances);
  assertIncidents(incidents);
  return {
    settleStartUs: scenario.run.forUs,
    endUs: service.endUs,
    timeline,
    vacancies,
    failures,
    disturbances,
    incidents,
    episodes: episodesOf(timeline, vacancies, failures),
    caughtUp: redundancy?.reached ?? null,
    lastToCatchUp: redundancy?.slowest,
    replicasAfter: redundancy?.replicas,
    suspectsWithinUs: scenario.protocol.suspectsWithinUs?.(scenario.options),
    service,
    window: new MeasuredWindow(
      service,
      { fromUs: disturbances.measuredFromUs, untilUs: scenario.run.forUs },
      attemptUs,
    ),
    outages: new Outages({ service, disturbances, vacancies }),
    boundUs: recoveryBoundOf(scenario),
    attemptUs,
    unsafe: checker.standing.some(({ kind }) => kind !== 'liveness'),
  };
}

/** The time in which the servers should recover. The figures cover only the run, so a default ends with it. */
export function recoveryBoundOf(scenario: Scenario): Microseconds {
  const entry = scenario.expect.eventually.find((each) => each.property === progress.name && hasDeadline(each));
  if (entry?.hasWrittenLimit) return entry.withinUs;
  const usualUs = Math.max(usualWithinUs(progress), deadlineAllowanceUs(scenario));
  return entry?.after.kind === 'settle' ? Math.min(usualUs, scenario.run.settleUs) : usualUs;
}

function honestDetectorsOf(context: MetricsContext): Detectors {
  const { observers, subjects } = detectorsOf(context);
  return { observers: observers.filter((node) => !context.world.hasLied(node)), subjects };
}
