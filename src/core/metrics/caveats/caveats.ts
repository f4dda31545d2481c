// Finds the cases in which one figure is not the whole answer. docs/reference/metrics.md#notes-on-a-recovery-time describes them.
// test/core/metrics/caveat-limits.test.ts has a history on each side of every constant in this folder.

import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Wait } from '../availability/stalls.ts';
import { unobservedPeriodsOf } from '../availability/unobserved.ts';
import type { MeasuredRun } from '../metric.ts';
import { firstAnswerAmong } from '../timeline/first-answer.ts';
import type { Incident } from '../timeline/incidents.ts';
import {
  clipped,
  coverageOf,
  firstStartingFrom,
  lengthOf,
  longestOf,
  merged,
  NEVER,
  overlapping,
  type Period,
  totalOf,
} from '../timeline/periods.ts';
import { stateAt } from '../timeline/timeline.ts';
import type { Caveat } from './caveat.ts';
import { slowPeriodsOf } from './slow.ts';
import { stillFailing } from './still-failing.ts';

/**
 * Unobserved time matters if it exceeds this fraction of both the measured time and the outage threshold.
 * Clients at 5 requests a second often leave 200 ms, which must not put every failover in doubt.
 */
const NOTABLE_GAP = 0.25;

/** Random arrivals leave some long gap in any long run. Gaps after the first write matter if they fill this fraction of the time. */
const MOSTLY_UNOBSERVED = 1 / 2;

/** @param boundsUs the scenario's upper bounds on `recovery-time` */
export function caveatsOf(run: MeasuredRun, boundsUs: readonly Microseconds[]): readonly Caveat[] {
  if (!run.service.hasOperations) return [];
  const few = fewClients(run);
  // Each gap between the served clients may be an outage of its own.
  const explained = new Set(few.map(({ fault }) => fault));
  const others = [...severalOutages(run), ...rareRequests(run)].filter(({ fault }) => !explained.has(fault));
  return [
    ...stillFailing(run, boundsUs),
    ...slowService(run),
    ...overlaps(run),
    ...few,
    ...others,
    ...backgroundStalls(run),
  ];
}

function startOf({ faults }: Incident): Microseconds {
  return faults[0]!.fromUs;
}

/** The fault under which the latest incident up to a time is listed. */
function faultAt(timeUs: Microseconds, { incidents }: MeasuredRun): number | null {
  const next = firstIndex(incidents.length, (index) => startOf(incidents[index]!) > timeUs);
  return incidents[next - 1]?.mainFault.id ?? null;
}

function slowService(run: MeasuredRun): readonly Caveat[] {
  return slowPeriodsOf(run).map((period) => {
    // The first late operation may have been in flight when the fault struck.
    const timeUs = period.fromUs + run.disturbances.limitUs;
    const isDuringFault = stateAt(run.timeline, timeUs).faults.length > 0;
    return {
      kind: 'slow-service',
      fault: isDuringFault ? faultAt(timeUs, run) : null,
      fromUs: period.fromUs,
      lengthUs: lengthOf(period),
      partUs: period.silenceUs,
      isEvident: period.isThroughout,
    };
  });
}

/** An incident is listed under one fault, but any other that is active may have caused its interruptions. */
function overlaps({ incidents, timeline }: MeasuredRun): readonly Caveat[] {
  return incidents.flatMap(({ faults, mainFault, recovery }) => {
    if (mainFault.isRandom || lengthOf(recovery) === 0) return [];
    const active = new Set([...faults, ...stateAt(timeline, faults[0]!.fromUs).faults]);
    const others = [...active].filter(
      (each) => each !== mainFault && (each.disrupts || each.degrades || each.isRollout),
    );
    const splitUs = Math.min(Math.max(mainFault.fromUs, recovery.fromUs), recovery.untilUs);
    const parts = { fromUs: recovery.fromUs, lengthUs: splitUs - recovery.fromUs, partUs: recovery.untilUs - splitUs };
    return others.map(
      ({ id }): Caveat => ({ kind: 'overlap', fault: mainFault.id, otherFault: id, ...parts, isEvident: false }),
    );
  });
}

