// Separates the stalls that matter from start-up and from ordinary latency.
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Service } from '../availability/service.ts';
import { selectRank } from '../statistics/select-rank.ts';
import { clipped, firstStartingFrom, lastOverlapping, lengthOf, merged, NEVER, type Period } from './periods.ts';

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

function limitOf(service: Service, faults: readonly Period[], attemptUs: Microseconds): Microseconds {
  const startUpUs = service.usefulAnswers[0]?.endedUs ?? NEVER;
  const faulty = merged(faults);
  const isStarted = ({ invokedUs }: ClientOperation) => invokedUs >= startUpUs;
  const isCalm = (answer: ClientOperation) =>
    isStarted(answer) && !lastOverlapping(faulty, answer.invokedUs, answer.endedUs!);
  if (service.usefulAnswers.some(isCalm)) return limitAmong(isCalm, service);
  // Faults that last for the whole run are its usual conditions, as long as clients do not time out.
  return Math.min(attemptUs, limitAmong(isStarted, service));
}

function limitAmong(isUsual: (answer: ClientOperation) => boolean, service: Service): Microseconds {
  const writes = service.usefulWrites.filter(isUsual);
  const quickestUs = new Map<ClientOperation['client'], Microseconds>();
  for (const { client, invokedUs, endedUs } of writes) {
    if (endedUs! - invokedUs < (quickestUs.get(client) ?? NEVER)) quickestUs.set(client, endedUs! - invokedUs);
  }
  const usualUs = usualLatencyOf(service.usefulAnswers.filter(isUsual), writes);
  return Math.max(ABNORMAL_FACTOR * usualUs, DISTANCE_FACTOR * Math.max(...quickestUs.values()));
}

/** A local read may be a hundred times quicker than a write, which must not make every write abnormal. */
function usualLatencyOf(answers: readonly ClientOperation[], writes: readonly ClientOperation[]): Microseconds {
  const ofAll = medianLatencyOf(answers);
  return writes.length === 0 ? ofAll : Math.max(ofAll, medianLatencyOf(writes));
}

function medianLatencyOf(answers: readonly ClientOperation[]): Microseconds {
  if (answers.length === 0) return NEVER;
  const latencies = new Float64Array(answers.length);
  for (let index = 0; index < answers.length; index += 1)
    latencies[index] = answers[index]!.endedUs! - answers[index]!.invokedUs;
  return selectRank(latencies, Math.ceil(latencies.length / 2) - 1);
}
