import { findLiveness } from '../../checkers/liveness/registry.js';
import { NOT_SIMULATED } from '../../hosts/shared/errors.js';
import { isOnlyShown } from '../../metrics/statistics/bounds.js';
import { wilsonInterval } from '../../metrics/statistics/intervals.js';
import type { SampleCounts } from '../../metrics/statistics/sample-counts.js';
import { NOT_REACHED, percentileOf, percentOf } from '../../metrics/statistics/statistics.js';
import type { EventuallyExpectation, MetricExpectation, Position, Scenario } from '../../scenario/scenario.js';
import { countSeeds } from '../../scenario/sections/seeds.js';
import type { ExpectationResult, Statistics } from '../result.js';
import type { Evidence } from '../sweep/evidence.js';

interface Case {
  readonly scenario: Scenario;
  readonly evidence: Evidence;
  readonly metrics: Readonly<Record<string, Statistics>>;
  /** True if only some seeds ran. An unmet expectation that depends on all seeds then gets no verdict. */
  readonly seedsArePartial: boolean;
}

/** Checks every expectation of a scenario against its runs, in file order. */
export function checkExpectations(all: Case): readonly ExpectationResult[] {
  const { always, eventually, sometimes, never, violated, metrics } = all.scenario.expect;
  // A property that is expected to be violated is not also required to hold.
  const isControl = (name: string) => violated.some(({ property }) => property === name);
  // A run that reached a limit of the simulator ended early, so it cannot prove that an event never occurs.
  const undecidedIf =
    (...verdicts: readonly string[]) =>
    (result: ExpectationResult): ExpectationResult =>
      all.evidence.undecided.has(NOT_SIMULATED) && verdicts.includes(result.verdict)
        ? { ...result, verdict: 'inconclusive', detail: 'not decided: a run ended early' }
        : result;
  const unlessKnown = (result: ExpectationResult): ExpectationResult =>
    result.verdict === 'fail' && all.evidence.findings.known.has(result.name)
      ? { ...result, verdict: 'not-judged', detail: 'known to fail', firstSeed: null }
      : result;
  return [
    ...always.map((expectation) => unlessKnown(checkAlways(all, expectation))),
    ...eventually.flatMap((expectation, index) =>
      isControl(expectation.property) ? [] : [unlessKnown(checkEventually(all, expectation, index))],
    ),
    ...sometimes.map(({ mark, position }) => checkSometimes(all, mark, position)).map(undecidedIf('fail')),
    ...never.map(({ mark, position }) => checkNever(all, mark, position)).map(undecidedIf('pass')),
    ...violated.map(({ property, position }) => checkViolated(all, property, position)).map(undecidedIf('fail')),
    ...metrics.map((expectation, index) => checkMetric(all, expectation, index)).map(undecidedIf('pass', 'fail')),
  ];
}

/**
 * Checks the expectations of a sweep that stopped because its time budget ran out. If the completed seeds do not meet
 * an expectation, its result is inconclusive, because the remaining seeds might have met it.
 */
export function checkOutOfTime(all: Case): readonly ExpectationResult[] {
  const ifComplete = checkExpectations({ ...all, seedsArePartial: false });
  return checkExpectations({ ...all, seedsArePartial: true }).map((result, index) => {
    if (result.verdict === ifComplete[index]!.verdict) return result;
    return { ...result, verdict: 'inconclusive', detail: `undecided when the time budget ran out: ${result.detail}` };
  });
}

/**
 * Checks the expectations against one seed that the user selected. If the seed misses a bound on a percentile or a
 * mean, the result is inconclusive rather than a failure, because such a bound can be checked only over a whole sweep.
 */
export function checkOneSeed(all: Case): readonly ExpectationResult[] {
  return checkExpectations(all).map((result) => {
    if (result.kind !== 'metric' || result.verdict !== 'not-judged' || result.firstSeed === null) return result;
    return {
      ...result,
      verdict: 'inconclusive',
      detail: `${result.detail} in this seed; this bound can be checked only over a whole sweep`,
    };
  });
}

function checkAlways(
  { scenario, evidence, seedsArePartial }: Case,
  { property: name, isJudged, position }: Scenario['expect']['always'][number],
): ExpectationResult {
  const broken = evidence.violated.get(name);
  const undecided = evidence.undecided.get(name);
  const examined = evidence.examined.of(name);
  const common = { kind: 'always', name, line: lineOf(position), ...(examined && { examined }) } as const;
  if (!isJudged) {
    const detail = `cannot be checked for ${scenario.protocol.name} in this scenario`;
    return { ...common, verdict: 'inconclusive', detail, firstSeed: null };
  }
  if (broken !== undefined) {
    return { ...common, verdict: 'fail', detail: `violated in ${seedCount(broken.seeds)}`, firstSeed: broken.first };
  }
  if (undecided !== undefined) {
    const detail = `not decided in ${seedCount(undecided.seeds)}: ${undecided.why}`;
    return { ...common, verdict: 'inconclusive', detail, firstSeed: undecided.first };
  }
  const why = evidence.examined.whyIdle(name);
  if (why !== null) return { ...common, ...nothingToCheck(why, seedsArePartial, position) };
  return { ...common, verdict: 'pass', detail: '', firstSeed: null };
}