/** Under a light load, a client that is cut off is often the only one that asks, so its wait counts as an outage. */
function fewClients({ incidents, service }: MeasuredRun): readonly Caveat[] {
  if (incidents.every(({ outages }) => outages.length === 0)) return [];
  const { waits, rule } = service;
  const byStart = waits.toSorted((a, b) => a.fromUs - b.fromUs);
  return incidents.flatMap(({ outages, mainFault }): Caveat[] => {
    if (outages.length === 0) return [];
    const whole = { fromUs: outages[0]!.fromUs, untilUs: outages.at(-1)!.untilUs };
    const first = firstStartingFrom(byStart, mainFault.fromUs - rule.outageThresholdUs);
    const own = byStart.slice(first, firstStartingFrom(byStart, whole.untilUs));
    const waiting = new Set(own.filter(({ isMissed }) => isMissed).map(({ client }) => client));
    // A request that is sent just before the end of an outage is served in any case.
    const isServed = ({ client, fromUs, servedUs }: Wait) =>
      !waiting.has(client) && fromUs >= whole.fromUs && (servedUs ?? NEVER) < whole.untilUs - rule.outageThresholdUs;
    const served = new Set(own.filter(isServed).map(({ client }) => client));
    if (waiting.size === 0 || served.size <= waiting.size) return [];
    const { fromUs } = whole;
    return [
      {
        kind: 'few-clients',
        fault: mainFault.id,
        fromUs,
        lengthUs: lengthOf(whole),
        count: waiting.size,
        isEvident: false,
      },
    ];
  });
}

/** An outage that reaches into the next incident counts in full, because neither recovery time includes all of it. */
function severalOutages({ incidents, disturbances, service }: MeasuredRun): readonly Caveat[] {
  return incidents.flatMap(({ outages: parts, recovery, mainFault }): Caveat[] => {
    if (parts.length === 0) return [];
    const { fromUs } = parts[0]!;
    const outages = overlapping(disturbances.outages, fromUs, parts.at(-1)!.untilUs);
    const lengthUs = totalOf(outages) - (fromUs - outages[0]!.fromUs);
    const excessUs = lengthUs - lengthOf(recovery);
    if (excessUs <= (outages.length > 1 ? 0 : service.rule.outageThresholdUs)) return [];
    return [{ kind: 'several-outages', fault: mainFault.id, fromUs, lengthUs, count: outages.length, isEvident: true }];
  });
}

/**
 * The stalls that begin more than the outage threshold after all faults so far have ended. An outage after a fault may
 * be its late effect. Of the other stalls, only the longest is kept.
 */
function backgroundStalls(run: MeasuredRun): readonly Caveat[] {
  const { timeline, disturbances, service } = run;
  if (timeline.faults.length === 0) return [];
  const { outageThresholdUs } = service.rule;
  const faulty = merged(timeline.faults);
  const isCalm = ({ fromUs }: Period) =>
    overlapping(faulty, fromUs - outageThresholdUs - 1, fromUs + disturbances.limitUs + 1).length === 0;
  const calm = disturbances.abnormal.filter(isCalm);
  if (calm.length === 0) return [];
  // A client's first operation has to find the leader.
  const firstAnswers = new Map<NodeId, Microseconds>();
  for (const { client, endedUs } of service.usefulAnswers) firstAnswers.getOrInsert(client, endedUs!);
  const startedUs = Math.min(timeline.faults[0]!.fromUs, Math.max(...firstAnswers.values()));
  const started = calm.filter(({ fromUs }) => fromUs >= startedUs);
  const caveats = started.map((stall): Caveat => {
    const fault = faultAt(stall.fromUs, run);
    const isOutage = overlapping(disturbances.outages, stall.fromUs, stall.untilUs).length > 0;
    // A stall that a fault prolongs shows only its first part to be independent of that fault.
    const untilUs = overlapping(faulty, stall.fromUs, stall.untilUs)[0]?.fromUs ?? stall.untilUs;
    // Overlapping stalls are joined, although no client has waited for all of them.
    const longest = longestOf(overlapping(service.stalls, stall.fromUs, untilUs), stall.fromUs, untilUs);
    return {
      kind: 'background',
      fault,
      fromUs: longest.fromUs,
      lengthUs: lengthOf(longest),
      isEvident: isOutage && fault !== null,
    };
  });
  const others = caveats.filter(({ isEvident }) => !isEvident).sort((a, b) => b.lengthUs - a.lengthUs);
  return [...caveats.filter(({ isEvident }) => isEvident), ...others.slice(0, 1)];
}

