import { defineMetrics } from '../metric.js';
import type { Service } from './service.js';

/**
 * The latency metric has too many samples to store as objects, so results and reports keep its samples in numeric
 * arrays.
 */
export const LATENCY = 'operation-latency';

export const operationLatency = defineMetrics(
  {
    [LATENCY]: {
      unit: 'ms',
      mainFigure: { rank: 7, statistic: 'p50' },
      about: 'Per successful operation: time from invocation to response, including retries.',
      words: ['latency', 'latencies', 'response', 'duration'],
    },
  },
  () => ({ samples: () => ({}) }),
);

/** The latency of each successful operation, in microseconds. */
export function latenciesOf({ answered }: Service): Float64Array {
  const latencies = new Float64Array(answered.length);
  let count = 0;
  for (const { outcome, invokedUs, endedUs } of answered) {
    if (outcome !== 'ok') continue;
    latencies[count] = endedUs! - invokedUs;
    count += 1;
  }
  return latencies.slice(0, count);
}

/** The minimum, maximum and mean; null if there are no latencies. */
export function rangeOf(
  latencies: Float64Array,
): { readonly minUs: number; readonly maxUs: number; readonly meanUs: number } | null {
  if (latencies.length === 0) return null;
  let minUs = latencies[0]!;
  let maxUs = minUs;
  let sumUs = 0;
  for (const latency of latencies) {
    sumUs += latency;
    if (latency < minUs) minUs = latency;
    if (latency > maxUs) maxUs = latency;
  }
  return { minUs, maxUs, meanUs: Math.round(sumUs / latencies.length) };
}
