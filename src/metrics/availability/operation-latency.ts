import { countBelow } from '../../collections/sorted.js';
import { defineMetrics, type MetricDefinition, type Sample } from '../metric.js';
import { faultRateMetrics, faultRateSamples, type RateBetween } from './fault-rates.js';
import type { Service } from './service.js';

/**
 * The latency metric has too many samples to store as objects, so results and reports keep its samples in numeric
 * arrays.
 */
export const LATENCY = 'operation-latency';

/** The parts of the latency whose samples are means over many operations. */
export const MEAN_LATENCIES: readonly string[] = [`${LATENCY}.during-fault`, `${LATENCY}.without-faults`];

const DEFINITION: MetricDefinition = {
  unit: 'ms',
  mainFigure: { rank: 7, statistic: 'p50' },
  about: 'Per successful operation: time from invocation to response, including retries.',
  words: ['latency', 'latencies', 'response', 'duration'],
};

export const operationLatency = defineMetrics(
  { [LATENCY]: DEFINITION, ...faultRateMetrics(LATENCY, DEFINITION) },
  () => ({
    samples(run) {
      if (run.episodes.length === 0) return {};
      const parts = faultRateSamples(LATENCY, run, latencyBetween(run.service), run.service.answers[0]);
      // Times are stored as whole microseconds.
      const rounded = (samples: readonly Sample[]) =>
        samples.map((each) => ({ ...each, value: Math.round(each.value!) }));
      return Object.fromEntries(Object.entries(parts).map(([name, samples]) => [name, rounded(samples)]));
    },
  }),
);

/** An operation that overlaps a fault belongs to the fault, even if it ends only after the fault. */
export function latencyBetween({ answered, answers }: Pick<Service, 'answered' | 'answers'>): RateBetween {
  const longestUs = answered.reduce((most, { invokedUs, endedUs }) => Math.max(most, endedUs! - invokedUs), 0);
  return (fromUs, untilUs, isFault) => {
    if (fromUs === untilUs) return [0, 0];
    const ended = answered.slice(countBelow(answers, fromUs), countBelow(answers, untilUs + (isFault ? longestUs : 0)));
    const own = ended.filter(
      ({ outcome, invokedUs }) => outcome === 'ok' && (isFault ? invokedUs < untilUs : invokedUs >= fromUs),
    );
    return [own.reduce((sum, { invokedUs, endedUs }) => sum + endedUs! - invokedUs, 0), own.length];
  };
}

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
