// Separates the stalls that matter from start-up and from ordinary latency.
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Service } from '../availability/service.ts';
import { clipped, firstEndingAfter, firstStartingFrom, lengthOf, merged, NEVER, type Period } from './periods.ts';

/** A stall is abnormal if it exceeds the usual latency by this factor. */
const ABNORMAL_FACTOR = 3;
/** It must also exceed each client's quickest write by this factor, or every write from a distant region would be abnormal. */
const DISTANCE_FACTOR = 2;

export interface Disturbances {
  /** The end of the start-up, before which no figure counts a stall. */
  readonly measuredFromUs: Microseconds;
  /** The longest stall that is not abnormal. */
  readonly limitUs: Microseconds;
  /** The abnormal stalls and the outages. In both lists, overlapping ones are joined. */
  readonly abnormal: readonly Period[];
  readonly outages: readonly Period[];
  /** @internal The stalls that make up the outages. In a slow service, many of them overlap to form one outage. */
  readonly outageStalls: readonly Period[];
}

export function disturbancesOf(service: Service, faults: readonly Period[], attemptUs: Microseconds): Disturbances {
  const { outageThresholdUs } = service.rule;
  // A service that never answers is down for the whole run.
  const measuredFromUs = Math.min(service.firstAnswerTo(0) ?? 0, faults[0]?.fromUs ?? NEVER);
  const limitUs =
    faults.length === 0 ? outageThresholdUs : Math.min(limitOf(service, faults, attemptUs), outageThresholdUs);
  const abnormal = service.stalls
    .filter(({ fromUs, untilUs }) => untilUs - Math.max(fromUs, measuredFromUs) > limitUs)
    .map(({ fromUs, untilUs }) => ({ fromUs: Math.max(fromUs, measuredFromUs), untilUs }));
  const long = abnormal.filter((stall) => lengthOf(stall) > outageThresholdUs);
  // Requests that are in flight when a fault strikes have only waited as usual until then.
  const outages = merged(long).map((outage) => {
    const faultUs = faults[firstStartingFrom(faults, outage.fromUs)]?.fromUs ?? NEVER;
    return faultUs - outage.fromUs <= limitUs ? { fromUs: faultUs, untilUs: outage.untilUs } : outage;
  });
  const outageStalls = outages.flatMap(({ fromUs, untilUs }) => clipped(long, fromUs, untilUs));
  return { measuredFromUs, limitUs, abnormal: merged(abnormal), outages, outageStalls };
}

function limitOf({ usefulAnswers, rule }: Service, faults: readonly Period[], attemptUs: Microseconds): Microseconds {
  const startUpUs = usefulAnswers[0]?.endedUs ?? NEVER;
  const started = usefulAnswers.filter(({ invokedUs }) => invokedUs >= startUpUs);
  const faulty = merged(faults);
  const calm = started.filter(
    ({ invokedUs, endedUs }) => (faulty[firstEndingAfter(faulty, invokedUs)]?.fromUs ?? NEVER) >= endedUs!,
  );
  if (calm.length > 0) return limitAmong(calm, rule);
  // Faults that last for the whole run are its usual conditions, as long as clients do not time out.
  return Math.min(attemptUs, limitAmong(started, rule));
}

function limitAmong(answers: readonly ClientOperation[], rule: Service['rule']): Microseconds {
  const quickestUs = new Map<ClientOperation['client'], Microseconds>();
  for (const { client, invokedUs, endedUs } of answers.filter(rule.isWrite))
    quickestUs.set(client, Math.min(endedUs! - invokedUs, quickestUs.get(client) ?? NEVER));
  return Math.max(ABNORMAL_FACTOR * usualLatencyOf(answers, rule), DISTANCE_FACTOR * Math.max(...quickestUs.values()));
}

/** A local read may be a hundred times quicker than a write, which must not make every write abnormal. */
function usualLatencyOf(answers: readonly ClientOperation[], rule: Service['rule']): Microseconds {
  const writes = answers.filter(rule.isWrite);
  const ofAll = medianLatencyOf(answers);
  return writes.length === 0 ? ofAll : Math.max(ofAll, medianLatencyOf(writes));
}

function medianLatencyOf(answers: readonly ClientOperation[]): Microseconds {
  const latencies = new Float64Array(answers.map(({ invokedUs, endedUs }) => endedUs! - invokedUs));
  return latencies.sort()[Math.ceil(latencies.length / 2) - 1] ?? NEVER;
}
