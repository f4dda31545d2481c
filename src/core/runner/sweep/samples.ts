import { LATENCY } from '../../metrics/availability/operation-latency.ts';
import { RECOVERY_TIME } from '../../metrics/availability/outage-metrics.ts';
import { type Metric, NO_FAULT } from '../../metrics/metric.ts';
import { SampleCounts, together } from '../../metrics/statistics/sample-counts.ts';
import type { CountedValues, Statistics } from '../../metrics/statistics/statistics.ts';
import type { RunResult } from '../run-result.ts';

interface Resumption {
  count: number;
  latestUs: number;
}

/** The counted latencies of all runs, in microseconds. */
export interface StoredLatencies {
  readonly whole: CountedValues;
  readonly parts: readonly { readonly metric: string; readonly entry: string; readonly counted: CountedValues }[];
}

/** The samples of all runs, by metric and fault entry. */
export class Samples {
  private readonly byMetric = new Map<string, Map<string, SampleCounts>>();
  /** By metric and fault entry, the observed parts of the censored samples that have one. */
  private readonly observedParts = new Map<string, Map<string, SampleCounts>>();
  /** By metric and fault entry, how many of those samples were cut short by the end of a fault. */
  private readonly cutShort = new Map<string, Map<string, number>>();
  /** By fault entry, the unfinished recoveries after which the extra time saw an answer, and the latest such answer. */
  private readonly resumptions = new Map<string, Resumption>();
  /** The entries of `byMetric` that hold latencies of single operations. */
  private readonly latencyParts = new Map<SampleCounts, { readonly metric: string; readonly entry: string }>();
  /** For each metric alias, the metrics that it can resolve to. */
  private readonly cases: ReadonlyMap<string, readonly string[]>;

  /** @param metrics the metrics that apply to the protocol */
  constructor(metrics: readonly Metric[]) {
    this.cases = new Map(metrics.flatMap(({ name, firstOf }) => (firstOf === undefined ? [] : [[name, firstOf]])));
  }

  add({ faults, metrics, latencies, partLatencies = [], resumedUs }: RunResult): void {
    const entries = new Map(faults.map(({ id, entry }) => [id, entry]));
    for (const [metric, samples] of Object.entries(metrics)) {
      // Skip aliases, because stored results also list their samples under the metric that the alias resolved to.
      if (this.cases.has(metric)) continue;
      const byEntry = this.byMetric.getOrInsertComputed(metric, () => new Map<string, SampleCounts>());
      for (const { value, fault, observedUs, isCutShort } of samples) {
        const entry = fault === null ? NO_FAULT : (entries.get(fault) ?? NO_FAULT);
        byEntry.getOrInsertComputed(entry, () => new SampleCounts()).add(value);
        if (value !== null || observedUs === undefined) continue;
        const parts = this.observedParts.getOrInsertComputed(metric, () => new Map<string, SampleCounts>());
        parts.getOrInsertComputed(entry, () => new SampleCounts()).add(observedUs);
        if (isCutShort) this.addCutShort(metric, entry);
        else if (metric === RECOVERY_TIME && resumedUs !== undefined) this.addResumption(entry, resumedUs);
      }
    }
    if (latencies.length > 0) this.ofRuns(LATENCY).addMany(latencies);
    for (const { metric, entry, values } of partLatencies) this.latencyPart(metric, entry).addMany(values);
  }

  /** @internal Adds the latencies of stored runs, which a report keeps apart from those runs. */
  addStored({ whole, parts }: StoredLatencies): void {
    this.ofRuns(LATENCY).addCounted(whole);
    for (const { metric, entry, counted } of parts) this.latencyPart(metric, entry).addCounted(counted);
  }

  /** @internal */
  get latencies(): StoredLatencies {
    const parts = [...this.latencyParts].map(([counts, part]) => ({ ...part, counted: counts.counted() }));
    return { whole: this.ofRuns(LATENCY).counted(), parts };
  }

  private latencyPart(metric: string, entry: string): SampleCounts {
    const byEntry = this.byMetric.getOrInsertComputed(metric, () => new Map<string, SampleCounts>());
    const counts = byEntry.getOrInsertComputed(entry, () => new SampleCounts());
    this.latencyParts.set(counts, { metric, entry });
    return counts;
  }

  private addCutShort(metric: string, entry: string): void {
    const counts = this.cutShort.getOrInsertComputed(metric, () => new Map<string, number>());
    counts.set(entry, (counts.get(entry) ?? 0) + 1);
  }

  private addResumption(entry: string, timeUs: number): void {
    const resumption = this.resumptions.getOrInsertComputed(entry, () => ({ count: 0, latestUs: 0 }));
    resumption.count += 1;
    resumption.latestUs = Math.max(resumption.latestUs, timeUs);
  }

