import { entryOf } from '../../collections/maps.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import type { Metric, Sample } from '../../metrics/metric.js';
import { appliesToSamples } from '../../metrics/statistics/bounds.js';
import { SeedSizes } from '../../metrics/statistics/percentile-interval.js';
import { SampleCounts } from '../../metrics/statistics/sample-counts.js';
import type { MetricExpectation } from '../../scenario/scenario.js';
import { judged } from '../checks/expectations.js';
import type { RunResult } from '../run-result.js';

/** Records how the samples of one expectation are spread over the seeds, and which seed lies furthest outside its bounds. */
export class BoundWatch {
  seedsOutside = 0;
  private readonly worstBy = new Map<
    string,
    { readonly seed: number; readonly excess: number; readonly sample: Sample }
  >();
  private readonly firstBy = new Map<string, number>();
  private readonly sizesBy = new Map<string, SeedSizes>();
  private readonly names: readonly string[];
  readonly expectation: MetricExpectation;
  private readonly unit: Metric['unit'];

  constructor(expectation: MetricExpectation, { name, unit, firstOf = [] }: Metric) {
    this.expectation = expectation;
    this.unit = unit;
    // The metric that an alias resolves to is known only after all seeds have run.
    this.names = [name, ...firstOf];
  }

  /** Returns whether the run is surely outside the bounds. See `appliesToSamples` for what is compared. */
  add({ seed, metrics, latencyRange, operations }: RunResult): boolean {
    let isOutside = false;
    for (const name of this.names) {
      // A stored run has no list of latencies, but each successful operation has contributed one.
      const size = name === LATENCY ? operations.ok : (metrics[name]?.length ?? 0);
      entryOf(this.sizesBy, name, () => new SeedSizes()).add(size);
      const ends = name === LATENCY && latencyRange !== null ? [latencyRange.minUs, latencyRange.maxUs] : [];
      const samples: readonly Sample[] = [...(metrics[name] ?? []), ...ends.map((value) => ({ value, fault: null }))];
      const surely = new SampleCounts();
      for (const sample of samples) {
        const { value, observedUs } = sample;
        // A censored sample that may still be within the bounds ranks below every sample that is outside them.
        const isOpen = observedUs !== undefined && observedUs / 1000 <= (this.expectation.atMost ?? -1);
        const excess = isOpen ? Number.MIN_VALUE : excessOf(this.expectation, this.unit, value);
        if (appliesToSamples(this.expectation)) isOutside ||= excess > 0 && !isOpen;
        else surely.add(isOpen ? Math.max(observedUs, (this.expectation.atLeast ?? 0) * 1000) : value);
        if (excess > 0 && !this.firstBy.has(name)) this.firstBy.set(name, seed);
        if (excess > (this.worstBy.get(name)?.excess ?? 0)) this.worstBy.set(name, { seed, excess, sample });
      }
      isOutside ||= surely.count > 0 && !judged(this.expectation, surely, this.unit).isMet;
    }
    if (isOutside) this.seedsOutside += 1;
    return isOutside;
  }

  /** @param meaning the metric that the expectation's name resolves to */
  worstSeed(meaning: string | null): number | null {
    return this.worstBy.get(this.nameFor(meaning))?.seed ?? null;
  }

  /** @internal */
  effectiveSeeds(meaning: string | null): number {
    return this.sizesBy.get(this.nameFor(meaning))?.effectiveSeeds ?? 0;
  }

  /** @internal The sample for which `worstSeed` is the worst. */
  worstSample(meaning: string | null): Sample | null {
    return this.worstBy.get(this.nameFor(meaning))?.sample ?? null;
  }

  /** @deprecated Use `worstSeed`. */
  firstSeed(meaning: string | null): number | null {
    return this.firstBy.get(this.nameFor(meaning)) ?? null;
  }

  private nameFor(meaning: string | null): string {
    return this.names.find((name) => name === meaning) ?? this.expectation.metric;
  }
}

/** Whether a sample is outside the bounds. A censored sample counts as infinite. */
export function isOutside(bounds: MetricExpectation, unit: Metric['unit'], value: Sample['value']): boolean {
  return excessOf(bounds, unit, value) > 0;
}

function excessOf({ atMost, atLeast }: MetricExpectation, unit: Metric['unit'], value: Sample['value']): number {
  const measured = value === null ? Number.POSITIVE_INFINITY : unit === 'ms' ? value / 1000 : value;
  return Math.max(atMost === null ? 0 : measured - atMost, atLeast === null ? 0 : atLeast - measured);
}