function rareRequests(run: MeasuredRun): readonly Caveat[] {
  const { incidents, service } = run;
  if (incidents.length === 0) return [];
  const unobserved = unobservedPeriodsOf(run);
  const unobservedUs = coverageOf(unobserved);
  const longGaps = unobserved.filter((gap) => lengthOf(gap) > service.rule.outageThresholdUs);
  // The clients may stop long before the run ends.
  const lastWriteUs = service.usefulWrites.at(-1)?.endedUs ?? 0;
  return incidents.flatMap((incident, index) => {
    const lastFaultUs = incident.faults.at(-1)!.fromUs;
    const seenUs = firstAnswerAmong(service.usefulWrites, lastFaultUs)?.endedUs ?? service.firstAnswerTo(lastFaultUs);
    if (seenUs === null) return [];
    const next = incidents[index + 1];
    const rest = { fromUs: seenUs, untilUs: Math.min(next === undefined ? NEVER : startOf(next), lastWriteUs) };
    const first = { lengthUs: seenUs - startOf(incident), partUs: unobservedUs(startOf(incident), seenUs) };
    return [...firstGap(incident, first, service.rule.outageThresholdUs), ...laterGap(incident, rest, longGaps)];
  });
}

/**
 * A fault may have stopped the service until the first write after it, or the first read if no write follows. If no client
 * has noticed the fault, a gap below the outage threshold is not evident, because random arrivals often leave one.
 */
function firstGap(
  incident: Incident,
  { lengthUs, partUs }: { readonly lengthUs: Microseconds; readonly partUs: Microseconds },
  outageThresholdUs: Microseconds,
): readonly Caveat[] {
  const recoveryUs = lengthOf(incident.recovery);
  // A longer interruption decides the recovery time in any case.
  if (lengthUs < recoveryUs) return [];
  const measuredUs = recoveryUs > 0 ? lengthUs : 0;
  if (partUs <= NOTABLE_GAP * Math.max(measuredUs, outageThresholdUs)) return [];
  const isEvident = recoveryUs > 0 || partUs > outageThresholdUs;
  const fromUs = startOf(incident);
  return [{ kind: 'rare-requests', fault: incident.mainFault.id, fromUs, lengthUs, partUs, isEvident }];
}

/** A fault can also stop the service after a write has succeeded, as when a replica returns. */
function laterGap({ mainFault }: Incident, rest: Period, longGaps: readonly Period[]): readonly Caveat[] {
  if (lengthOf(rest) <= 0) return [];
  const gaps = clipped(longGaps, rest.fromUs, rest.untilUs);
  if (totalOf(gaps) <= MOSTLY_UNOBSERVED * lengthOf(rest)) return [];
  const longest = longestOf(gaps, rest.fromUs);
  const lengthUs = lengthOf(longest);
  const { fromUs } = longest;
  return [{ kind: 'rare-requests', fault: mainFault.id, fromUs, lengthUs, partUs: lengthUs, isEvident: false }];
}