  /** @internal How many unfinished recoveries from some fault entries ended in the extra time, and by when. */
  resumptionAfter(entries: ReadonlySet<string>): { readonly count: number; readonly latestUs: number } {
    const own = [...entries].flatMap((entry) => this.resumptions.get(entry) ?? []);
    return {
      count: own.reduce((sum, { count }) => sum + count, 0),
      latestUs: Math.max(0, ...own.map(({ latestUs }) => latestUs)),
    };
  }

  /** Returns the samples of a metric that are not attributed to a fault. */
  ofRuns(metric: string): SampleCounts {
    const byEntry = this.byMetric.getOrInsertComputed(metric, () => new Map<string, SampleCounts>());
    return byEntry.getOrInsertComputed(NO_FAULT, () => new SampleCounts());
  }

  /** Names of the metrics that were measured, including those without a sample. */
  get metrics(): readonly string[] {
    const derived = [...this.cases.keys()].filter((name) => this.meaningOf(name) !== name);
    return [...derived, ...this.byMetric.keys()];
  }

  /**
   * Resolves a metric name, based on all seeds. An alias resolves to the first of its underlying metrics that has
   * samples. Otherwise, the name resolves to itself.
   */
  meaningOf(metric: string): string {
    return this.cases.get(metric)?.find((name) => (this.byMetric.get(name)?.size ?? 0) > 0) ?? metric;
  }

  /** Returns true if running more seeds cannot change which metric a name resolves to. */
  hasSettledOn(metric: string): boolean {
    const cases = this.cases.get(metric);
    return cases === undefined || this.meaningOf(metric) === cases[0];
  }

  /** Returns the samples of a metric, optionally only those of some fault entries. */
  of(metric: string, entries?: ReadonlySet<string>): SampleCounts {
    return selected(this.byMetric.get(this.meaningOf(metric)), entries);
  }

  /** @internal Returns how long each censored sample of a metric had lasted when its run ended. */
  observedPartsOf(metric: string): SampleCounts {
    return selected(this.observedParts.get(this.meaningOf(metric)), undefined);
  }

  /** @internal The statistics of a metric, with their lower limits if samples are censored. */
  statisticsOf(metric: Metric, entries?: ReadonlySet<string>): Statistics {
    const statistics = this.of(metric.name, entries).statistics(metric.unit);
    if (statistics.censored === 0) return statistics;
    const { min, mean, p50, p90, p99, max } = this.knownPartsOf(metric, entries).statistics(metric.unit);
    const lowerLimits = { min: min!, mean: mean!, p50: p50!, p90: p90!, p99: p99!, max: max! };
    const cutShort = this.cutShortIn(metric.name, entries);
    return { ...statistics, lowerLimits, ...(cutShort > 0 && { cutShort }) };
  }

  private cutShortIn(metric: string, entries?: ReadonlySet<string>): number {
    const chosen = [...(this.cutShort.get(this.meaningOf(metric)) ?? [])].filter(
      ([entry]) => entries?.has(entry) ?? true,
    );
    return chosen.reduce((sum, [, count]) => sum + count, 0);
  }

  /**
   * @internal The lower limits that reports print. A censored sample without an observed part may have any value,
   * unless the metric says that its event never occurs.
   */
  knownPartsOf({ name, afterFault }: Metric, entries?: ReadonlySet<string>): SampleCounts {
    return this.lowerLimitsOf(name, afterFault?.ifCensored === undefined ? 0 : Number.POSITIVE_INFINITY, entries);
  }

  /**
   * Returns the lowest values that a metric's samples can have, by replacing censored samples with their observed parts.
   *
   * @param unobserved replaces the censored samples that have no such part
   */
  lowerLimitsOf(metric: string, unobserved = Number.POSITIVE_INFINITY, entries?: ReadonlySet<string>): SampleCounts {
    const all = this.of(metric, entries);
    // The censored samples are infinite, so they come last.
    const { values, counts } = all.counted();
    if (values.at(-1) !== Number.POSITIVE_INFINITY) return all;
    const parts = selected(this.observedParts.get(this.meaningOf(metric)), entries);
    const rest = counts.at(-1)! - parts.count;
    const limits = together([parts]);
    limits.addCounted({ values: values.slice(0, -1), counts: counts.slice(0, -1) });
    if (rest > 0) limits.addCounted({ values: Float64Array.of(unobserved), counts: Float64Array.of(rest) });
    return limits;
  }

  compact(): void {
    for (const byEntry of this.byMetric.values()) for (const counts of byEntry.values()) counts.compact();
  }
}

function selected(byEntry: ReadonlyMap<string, SampleCounts> | undefined, entries?: ReadonlySet<string>): SampleCounts {
  const chosen = [...(byEntry ?? [])].filter(([entry]) => entries === undefined || entries.has(entry));
  return together(chosen.map(([, counts]) => counts));
}
