import { latencyRangesOf } from '../../metrics/availability/operation-latency.ts';
import type { Metric, Sample } from '../../metrics/metric.ts';
import { appliesToSamples } from '../../metrics/statistics/bounds.ts';
import { SeedSizes } from '../../metrics/statistics/percentile-interval.ts';
import { SampleCounts } from '../../metrics/statistics/sample-counts.ts';
import type { MetricExpectation } from '../../scenario/scenario.ts';
import { compareWithBound } from '../checks/compare-with-bound.ts';
import type { FaultEpisode, RunResult } from '../run-result.ts';

/**
 * The ways in which a sample can miss a bound, from the mildest. They follow the figure that a report prints, so that the
 * worst seed reproduces it.
 */
const MISSES = { open: 0, tooLow: 1, unobserved: 2, known: 3 } as const;

interface Miss {
  readonly kind: (typeof MISSES)[keyof typeof MISSES];
  /** Orders the misses of one kind. */
  readonly size: number;
}

export type MissedSample = Pick<RunResult, 'seed' | 'explanation'> & { readonly sample: Sample };

/** Records how the samples of one expectation are spread over the seeds, and which seed lies furthest outside its bounds. */
export class BoundWatch {
  seedsOutside = 0;
  /** @internal By fault entry, the length of the longest fault that ended undetected in less time than the bound allows. */
  readonly briefMisses = new Map<string, number>();
  /** @internal The samples if the service worked whenever nothing showed its state. */
  readonly bestCases = new SampleCounts();
  /** @internal Whether that differs from the measured value for any sample. */
  hasUnobservedTime = false;
  private readonly worstBy = new Map<string, Miss & MissedSample>();
  private readonly sizesBy = new Map<string, SeedSizes>();
  private readonly names: readonly string[];
  readonly expectation: MetricExpectation;
  private readonly unit: Metric['unit'];
  /** True if a censored sample without an observed part means that the event never occurs. */
  private readonly mayNeverEnd: boolean;

  constructor(expectation: MetricExpectation, { name, unit, firstOf = [], afterFault }: Metric) {
    this.expectation = expectation;
    this.unit = unit;
    this.mayNeverEnd = afterFault?.ifCensored !== undefined;
    // The metric that an alias resolves to is known only after all seeds have run.
    this.names = [name, ...firstOf];
  }

  /** Returns whether the run is surely outside the bounds. See `appliesToSamples` for what is compared. */
  add(run: RunResult): boolean {
    const { seed, faults, metrics, explanation } = run;
    let isOutside = false;
    for (const name of this.names) {
      // A stored run has no list of latencies, so their extremes stand for them.
      const range = latencyRangesOf(run)[name];
      this.sizesBy.getOrInsertComputed(name, () => new SeedSizes()).add(range?.count ?? metrics[name]?.length ?? 0);
      const ends = range === undefined ? [] : [range.minUs, range.maxUs];
      const samples: readonly Sample[] = [...(metrics[name] ?? []), ...ends.map((value) => ({ value, fault: null }))];
      const surely = new SampleCounts();
      for (const sample of samples) {
        const { value, observedUs, bestCase } = sample;
        this.bestCases.add(bestCase ?? value ?? observedUs ?? null);
        this.hasUnobservedTime ||= bestCase !== undefined;
        const open = this.openValueOf(sample);
        const isOpen = open !== undefined;
        const miss = isOpen ? { kind: MISSES.open, size: observedUs ?? open } : this.missOf(sample);
        if (appliesToSamples(this.expectation)) isOutside ||= miss !== null && !isOpen;
        else surely.add(open ?? value);
        if (miss !== null) this.addMiss(name, { ...miss, seed, sample, explanation });
        if (this.mayNeverEnd && value === null && observedUs === undefined)
          this.addUndetected(faults.find(({ id }) => id === sample.fault));
      }
      isOutside ||= surely.count > 0 && !compareWithBound(this.expectation, surely, this.unit).isMet;
    }
    if (isOutside) this.seedsOutside += 1;
    return isOutside;
  }

  /** For a sample that misses the bounds as measured, but may be within them, the value at which it would be. */
  private openValueOf({ value, observedUs, bestCase }: Sample): number | undefined {
    const { expectation, unit } = this;
    if (observedUs !== undefined && observedUs / 1000 <= (expectation.atMost ?? -1))
      return Math.max(observedUs, (expectation.atLeast ?? 0) * 1000);
    if (bestCase === undefined || !isOutside(expectation, unit, value)) return undefined;
    return isOutside(expectation, unit, bestCase) ? undefined : bestCase;
  }

  /** An unfinished sample ranks by its observed part, which is the figure that its seed reports. */
  private missOf({ value, observedUs }: Sample): Miss | null {
    const { expectation, unit } = this;
    if (!isOutside(expectation, unit, value)) return null;
    const known = value ?? observedUs ?? null;
    if (known === null && !this.mayNeverEnd) return { kind: MISSES.unobserved, size: 0 };
    // If samples miss both limits of a bound on every sample, the report prints the highest.
    const yields = expectation.stat === null && !isOutside({ ...expectation, atLeast: null }, unit, value);
    return { kind: yields ? MISSES.tooLow : MISSES.known, size: excessOf(expectation, unit, known) };
  }

  private addUndetected(fault: FaultEpisode | undefined): void {
    if (fault?.endUs == null) return;
    const lengthUs = fault.endUs - fault.startUs;
    if (lengthUs / 1000 >= (this.expectation.atMost ?? 0)) return;
    this.briefMisses.set(fault.entry, Math.max(lengthUs, this.briefMisses.get(fault.entry) ?? 0));
  }

  private addMiss(name: string, miss: Miss & MissedSample): void {
    const worst = this.worstBy.get(name);
    const isWorse =
      worst === undefined || (miss.kind - worst.kind || miss.size - worst.size || worst.seed - miss.seed) > 0;
    if (isWorse) this.worstBy.set(name, miss);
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
  worstMiss(meaning: string | null): MissedSample | null {
    return this.worstBy.get(this.nameFor(meaning)) ?? null;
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
