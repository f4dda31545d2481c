import { figure } from '../../../base/text/quantities.ts';
import type { Metric, Sample } from '../../../metrics/metric.ts';
import { boundsOn } from '../../../metrics/statistics/bounds.ts';
import { SampleCounts } from '../../../metrics/statistics/sample-counts.ts';
import { NOT_REACHED } from '../../../metrics/statistics/statistics.ts';
import type { Scenario } from '../../../scenario/scenario.ts';

/** Samples that are not part of a metric's statistics, with the seeds of the highest and the lowest. */
export class ExtraSamples {
  readonly counts = new SampleCounts();
  seeds = 0;
  highest = { value: Number.NEGATIVE_INFINITY, seed: 0 };
  lowest = { value: Number.POSITIVE_INFINITY, seed: 0 };

  add(seed: number, values: readonly Sample['value'][]): void {
    if (values.length > 0) this.seeds += 1;
    for (const value of values.map((each) => each ?? Number.POSITIVE_INFINITY)) {
      this.counts.add(value);
      if (value > this.highest.value) this.highest = { value, seed };
      if (value < this.lowest.value) this.lowest = { value, seed };
    }
  }

  worst({ moreIsBetter }: Metric) {
    return moreIsBetter ? this.lowest : this.highest;
  }
}

export function sampleInWords(value: number, { name, unit, afterFault }: Metric, { expect }: Scenario): string {
  return Number.isFinite(value)
    ? figure(unit === 'ms' ? value / 1000 : value, unit, boundsOn(name, expect.metrics))
    : `unfinished (${afterFault?.ifCensored ?? NOT_REACHED})`;
}
