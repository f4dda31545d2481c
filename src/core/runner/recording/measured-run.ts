// Derives from the record of a run everything that its metrics share.

import { progress } from '../../checkers/liveness/progress.js';
import { usualWithinUs } from '../../checkers/liveness/property.js';
import { Outages } from '../../metrics/availability/outages.js';
import type { Service } from '../../metrics/availability/service.js';
import { MeasuredWindow } from '../../metrics/availability/window.js';
import type { MeasuredRun, MetricsContext } from '../../metrics/metric.js';
import { detectorsOf } from '../../metrics/protocol/is-detector.js';
import { disturbancesOf } from '../../metrics/timeline/disturbances.js';
import { episodesOf } from '../../metrics/timeline/episodes.js';
import { type Detectors, failuresOf } from '../../metrics/timeline/failures.js';
import { vacanciesOf } from '../../metrics/timeline/find-vacancies.js';
import { incidentsOf } from '../../metrics/timeline/incidents.js';
import {
  assertDisturbances,
  assertIncidents,
  assertTimeline,
  assertVacancies,
} from '../../metrics/timeline/invariants.js';
import { withRestartsEnded } from '../../metrics/timeline/rolling-restarts.js';
import { deadlineAllowanceUs } from '../../scenario/recovery-allowance.js';
import type { Scenario } from '../../scenario/scenario.js';
import { hasDeadline } from '../../scenario/sections/eventually.js';
import type { Microseconds } from '../../sim/message.js';
import type { Observers } from '../checks/observers.js';

/** In JavaScript, a wrong name would give undefined, so that a metric could count nothing and meet its bound. */
const UNKNOWN_MEMBERS = new Proxy(
  {},
  {
    get(usual, name, run: MeasuredRun) {
      if (typeof name === 'symbol' || name in usual || name === 'toJSON') return Reflect.get(usual, name);
      throw new TypeError(`the run has no member '${name}'. Expected one of: ${Object.keys(run).join(', ')}`);
    },
  },
);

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
  const run: MeasuredRun = {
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
    boundUs: boundOf(scenario),
    attemptUs,
    unsafe: checker.standing.some(({ kind }) => kind !== 'liveness'),
  };
  return Object.setPrototypeOf(run, UNKNOWN_MEMBERS);
}

/** The time in which the servers should recover. The figures cover only the run, so a default ends with it. */
function boundOf(scenario: Scenario): Microseconds {
  const entry = scenario.expect.eventually.find((each) => each.property === progress.name && hasDeadline(each));
  if (entry?.hasWrittenLimit) return entry.withinUs;
  const usualUs = Math.max(usualWithinUs(progress), deadlineAllowanceUs(scenario));
  return entry?.after.kind === 'settle' ? Math.min(usualUs, scenario.run.settleUs) : usualUs;
}

function honestDetectorsOf(context: MetricsContext): Detectors {
  const { observers, subjects } = detectorsOf(context);
  return { observers: observers.filter((node) => !context.world.hasLied(node)), subjects };
}
