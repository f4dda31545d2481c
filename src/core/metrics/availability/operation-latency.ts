// The latency has too many samples to store as objects, so results keep them in numeric arrays, and reports as counts.
import type { Microseconds } from '../../sim/message.ts';
import { type ClientOperation, isAnswered } from '../../workloads/history-recorder.ts';
import { defineMetrics, type MeasuredRun, type MetricDefinition } from '../metric.ts';

export const LATENCY = 'operation-latency';
export const LATENCY_DURING_FAULT = `${LATENCY}.during-fault`;
export const LATENCY_WITHOUT_FAULTS = `${LATENCY}.without-faults`;

/** What the definitions of all parts of the latency share. */
export const LATENCY_PART = {
  unit: 'ms',
  isDetail: true,
  isBreakdown: true,
} as const satisfies Partial<MetricDefinition>;

export const operationLatency = defineMetrics(
  {
    [LATENCY]: {
      unit: 'ms',
      mainFigure: { rank: 7, statistic: 'p50' },
      about:
        'Per operation that is invoked between the start-up and the settle phase: time from invocation to success, including retries, or the time for which its client waited in vain. It has a part for each operation and each region of clients, such as operation-latency.write.',
      revision: 2,
      words: ['latency', 'latencies', 'response', 'duration'],
    },
    [LATENCY_DURING_FAULT]: {
      ...LATENCY_PART,
      about: 'The operation-latency of the operations that overlap a fault.',
      revision: 2,
      duringFault: { name: LATENCY, baseline: LATENCY_WITHOUT_FAULTS },
    },
    [LATENCY_WITHOUT_FAULTS]: {
      ...LATENCY_PART,
      about:
        'The operation-latency of the operations that are invoked in the time without faults, and overlap no fault.',
      revision: 4,
    },
  },
  () => ({ samples: () => ({}) }),
);

/** Whether a metric is the latency or one of its parts. */
export function isLatency(metric: string): boolean {
  return metric === LATENCY || metric.startsWith(`${LATENCY}.`);
}

export interface TimedOperation {
  readonly operation: ClientOperation;
  readonly latencyUs: Microseconds;
}

/**
 * Returns the operations of the window that have a latency. One that is aborted or refused has none.
 *
 * A client that gives up sends its next operation into the same outage. Its own wait would understate that outage, so an
 * unanswered operation counts until its client's series of unanswered operations ends, and for at least one timeout.
 */
export function timedOperationsOf({ service, window, endUs, attemptUs }: MeasuredRun): readonly TimedOperation[] {
  let seriesEndsUs: ReadonlyMap<ClientOperation, Microseconds> | undefined;
  const waitUsOf = (operation: ClientOperation) => {
    seriesEndsUs ??= endsOfSeries(service.operations, endUs);
    return Math.max(attemptUs, seriesEndsUs.get(operation)! - operation.invokedUs);
  };
  const timed: TimedOperation[] = [];
  window.judged.forEach((operation) => {
    const { outcome, invokedUs, endedUs } = operation;
    if (outcome === 'fail') return;
    timed.push({ operation, latencyUs: outcome === 'ok' ? endedUs! - invokedUs : waitUsOf(operation) });
  });
  return timed;
}

/** For each unanswered operation, when it and the unanswered ones that its client sent directly after it had ended. */
function endsOfSeries(
  operations: readonly ClientOperation[],
  endUs: Microseconds,
): ReadonlyMap<ClientOperation, Microseconds> {
  const ends = new Map<ClientOperation, Microseconds>();
  const byClient: Microseconds[] = [];
  operations.toReversed().forEach((operation) => {
    const { client, endedUs } = operation;
    byClient[client] = isAnswered(operation) ? 0 : Math.max(byClient[client] ?? 0, endedUs ?? endUs);
    if (!isAnswered(operation)) ends.set(operation, byClient[client]);
  });
  return ends;
}

/** What a stored run keeps of its latencies. */
export interface LatencyRange {
  readonly count: number;
  readonly minUs: Microseconds;
  readonly maxUs: Microseconds;
  readonly meanUs?: Microseconds;
}

/** Returns null if there are no latencies. */
export function rangeOf(...lists: readonly Float64Array[]): LatencyRange | null {
  let count = 0;
  let sumUs = 0;
  let minUs = Number.POSITIVE_INFINITY;
  let maxUs = 0;
  for (const latencies of lists) {
    count += latencies.length;
    for (let index = 0; index < latencies.length; index += 1) {
      const latencyUs = latencies[index]!;
      sumUs += latencyUs;
      minUs = Math.min(minUs, latencyUs);
      maxUs = Math.max(maxUs, latencyUs);
    }
  }
  return count === 0 ? null : { count, minUs, maxUs, meanUs: Math.round(sumUs / count) };
}

interface RangedRun {
  readonly latencyRange: LatencyRange | null;
  readonly partRanges?: Readonly<Record<string, LatencyRange>>;
}

/** The ranges of a run's latency and of its parts, by metric. */
export function latencyRangesOf({ latencyRange, partRanges }: RangedRun): Readonly<Record<string, LatencyRange>> {
  return latencyRange === null ? {} : { [LATENCY]: latencyRange, ...partRanges };
}
