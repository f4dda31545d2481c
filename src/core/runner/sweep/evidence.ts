import { stopsNodes } from '../../faults/traits.ts';
import { CLIENT_OUTAGE } from '../../metrics/availability/outage-metrics.ts';
import type { RequestCount } from '../../metrics/availability/requests.ts';
import type { Sample } from '../../metrics/metric.ts';
import { type Metric, metricNamed, NO_FAULT } from '../../metrics/metric.ts';
import { BLOCKED_TIME } from '../../metrics/protocol/in-doubt.ts';
import type { SampleCounts } from '../../metrics/statistics/sample-counts.ts';
import { SeedBatches } from '../../metrics/statistics/seed-batches.ts';
import { lengthOf } from '../../metrics/timeline/periods.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Verdict } from '../../verdicts/verdicts.ts';
import { type CheckedEntry, checkedEntriesOf } from '../checks/checked-entries.ts';
import type { ExpectationResult } from '../expectation-result.ts';
import { longestOutageOf } from '../outages/explanation.ts';
import type { ClientOutage, RunResult, RunViolation } from '../run-result.ts';
import { metricsOfScenario } from '../scenario-metrics.ts';
import { BoundWatch, type MissedSample } from './bound-watch.ts';
import { CheckTotals } from './check-totals.ts';
import { Explanations } from './explanations.ts';
import { FaultFreeResponses } from './fault-free-responses.ts';
import { Overlaps } from './overlaps.ts';
import { RecoveryContext } from './recovery-context.ts';
import { Samples } from './samples.ts';
import { SeedTally } from './seed-tally.ts';

/** How often and when a fault entry fired. */
export interface FiredEntry {
  readonly entry: string;
  readonly verb: string;
  episodes: number;
  /** The number of episodes that had no observable effect. */
  withoutEffect: number;
  /** The number of episodes that started after every test had ended. */
  afterTests?: number;
  /** @internal The latest time at which an episode ended. */
  lastEndUs?: number;
  /** @internal The same for the episodes whose nodes were not all kept stopped by permanent faults. */
  lastReturnUs?: number;
  /** The earliest and latest start, in microseconds. */
  firstUs: number;
  lastUs: number;
  /**
   * The longest time that the fault waited for a node to hold its target role, and the number of seeds in which the
   * fault had to wait.
   */
  longestWaitUs: number;
  seedsThatWaited: number;
  /** The number of seeds in which the fault fired. */
  seeds: number;
}

/** A violation from the lowest-numbered failing seed. */
export interface FirstFailure {
  readonly seed: number;
  readonly violation: RunViolation;
}

/** The results of one `eventually` expectation in each time window in which it was checked. */
export interface Windows {
  /** The seeds in which the expectation was not met in at least one time window. */
  readonly late: SeedTally;
  /** The number of time windows that had an outcome. */
  count: number;
  slowest: { readonly tookUs: number; readonly seed: number } | null;
  /** @internal The deadlines that another fault interrupted. The other fields leave them out. */
  readonly interrupted: { met: number; waived: number };
  /** @internal The uninterrupted deadlines that had not been met when their run ended before them. */
  unreached: number;
  /** @internal The deadlines that were waived or not reached. */
  readonly unjudged: number;
}

/**
 * Exact aggregates over the runs of a scenario. Memory use does not grow with the number of runs. Runs must be added in
 * seed order.
 */
export class Evidence extends CheckTotals {
  readonly verdicts: Readonly<Record<Verdict, SeedTally>> = {
    pass: new SeedTally(),
    fail: new SeedTally(),
    inconclusive: new SeedTally(),
  };
  runs = 0;
  /** Counts the seeds that did not fail, by the combination of bounds that they are outside. */
  private readonly outliers = new Map<string, { readonly bounds: readonly number[]; seeds: number }>();
  /** The number of client operations in all runs, and how many of them succeeded. */
  readonly operations = { all: 0, ok: 0 };
  /** Whether messages and writes were frozen. */
  isStrict = false;
  /** The length of the longest run, in microseconds. */
  longestUs = 0;
  /** The first violation of the lowest failing seed. */
  firstFailure: FirstFailure | null = null;
  readonly marks = new Map<string, SeedTally>();
  /** The seeds that violated each property. `expected` is true if the scenario lists the property under `violated`. */
  readonly violated = new Map<string, SeedTally & { expected: boolean }>();
  /** The fault entries that fired, in the order in which they first fired. */
  readonly fired = new Map<string, FiredEntry>();
  /** All metrics that apply to the protocol. */
  readonly metrics: readonly Metric[];
  readonly samples: Samples;
  /** @internal Only variants are compared, so this is null for other scenarios. */
  readonly batches: SeedBatches | null;
  /** @internal */
  readonly recoveries = new RecoveryContext();
  /** @internal */
  readonly overlaps: Overlaps;
  /** @internal */
  readonly explanations = new Explanations();
  /** @internal The requests of all runs, by fault entry. */
  readonly requests = new Map<string, Omit<RequestCount, 'fault'>>();
  /** @internal The number of seeds in which a participant of a transaction was blocked. */
  blockedSeeds = 0;
  readonly calm = new FaultFreeResponses();
  /** The number of completed operations in each equal time slice, summed over all runs. */
  readonly answers: number[] = [];
  /**
   * The longest outage of each client and the first seed in which it occurred. Outages that affected all clients are
   * stored under the key null.
   */
  readonly outages = new Map<string | null, { readonly outage: ClientOutage; readonly seed: number }>();
  /** @internal For each key of `outages`, the longest wait of every client in that seed. */
  readonly clientWaits = new Map<string | null, readonly Sample[]>();
  /** @internal The longest outage of the service that any seed measured, whose cause a report states. */
  longestOutage: { readonly seed: number; readonly fromUs: number; readonly lengthUs: number } | undefined;
  /** One entry per `eventually` expectation. */
  readonly windows: readonly Windows[];
  /** @internal For each entry of `expect.implied`, the number of seeds in which it held. */
  readonly impliedMet: number[] = [];
  private readonly bounds: readonly BoundWatch[];

