import { LATENCY } from '../../metrics/availability/operation-latency.js';
import type { Metric, Sample } from '../../metrics/metric.js';
import type { MetricExpectation } from '../../scenario/scenario.js';
import type { RunResult } from '../run-result.js';

/** Records the first seed with a sample outside the bounds of one expectation. */
export class BoundWatch {
  private readonly firstBy = new Map<string, number>();
  private readonly names: readonly string[];
  readonly expectation: MetricExpectation;
  private readonly unit: Metric['unit'];

  constructor(expectation: MetricExpectation, { name, unit, firstOf = [] }: Metric) {
    this.expectation = expectation;
    this.unit = unit;
    // The metric that an alias resolves to is known only after all seeds have run.
    this.names = [name, ...firstOf];
  }

  add({ seed, metrics, latencyRange }: RunResult): void {
    for (const name of this.names) {
      if (this.firstBy.has(name)) continue;
      const isBeyond = (value: Sample['value']) => isOutside(this.expectation, this.unit, value);
      const ofFaults = metrics[name]?.some(({ value }) => isBeyond(value)) ?? false;
      const ends = name === LATENCY && latencyRange !== null ? [latencyRange.minUs, latencyRange.maxUs] : [];
      if (ofFaults || ends.some(isBeyond)) this.firstBy.set(name, seed);
    }
  }

  /** @param meaning the metric that the expectation's name resolves to */
  firstSeed(meaning: string | null): number | null {
    return this.firstBy.get(this.names.find((name) => name === meaning) ?? this.expectation.metric) ?? null;
  }
}

/** Whether a sample is outside the bounds. A censored sample counts as infinite. */
export function isOutside(
  { atMost, atLeast }: MetricExpectation,
  unit: Metric['unit'],
  value: Sample['value'],
): boolean {
  const measured = value === null ? Number.POSITIVE_INFINITY : unit === 'ms' ? value / 1000 : value;
  return (atMost !== null && measured > atMost) || (atLeast !== null && measured < atLeast);
}
