import * as histogram from '../../../src/core/metrics/statistics/histogram.ts';
import * as statistics from '../../../src/core/metrics/statistics/statistics.ts';

/** Samples with a count of one each. They may be in any order; null is a censored sample. */
function oneByOne(samples: Iterable<number | null>): statistics.CountedValues {
  const values = Float64Array.from(samples, (sample) => sample ?? Number.POSITIVE_INFINITY).sort();
  return { values, counts: new Float64Array(values.length).fill(1) };
}

export function statisticsOf(samples: Iterable<number | null>, unit: statistics.Unit): statistics.Statistics {
  return statistics.statisticsOf(oneByOne(samples), unit);
}

export function histogramOf(samples: Iterable<number | null>, atMost: number): histogram.Histogram {
  return histogram.histogramOf(oneByOne(samples), atMost);
}