/**
 * Handles a property for which no relevant event occurred. The scenario's result is inconclusive only if the scenario
 * lists the expectation explicitly and all seeds have run.
 */
function nothingToCheck(why: string, seedsArePartial: boolean, position: Position | null) {
  if (seedsArePartial || position === null) return { verdict: 'not-judged', detail: why, firstSeed: null } as const;
  return { verdict: 'inconclusive', detail: `nothing to check: ${why}`, firstSeed: null } as const;
}

function checkEventually(all: Case, expectation: EventuallyExpectation, index: number): ExpectationResult {
  const { scenario, evidence, seedsArePartial } = all;
  const windows = evidence.windows[index];
  const examined = { windows: windows?.count ?? 0 };
  const common = {
    kind: 'eventually',
    name: expectation.property,
    line: lineOf(expectation.position),
    examined,
  } as const;
  if (windows !== undefined && windows.late.seeds > 0) {
    const detail = `not in ${seedCount(windows.late.seeds)}`;
    return { ...common, verdict: 'fail', detail, firstSeed: windows.late.first };
  }
  if (windows !== undefined && windows.slowest !== null) {
    const { tookUs, seed } = windows.slowest;
    return { ...common, verdict: 'pass', detail: `slowest ${inMilliseconds(tookUs)}, seed ${seed}`, firstSeed: null };
  }
  const why = findLiveness(expectation.property, scenario.protocol)?.whyIdle;
  if (why !== undefined) return { ...common, ...nothingToCheck(why, seedsArePartial, expectation.position) };
  const { after, withinUs } = expectation;
  const isCut = after.kind === 'settle' && withinUs > scenario.run.settleUs;
  const lacksFault = after.kind === 'fault' && ![...evidence.fired.values()].some(({ verb }) => verb === after.verb);
  const detail = isCut
    ? 'the run ended before the deadline of this expectation; increase run.settle'
    : `nothing to check: ${lacksFault ? `no '${after.verb}' fault fired` : 'no time window had an operation'}`;
  return { ...common, verdict: seedsArePartial ? 'not-judged' : 'inconclusive', detail, firstSeed: null };
}

function checkSometimes(all: Case, name: string, position: Position | null) {
  const { evidence, seedsArePartial } = all;
  const reached = evidence.marks.get(name);
  const common = { kind: 'sometimes', name, line: lineOf(position) } as const;
  if (reached !== undefined) {
    const detail = `in ${reached.seeds} of ${seedCount(evidence.runs)}`;
    return { ...common, verdict: 'pass', detail, firstSeed: reached.first } as const;
  }
  const detail = inTooFew(all);
  return { ...common, verdict: seedsArePartial ? 'not-judged' : 'fail', detail, firstSeed: null } as const;
}

function checkNever({ evidence }: Case, name: string, position: Position | null): ExpectationResult {
  const reached = evidence.marks.get(name);
  const common = { kind: 'never', name, line: lineOf(position) } as const;
  const all = seedCount(evidence.runs);
  if (reached === undefined) return { ...common, verdict: 'pass', detail: inNoneOf(evidence.runs), firstSeed: null };
  return { ...common, verdict: 'fail', detail: `in ${reached.seeds} of ${all}`, firstSeed: reached.first };
}

function checkViolated(all: Case, name: string, position: Position | null) {
  const { evidence, seedsArePartial } = all;
  const violated = evidence.violated.get(name);
  const common = { kind: 'violated', name, line: lineOf(position) } as const;
  if (violated !== undefined) {
    const detail = `in ${violated.seeds} of ${seedCount(evidence.runs)}, first in seed ${violated.first}`;
    return { ...common, verdict: 'pass', detail, firstSeed: violated.first } as const;
  }
  const detail = inTooFew(all);
  return { ...common, verdict: seedsArePartial ? 'not-judged' : 'fail', detail, firstSeed: null } as const;
}

