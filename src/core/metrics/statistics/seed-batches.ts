// Keeps how each metric varies from seed to seed, so that a comparison can tell a difference from chance. The samples of
// one seed are not independent, so each seed contributes one value. Averaging seeds in batches keeps the memory constant.

import { type LatencyRange, latencyRangesOf } from '../availability/operation-latency.ts';
import type { Sample } from '../metric.ts';
import { mean } from './difference.ts';

const BATCHES = 32;

export type SeedStatistic = 'min' | 'mean' | 'max';
type Sums = Record<SeedStatistic | 'seeds', number>;

interface MeasuredSeed {
  readonly seed: number;
  readonly metrics: Readonly<Record<string, readonly Sample[]>>;
  readonly latencyRange: LatencyRange | null;
  readonly partRanges?: Readonly<Record<string, LatencyRange>>;
  readonly virtualTimeUs: number;
}

export class SeedBatches {
  private readonly byMetric = new Map<string, Map<number, Sums>>();

  add(run: MeasuredSeed): void {
    const { seed, metrics, virtualTimeUs } = run;
    for (const [metric, samples] of Object.entries(metrics)) {
      if (samples.length === 0) continue;
      // A censored sample counts for as long as it was observed.
      const values = samples.map(({ value, observedUs }) => value ?? observedUs ?? virtualTimeUs);
      const min = values.reduce((a, b) => Math.min(a, b));
      const max = values.reduce((a, b) => Math.max(a, b));
      this.addSeed(metric, seed, { min, mean: mean(values), max });
    }
    for (const [metric, { minUs, meanUs, maxUs }] of Object.entries(latencyRangesOf(run)))
      if (meanUs !== undefined) this.addSeed(metric, seed, { min: minUs, mean: meanUs, max: maxUs });
  }

  private addSeed(metric: string, seed: number, values: Readonly<Record<SeedStatistic, number>>): void {
    const batches = this.byMetric.getOrInsertComputed(metric, () => new Map<number, Sums>());
    const sums = batches.getOrInsertComputed(seed % BATCHES, () => ({ seeds: 0, min: 0, mean: 0, max: 0 }));
    sums.seeds += 1;
    sums.min += values.min;
    sums.mean += values.mean;
    sums.max += values.max;
  }

  /** Returns the average of the seeds' statistic in each batch. A seed is in the same batch in every sweep. */
  of(metric: string, statistic: SeedStatistic): ReadonlyMap<number, number> {
    return new Map(
      [...(this.byMetric.get(metric) ?? [])].map(([batch, sums]) => [batch, sums[statistic] / sums.seeds]),
    );
  }
}