  constructor(scenario: Pick<Scenario, 'expect' | 'protocol'> & Partial<Scenario>, stored: readonly Metric[] = []) {
    super(scenario.clients?.workload?.model);
    const { expect, axes } = scenario;
    const known = metricsOfScenario(scenario);
    this.metrics = [...known, ...stored.filter(({ name }) => !known.some((each) => each.name === name))];
    this.samples = new Samples(this.metrics);
    this.overlaps = new Overlaps(this.metrics, scenario.faults);
    this.batches = axes?.length ? new SeedBatches() : null;
    this.windows = expect.eventually.map(() => ({
      late: new SeedTally(),
      count: 0,
      slowest: null,
      interrupted: { met: 0, waived: 0 },
      unreached: 0,
      get unjudged(): number {
        return this.interrupted.waived + this.unreached;
      },
    }));
    this.bounds = expect.metrics.map((bound) => new BoundWatch(bound, metricNamed(bound.metric, this.metrics)));
  }

  override add(run: RunResult): void {
    super.add(run);
    const { seed } = run;
    this.runs += 1;
    this.operations.all += run.operations.ok + run.operations.fail + run.operations.info;
    this.operations.ok += run.operations.ok;
    this.isStrict ||= run.payloadHash !== null;
    this.verdicts[run.verdict].add(seed);
    this.longestUs = Math.max(this.longestUs, run.virtualTimeUs);
    for (const mark of run.marks) this.marks.getOrInsertComputed(mark, () => new SeedTally()).add(seed);
    this.addViolations(run);
    this.addFaults(run);
    this.addWindows(run);
    this.addRequests(run);
    if (BLOCKED_TIME in run.metrics) this.blockedSeeds += 1;
    const missed = this.bounds.filter((bound) => bound.add(run));
    const bounds = missed.map((bound) => this.bounds.indexOf(bound));
    if (run.verdict !== 'fail')
      this.outliers.getOrInsertComputed(bounds.join(), () => ({ bounds, seeds: 0 })).seeds += 1;
    this.samples.add(run);
    this.batches?.add(run);
    this.recoveries.add(run);
    this.overlaps.add(run);
    this.calm.add(run);
    for (const outage of run.outages ?? []) {
      const longest = this.outages.get(outage.client)?.outage.lengthUs ?? -1;
      if (outage.lengthUs <= longest) continue;
      this.outages.set(outage.client, { outage, seed });
      this.clientWaits.set(outage.client, run.metrics[CLIENT_OUTAGE] ?? []);
    }
    const longest = longestOutageOf(run);
    if (longest !== undefined && lengthOf(longest) > (this.longestOutage?.lengthUs ?? -1))
      this.longestOutage = { seed, fromUs: longest.fromUs, lengthUs: lengthOf(longest) };
    this.explanations.add(run, {
      firstFailure: this.firstFailure?.seed === seed,
      longestOutage: this.longestOutage?.seed === seed,
      outsideBounds: missed.map(({ expectation }) => expectation.name),
    });
    for (const [slice, count] of run.answers.entries()) this.answers[slice] = (this.answers[slice] ?? 0) + count;
  }

  private addViolations({ seed, verdict, violations }: RunResult): void {
    for (const property of new Set(violations.map((each) => each.property))) {
      const tally = this.violated.getOrInsertComputed(property, () =>
        Object.assign(new SeedTally(), { expected: true }),
      );
      tally.expected &&= violations.every((each) => each.expected || each.property !== property);
      tally.add(seed);
    }
    if (verdict !== 'fail' || seed >= (this.firstFailure?.seed ?? Number.POSITIVE_INFINITY)) return;
    const first = violations.filter(({ expected }) => !expected).toSorted((a, b) => a.atUs - b.atUs)[0];
    if (first !== undefined) this.firstFailure = { seed, violation: first };
  }

  private addRequests({ faults, requests = [] }: RunResult): void {
    const entries = new Map<number | null, string>(faults.map(({ id, entry }) => [id, entry]));
    for (const { fault, answered, failed, timeUs } of requests) {
      const entry = entries.get(fault) ?? NO_FAULT;
      const total = this.requests.getOrInsertComputed(entry, () => ({ answered: 0, failed: 0, timeUs: 0 }));
      total.answered += answered;
      total.failed += failed;
      total.timeUs += timeUs;
    }
  }