function checkMetric(all: Case, expectation: MetricExpectation, index: number): ExpectationResult {
  const { evidence, metrics, seedsArePartial } = all;
  const { name, metric, stat, position } = expectation;
  const common = { kind: 'metric', name, line: lineOf(position) } as const;
  const statistics = metrics[metric];
  const samples = evidence.samples.of(metric);
  if (isOnlyShown(expectation)) {
    const detail =
      statistics === undefined ? 'no samples' : figureOf(statistics, stat && statisticOf(stat, samples, statistics));
    return { ...common, verdict: 'not-judged', detail, firstSeed: null };
  }
  if (statistics === undefined) {
    return {
      ...common,
      verdict: seedsArePartial ? 'not-judged' : 'inconclusive',
      detail: 'no samples',
      firstSeed: null,
    };
  }
  const { isMet, tooHigh, tooLow, value } = judged(expectation, samples, statistics.unit);
  const detail = measured(value, statistics);
  if (isMet) return { ...common, verdict: 'pass', detail, firstSeed: null };
  const observed = judged(expectation, evidence.samples.lowerLimitsOf(metric), statistics.unit);
  if (!tooLow && !observed.tooHigh) {
    const verdict = seedsArePartial && (stat ?? 'max') !== 'max' ? 'not-judged' : 'inconclusive';
    const firstSeed = evidence.firstOutside(index);
    const why = `as in seed ${firstSeed}, but the observed part meets the bound. ${howToObserveLonger(all.scenario)}`;
    return { ...common, verdict, detail: `${detail}, ${why}`, firstSeed };
  }
  // If the bound applies to the worst sample, running more seeds cannot reverse a failure.
  const decides = (tooHigh && (stat ?? 'max') === 'max') || (tooLow && (stat ?? 'min') === 'min');
  const isOpen = seedsArePartial && !(decides && evidence.samples.hasSettledOn(metric));
  return { ...common, verdict: isOpen ? 'not-judged' : 'fail', detail, firstSeed: evidence.firstOutside(index) };
}

/** Clients that stop, or only read, in the settle phase cannot observe a recovery in it. */
function howToObserveLonger({ clients: { untilUs, finaleUs } }: Scenario): string {
  return untilUs == null && finaleUs == null
    ? "Increase 'run.settle'"
    : "Increase 'run.for', or end the faults earlier";
}

/** Compares samples, of which there must be at least one, with a bound. `value` is the figure to report. */
export function judged({ stat, atMost, atLeast }: MetricExpectation, samples: SampleCounts, unit: Statistics['unit']) {
  const statistics = samples.statistics(unit);
  // If the expectation names no statistic, the bound applies to every sample.
  const highest = statisticOf(stat ?? 'max', samples, statistics);
  const lowest = statisticOf(stat ?? 'min', samples, statistics);
  const tooHigh = atMost !== null && highest > atMost;
  const tooLow = atLeast !== null && lowest < atLeast;
  return { isMet: !tooHigh && !tooLow, tooHigh, tooLow, value: tooHigh || atLeast === null ? highest : lowest };
}

function statisticOf(which: NonNullable<MetricExpectation['stat']>, samples: SampleCounts, all: Statistics): number {
  const percent = percentOf(which);
  return percent === null ? all[which as 'min' | 'mean' | 'max']! : percentileOf(samples.counted(), percent, all.unit);
}

/** Formats the statistic, or the range of all samples. */
function figureOf(statistics: Statistics, value: number | null): string {
  if (value !== null) return measured(value, statistics);
  const [lowest, highest] = [measured(statistics.min, statistics), measured(statistics.max, statistics)];
  return lowest === highest ? lowest : `${lowest} to ${highest}`;
}

function measured(value: number | null, { censored, count, unit }: Statistics): string {
  if (value === null) return 'no samples';
  if (value !== Number.POSITIVE_INFINITY) return inUnit(value, unit);
  return `${NOT_REACHED} (${censored} of ${count})`;
}

function lineOf(position: Position | null): number | null {
  return position?.line ?? null;
}

/**
 * Describes an event that occurred in no seed. The event may still be possible, so the description includes the Wilson
 * upper bound on its probability, rounded up.
 */
function inNoneOf(seeds: number): string {
  const most = Math.ceil(wilsonInterval(0, seeds).high * 1_000) / 10;
  return `in none of ${seedCount(seeds)}${seeds > 1 ? `; estimated probability per seed: at most ${most} %` : ''}`;
}

/** A rare event may not occur unless all the scenario's seeds are run. */
function inTooFew({ scenario, evidence, seedsArePartial }: Case): string {
  const own = countSeeds(scenario.run.seeds);
  const remedy = seedsArePartial || own <= evidence.runs ? '' : `; the scenario specifies ${own} seeds`;
  return `${inNoneOf(evidence.runs)}${remedy}`;
}

function seedCount(seeds: number): string {
  return seeds === 1 ? '1 seed' : `${seeds} seeds`;
}

function inMilliseconds(timeUs: number): string {
  return inUnit(timeUs / 1000, 'ms');
}

/** Formats a value with three significant digits. JSON reports have full precision. */
export function inUnit(value: number, unit: Statistics['unit']): string {
  if (unit === 'ms') return inTimeUnit(value);
  return unit === 'share' ? `${Number((value * 100).toPrecision(4))} %` : String(threeDigits(value));
}

/** Uses minutes or hours for long times. */
function inTimeUnit(milliseconds: number): string {
  const size = Math.abs(milliseconds);
  if (size < 100_000) return `${threeDigits(milliseconds)} ms`;
  return size < 36_000_000 ? `${threeDigits(milliseconds / 60_000)} min` : `${threeDigits(milliseconds / 3_600_000)} h`;
}

function threeDigits(value: number): number {
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}
