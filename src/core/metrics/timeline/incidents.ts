// Measures `recovery-time`. In the ordinary case, it is the period from a fault to the first answer after it:
//
//     fault       ✖ 1 s
//     write         ○━━━━━━━━━━━● 1.3 s
//     recovery    ├─── 300 ms ──┤
//
// Every other case is a named function in `incident/`, whose comment gives a history that needs it. In those histories,
// the fault lasts from 1 s to 5 s, and a write usually takes 10 ms. A stall is therefore abnormal above the *limit* of
// 30 ms, and it is an outage above the *outage threshold* of 1 s. test/core/metrics/incidents.test.ts runs each history.
//
//     To change                                  Edit
//     the wait for the first answer              `WAIT_EXCEPTIONS` in `wait-exceptions.ts`
//     what else interrupts the service           `OTHER_INTERRUPTIONS` in `interruptions.ts`
//     which stalls and outages a fault owns      `symptoms.ts`
//     which faults share a sample                `lastsUntil` in `open-incident.ts`
//     whether a sample exists, or is finished    `close.ts`
//     only the value of the sample               `recoveryTimeOf` in `availability/outage-metrics.ts`
//
// The first three rows change an incident's `recovery`, which is more than the sample. It also decides whether the next
// fault joins the incident, and how far `unavailability` looks for a stall. A rule that must affect neither belongs in
// `recoveryTimeOf`.
//
// If a change alters samples, raise the `revision` of the metrics in `availability/outage-metrics.ts`, so that they are
// not compared with older baselines.

import type { Service } from '../availability/service.ts';
import type { Disturbances } from './disturbances.ts';
import { closed, type Incident, isUntested } from './incident/close.ts';
import { longestInterruption, withDegradation } from './incident/interruptions.ts';
import { longestStallAfter } from './incident/longest-stall.ts';
import { addStep, lastsUntil, type OpenIncident, openIncident } from './incident/open-incident.ts';
import { type Step, stepsOf } from './incident/steps.ts';
import { type Symptoms, symptomsOf } from './incident/symptoms.ts';
import { type AnswerWait, WAIT_EXCEPTIONS } from './incident/wait-exceptions.ts';
import type { Fault } from './timeline.ts';
import type { Vacancy } from './vacancies.ts';

export type { Incident };

/** Each fault starts an incident, which gives one sample, unless the previous incident is still in progress. */
export function incidentsOf(
  faults: readonly Fault[],
  vacancies: readonly Vacancy[],
  service: Service,
  disturbances: Disturbances,
): readonly Incident[] {
  if (!service.hasOperations || faults.length === 0) return [];
  const incidents: OpenIncident[] = [];
  for (const step of stepsOf(faults, vacancies, service)) {
    const previous = incidents.at(-1);
    const joinsPrevious = previous !== undefined && lastsUntil(previous, step.fromUs);
    if (!joinsPrevious) incidents.push(openIncident(step.fromUs, service, disturbances));
    extend(incidents.at(-1)!, step);
  }
  return incidents.filter((incident) => !isUntested(incident)).map(closed);
}

/** Measures an incident up to the next fault. It looks at each step once, so a long chain of faults takes linear time. */
function extend(incident: OpenIncident, step: Step): void {
  // The order matters. The symptoms must see the incident as it was before this step.
  const symptoms = symptomsOf(step, incident);
  addStep(incident, symptoms);

  // The recovery reads `incident.degraded`, which `addStep` has just extended.
  const wait = waitForFirstAnswer(symptoms);
  if (wait.unaskedUs !== undefined) incident.unaskedByEnd.set(wait.untilUs, wait.unaskedUs);
  incident.recovery = withDegradation(longestInterruption(wait, symptoms), incident.degraded);

  // The longest stall comes last, because it reads the new recovery and the outages of this step.
  incident.longestStall = longestStallAfter(symptoms, incident);
}

/** The ordinary case, and then its exceptions. For an incident's first fault, `recoverySoFar` starts with that fault. */
function waitForFirstAnswer(symptoms: Symptoms): AnswerWait {
  const { recoverySoFar, step } = symptoms;
  let wait: AnswerWait = { fromUs: recoverySoFar.fromUs, untilUs: step.probe.answer.untilUs };
  for (const exception of WAIT_EXCEPTIONS) wait = exception(wait, symptoms) ?? wait;
  return wait;
}