  /** @internal Tells a report which element of `windows` belongs to which result, and what to call it. */
  entriesOf(scenario: Scenario, results: readonly ExpectationResult[]): readonly CheckedEntry[] {
    return checkedEntriesOf(scenario, results);
  }

  private addWindows({ seed, eventually, interrupted, unreached, impliedOutcomes = [] }: RunResult): void {
    for (const [index, took] of impliedOutcomes.entries())
      this.impliedMet[index] = (this.impliedMet[index] ?? 0) + Number(took.length > 0 && !took.includes(null));
    for (const [index, windows] of this.windows.entries()) {
      const took = eventually[index] ?? [];
      windows.count += took.length;
      windows.interrupted.met += interrupted?.[index]?.met ?? 0;
      windows.interrupted.waived += interrupted?.[index]?.waived ?? 0;
      windows.unreached += unreached?.[index] ?? 0;
      if (took.includes(null)) windows.late.add(seed);
      for (const tookUs of took) {
        if (tookUs !== null && tookUs > (windows.slowest?.tookUs ?? -1)) windows.slowest = { tookUs, seed };
      }
    }
  }

  /** The seed whose sample lies furthest outside the bounds of a `metrics` expectation. */
  firstOutside(expectation: number): number | null {
    const bound = this.bounds[expectation];
    return bound?.worstSeed(this.samples.meaningOf(bound.expectation.metric)) ?? null;
  }

  /** @internal See `BoundWatch.bestCases`. Returns null if they are the measured samples. */
  bestCases(expectation: number): SampleCounts | null {
    const bound = this.bounds[expectation];
    return bound?.hasUnobservedTime ? bound.bestCases : null;
  }

  /** @internal The sample of `firstOutside`. */
  worstSample(expectation: number): Sample | null {
    return this.worstMiss(expectation)?.sample ?? null;
  }

  /** @internal That sample, with the seed and the explanation of its run. */
  worstMiss(expectation: number): MissedSample | null {
    const bound = this.bounds[expectation];
    return bound?.worstMiss(this.samples.meaningOf(bound.expectation.metric)) ?? null;
  }

  /** @internal The number of seeds that are outside the bounds of a `metrics` expectation. */
  seedsOutside(expectation: number): number {
    return this.bounds[expectation]?.seedsOutside ?? 0;
  }

  /** @internal The number of seeds that failed, or that are outside any of these `metrics` expectations. */
  failedOrOutside(expectations: readonly number[]): number {
    const outside = [...this.outliers.values()].filter(({ bounds }) =>
      bounds.some((each) => expectations.includes(each)),
    );
    return outside.reduce((sum, { seeds }) => sum + seeds, this.verdicts.fail.seeds);
  }

  /** @internal See `BoundWatch.briefMisses`. */
  briefMisses(expectation: number): ReadonlyMap<string, number> {
    return this.bounds[expectation]?.briefMisses ?? new Map();
  }

  /** @internal The number of independent samples that the seeds are worth to a `metrics` expectation. */
  effectiveSeeds(expectation: number): number {
    const bound = this.bounds[expectation];
    return bound?.effectiveSeeds(this.samples.meaningOf(bound.expectation.metric)) ?? 0;
  }

  private addFaults({ faults }: RunResult): void {
    const inThisRun = new Set<string>();
    const waitedInThisRun = new Set<string>();
    const lost = faults
      .filter(({ verb, endUs }) => endUs === null && stopsNodes({ verb }))
      .flatMap(({ nodes }) => nodes);
    for (const { entry, verb, nodes, startUs, endUs, waitedUs, noEffect, afterTests } of faults) {
      const fired = this.fired.getOrInsertComputed(entry, (): FiredEntry => {
        const none = { episodes: 0, withoutEffect: 0, seeds: 0, longestWaitUs: 0, seedsThatWaited: 0 };
        return { entry, verb, firstUs: startUs, lastUs: startUs, ...none };
      });
      fired.episodes += 1;
      if (noEffect) fired.withoutEffect += 1;
      if (afterTests) fired.afterTests = (fired.afterTests ?? 0) + 1;
      fired.firstUs = Math.min(fired.firstUs, startUs);
      fired.lastUs = Math.max(fired.lastUs, startUs);
      if (endUs !== null) fired.lastEndUs = Math.max(fired.lastEndUs ?? 0, endUs);
      if (endUs !== null && nodes.some((node) => !lost.includes(node)))
        fired.lastReturnUs = Math.max(fired.lastReturnUs ?? 0, endUs);
      fired.longestWaitUs = Math.max(fired.longestWaitUs, waitedUs);
      if (waitedUs > 0 && !waitedInThisRun.has(entry)) fired.seedsThatWaited += 1;
      if (waitedUs > 0) waitedInThisRun.add(entry);
      if (!inThisRun.has(entry)) fired.seeds += 1;
      inThisRun.add(entry);
    }
  }
}
