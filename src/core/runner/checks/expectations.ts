import { type Bound, figure, lowerLimit, shareRoundedUp, span } from '../../base/text/quantities.ts';
import { LONGEST_OUTAGE, RECOVERY_TIME } from '../../metrics/availability/outage-metrics.ts';
import { DETECTION_TIME } from '../../metrics/leadership/detection.ts';
import { estimatedMeanOf, metricNamed } from '../../metrics/metric.ts';
import { DECISION_TIME, decidesOnce, QUORUM_TO_DECISION } from '../../metrics/protocol/ballots.ts';
import { boundsOn, isOnlyShown } from '../../metrics/statistics/bounds.ts';
import { wilsonInterval } from '../../metrics/statistics/intervals.ts';
import type { Statistics } from '../../metrics/statistics/statistics.ts';
import { NOT_REACHED, whyCensored } from '../../metrics/statistics/statistics.ts';
import type { MetricExpectation, Position, Scenario } from '../../scenario/scenario.ts';
import { countSeeds } from '../../scenario/sections/seeds.ts';
import type { Scope } from '../../verdicts/table.ts';
import type { ExpectationResult } from '../expectation-result.ts';
import { type Fact, IN_REASON, textOf, unmetVerdict } from '../facts/facts.ts';
import { isPart } from '../facts/scope.ts';
import { pluginOf } from '../plugin.ts';
import type { Counts } from '../run-result.ts';
import { deadlineName, idlePropertiesIn, inapplicableIn } from '../sweep/drill-checks.ts';
import type { ExaminedTotals } from '../sweep/examined-totals.ts';
import { howToDecide, intervalOf, possibleValues, tooFewSeeds } from '../sweep/uncertainty.ts';
import { seedCount } from '../sweep/wording.ts';
import { needsHistory } from './check-traits.ts';
import { compareWithBound, statisticOf } from './compare-with-bound.ts';
import { checkEventually } from './eventually.ts';
import { isOptional, total } from './examined.ts';
import {
  type Case,
  ENDED_EARLY,
  type ExpectationOutcome,
  firstOf,
  hasEndedEarly,
  KNOWN,
  nothingToCheck,
  undecidedIn,
} from './expectation-outcome.ts';

const LEFT_TO_OTHER_DRILLS: ExpectationOutcome = { kind: 'no-bound', message: 'nothing to check in this drill' };

/** Checks every expectation of a scenario against its runs, in file order. */
export function checkExpectations(all: Case): readonly ExpectationResult[] {
  const { scenario, evidence, scope } = all;
  const { always, eventually, implied = [], sometimes, never, violated, metrics } = scenario.expect;
  const inapplicable = inapplicableIn(scenario, evidence);
  const inDrill = (name: string, outcome: ExpectationOutcome) =>
    inapplicable.includes(name) ? LEFT_TO_OTHER_DRILLS : outcome;
  const result = (
    kind: ExpectationResult['kind'],
    name: string,
    at: Position | null,
    outcome: ExpectationOutcome,
    examined?: Counts,
  ) => {
    return { kind, name, line: at?.line ?? null, ...(examined && { examined }), ...resultOf(outcome, scope) };
  };
  return [
    ...always.map((each) =>
      result('always', each.property, each.position, checkAlways(all, each), evidence.examined.of(each.property)),
    ),
    ...eventually.flatMap((each, index) => {
      // A property that is expected to be violated is not also required to hold.
      if (violated.some(({ property }) => property === each.property)) return [];
      const windows = evidence.windows[index]?.count ?? 0;
      const outcome = inDrill(deadlineName(each), checkEventually(all, each, index));
      return result('eventually', each.property, each.position, outcome, { windows });
    }),
    ...implied.flatMap(({ property }, index) => {
      const windows = evidence.impliedMet[index] ?? 0;
      const isClear =
        windows > 0 && !hasFinding(evidence, property) && eventually.every((each) => each.property !== property);
      return isClear ? result('eventually', property, null, { kind: 'holds', message: '' }, { windows }) : [];
    }),
    ...sometimes.map(({ mark, position }) =>
      result('sometimes', mark, position, inDrill(mark, checkSometimes(all, mark))),
    ),
    ...never.map(({ mark, position }) => result('never', mark, position, checkNever(all, mark))),
    ...violated.map(({ property, position }) =>
      result('violated', property, position, inDrill(property, checkViolated(all, property))),
    ),
    ...metrics.map((each, index) =>
      result('metric', each.name, each.position, inDrill(each.name, checkBound(all, each, index))),
    ),
  ].filter((each) => !isUnreported(each, all));
}

/** A goal that some seed has not reached is reported as a violation or a diagnostic. */
function hasFinding({ violated, undecided, seedFacts }: Case['evidence'], property: string): boolean {
  return violated.has(property) || undecided.has(property) || seedFacts.has({ kind: 'undeclared-stop', property });
}

/** The properties of other families of protocols do not concern a program, so a report omits them. */
function isUnreported(
  { kind, name, line, verdict, examined }: ExpectationResult,
  { scenario, evidence }: Case,
): boolean {
  if (line !== null || verdict === 'fail' || total(examined) > 0 || evidence.undecided.has(name)) return false;
  return (kind === 'always' || kind === 'eventually') && isOptional(name, scenario.protocol);
}

function resultOf(outcome: ExpectationOutcome, scope: Scope): Omit<ExpectationResult, 'kind' | 'name' | 'line'> {
  const { seed, isAboutOneSeed, isCensored, interval } = outcome;
  const facts = {
    firstSeed: seed ?? null,
    ...(isAboutOneSeed && { isAboutOneSeed }),
    ...(isCensored && { isCensored }),
    ...(outcome.figure !== undefined && { figure: outcome.figure }),
    ...(interval && { interval }),
  };
  if (outcome.kind === 'holds') return { verdict: 'pass', detail: outcome.message, ...facts };
  const verdict = unmetVerdict(outcome.kind, scope);
  return {
    verdict,
    detail: outcome.message,
    ...facts,
    ...(verdict === 'inconclusive' && whyInconclusive(outcome, scope)),
  };
}

function whyInconclusive(fact: Fact, scope: Scope): Pick<ExpectationResult, 'detail' | 'isAboutOneSeed'> {
  const needsMoreSeeds = unmetVerdict(fact.kind, 'part') === 'not-judged';
  if (needsMoreSeeds && scope === 'out-of-time')
    return { detail: `undecided when the time budget ran out: ${fact.message}. Increase --time-budget` };
  if (fact.kind === 'statistic-out-of-bounds')
    return {
      detail: `${fact.message} in this seed; this bound can be checked only over all seeds. Run all seeds`,
      isAboutOneSeed: true,
    };
  return { detail: fact.kind === 'idle-check' ? `nothing to check: ${textOf(fact)}` : textOf(fact) };
}

function checkAlways(
  { scenario, evidence }: Case,
  { property: name, isJudged, position }: Scenario['expect']['always'][number],
): ExpectationOutcome {
  if (!isJudged) {
    const message = `cannot be checked for ${scenario.protocol.name} in this scenario`;
    return { kind: 'undecided', message, remedy: "Remove it from 'expect.always'" };
  }
  const broken = evidence.violated.get(name);
  if (broken !== undefined) {
    if (evidence.findings.isOnlyKnown(name)) return KNOWN;
    return { kind: 'violated', message: `violated in ${seedCount(broken.seeds)}`, ...firstOf(broken) };
  }
  if (evidence.undecided.has(name)) return undecidedIn(evidence, name);
  if (idlePropertiesIn(scenario, evidence).includes(name)) return LEFT_TO_OTHER_DRILLS;
  const why = evidence.examined.whyIdle(name);
  if (why !== null) return nothingToCheck(why, position, insteadOfAll(scenario, evidence.examined));
  if (evidence.examined.lacks(name))
    return { kind: 'not-covered', message: 'the stored runs did not include that check' };
  if (evidence.seedFacts.has({ kind: 'silent-sdk', property: name }))
    return { kind: 'silent-sdk', message: 'a program reported nothing', remedy: IN_REASON };
  const shifted = { kind: 'violated-when-shifted', property: name } as const;
  if (evidence.seedFacts.has(shifted))
    return { kind: shifted.kind, message: 'holds as written, but is violated if the faults start later' };
  return { kind: 'holds', message: '' };
}

/** Returns the advice to replace `all`, from which no single property can be removed. */
function insteadOfAll(scenario: Scenario, examined: ExaminedTotals): string | undefined {
  const { always, listsAll, unused = [] } = scenario.expect;
  // No list makes up for a history in which nothing succeeded.
  if (!listsAll || (needsHistory(scenario) && examined.withoutSuccess() !== null)) return undefined;
  const exercised = always
    .filter(({ property, isJudged }) => isJudged && !unused.includes(property) && examined.whyIdle(property) === null)
    .map(({ property }) => property);
  return `Make the scenario exercise it, or write this under 'expect': always: [${exercised.join(', ')}]`;
}

function checkSometimes(all: Case, name: string): ExpectationOutcome {
  const reached = all.evidence.marks.get(name);
  if (reached === undefined) return notSeen(all);
  return { kind: 'holds', message: `in ${reached.seeds} of ${seedCount(all.evidence.runs)}`, seed: reached.first };
}

function checkNever(all: Case, name: string): ExpectationOutcome {
  const { marks, runs } = all.evidence;
  const reached = marks.get(name);
  if (reached === undefined) return hasEndedEarly(all) ? ENDED_EARLY : { kind: 'holds', message: inNoneOf(runs) };
  return {
    kind: 'violated',
    message: `in ${reached.seeds} of ${seedCount(runs)}`,
    seed: reached.first,
    isAboutOneSeed: runs === 1,
  };
}

function checkViolated(all: Case, name: string): ExpectationOutcome {
  const violated = all.evidence.violated.get(name);
  if (violated === undefined) return notSeen(all);
  const message = `in ${violated.seeds} of ${seedCount(all.evidence.runs)}, first in seed ${violated.first}`;
  return { kind: 'holds', message, seed: violated.first };
}

function notSeen(all: Case): ExpectationOutcome {
  return hasEndedEarly(all) ? ENDED_EARLY : { kind: 'not-seen', message: inTooFew(all) };
}

function howToGetSamples(metric: string, scenario: Scenario): string {
  const hasFaults = scenario.faults.length > 0 || scenario.nemesis !== null;
  if (metric === RECOVERY_TIME && !hasFaults && decidesOnce(scenario.protocol))
    return `Without a fault, set the bound on ${QUORUM_TO_DECISION}`;
  const inVariant =
    scenario.variant === null ? '' : `. To remove a bound that a variant inherits, set it to null there`;
  const usual = `'splitbrain explain ${metric}' says what gives a sample${inVariant}`;
  return pluginOf(scenario.protocol).howToGetSamples?.(metric, scenario, usual) ?? usual;
}

/** Adds the interval of a percentile to its outcome. If the bound sets `confidence`, the interval must decide it. */
function checkBound(all: Case, bound: MetricExpectation, index: number): ExpectationOutcome {
  const { evidence, metrics, scope } = all;
  const outcome = checkMetric(all, bound, index);
  const isMet = outcome.kind === 'holds';
  if (!isMet && outcome.kind !== 'statistic-out-of-bounds') return outcome;
  const interval = intervalOf(bound, index, evidence, isMet);
  if (interval === null) return outcome;
  // In a part of a sweep, a miss is already left to the other seeds.
  const stands = bound.confidence === undefined || interval.isDecisive || (!isMet && isPart(scope));
  if (stands) return { ...outcome, interval };
  const values = possibleValues(interval, bound, metrics[bound.metric]!.unit);
  return {
    kind: 'confidence-not-reached',
    message: `${outcome.message}, but ${tooFewSeeds(evidence.runs, interval.confidence)}: it may be ${values}`,
    remedy: howToDecide([interval]),
    isCensored: outcome.isCensored ?? false,
    figure: outcome.figure ?? outcome.message,
    interval,
  };
}

function checkMetric(all: Case, expectation: MetricExpectation, index: number): ExpectationOutcome {
  const { evidence, metrics, scenario } = all;
  const { metric, stat } = expectation;
  const statistics = metrics[metric];
  const samples = evidence.samples.of(metric);
  const bounds = boundsOn(metric, scenario.expect.metrics);
  if (statistics === undefined) {
    const remedy = howToGetSamples(metric, scenario);
    return { kind: isOnlyShown(expectation) ? 'no-bound' : 'idle-check', message: 'no samples', remedy };
  }
  if (isOnlyShown(expectation)) {
    const shown = stat && statisticOf(stat, samples, statistics);
    const mean =
      shown === Number.POSITIVE_INFINITY && stat === 'mean'
        ? estimatedMeanOf(metricNamed(metric, evidence.metrics), metrics)
        : null;
    if (mean !== null) return { kind: 'no-bound', message: `about ${figure(mean, statistics.unit, bounds)}` };
    if ((shown ?? statistics.min) === Number.POSITIVE_INFINITY)
      return { kind: 'no-bound', ...censoredFigure(all, { ...expectation, stat: stat ?? 'min' }) };
    return { kind: 'no-bound', message: figureOf(statistics, shown, bounds) };
  }
  if (hasEndedEarly(all)) return ENDED_EARLY;
  const { isMet, tooHigh, tooLow, value } = compareWithBound(expectation, samples, statistics.unit);
  const isCensored = value === Number.POSITIVE_INFINITY;
  const shown = isCensored ? censoredFigure(all, expectation) : { message: figure(value, statistics.unit, bounds) };
  if (isMet)
    return statistics.censored === 0 || expectation.atLeast === null
      ? { kind: 'holds', ...shown }
      : checkLowerLimits(all, expectation);
  const seed = evidence.firstOutside(index);
  // If the bound applies to the worst sample, running more seeds cannot reverse the result.
  const isOnWorst = (tooHigh && (stat ?? 'max') === 'max') || (tooLow && (stat ?? 'min') === 'min');
  const doubt = doubtAboutMiss(all, expectation, index, tooLow);
  if (doubt !== null) {
    return {
      kind: isOnWorst ? 'sample-cut-off' : 'statistic-cut-off',
      ...shown,
      message: `${shown.message}, but the observed part meets the bound. ${doubt.why}`,
      remedy: doubt.remedy,
      seed,
      isAboutOneSeed: true,
    };
  }
  const isFinal = isOnWorst && evidence.samples.hasSettledOn(metric);
  return { kind: isFinal ? 'sample-out-of-bounds' : 'statistic-out-of-bounds', ...shown, seed };
}

/** Says why a bound that the samples miss may still hold. Returns null if the runs have shown that it does not. */
function doubtAboutMiss(
  { evidence, metrics, scenario }: Case,
  expectation: MetricExpectation,
  index: number,
  tooLow: boolean,
): { readonly why: string; readonly remedy: string } | null {
  const { metric } = expectation;
  const statistics = metrics[metric]!;
  const { unit } = statistics;
  const seed = evidence.firstOutside(index);
  if (!tooLow && !compareWithBound(expectation, evidence.samples.lowerLimitsOf(metric), unit).tooHigh)
    return { why: `Seed ${seed} may exceed it`, remedy: howToObserveLonger(statistics, scenario) };
  const bestCases = evidence.bestCases(index);
  if (bestCases === null || !compareWithBound(expectation, bestCases, unit).isMet) return null;
  return { why: `In seed ${seed}, the service may have worked while no client asked`, remedy: "Raise 'clients.rate'" };
}

/** Describes a figure that falls on a censored sample by its lower limit. */
function censoredFigure(all: Case, expectation: MetricExpectation) {
  const { evidence, metrics, scenario } = all;
  const metric = metricNamed(expectation.metric, evidence.metrics);
  const { censored, count } = metrics[metric.name]!;
  // The figure is the highest sample if an upper bound applies to all of them.
  const stat = expectation.stat ?? (expectation.atMost === null ? 'min' : 'max');
  const known = evidence.samples.knownPartsOf(metric);
  const least = statisticOf(stat, known, known.statistics(metric.unit));
  const limit = lowerLimit(least, metric.unit, boundsOn(metric.name, scenario.expect.metrics));
  const hasLimit = least > 0 && Number.isFinite(least);
  const message = hasLimit
    ? `${limit} (${countCensored(metrics[metric.name]!)})`
    : `${metric.afterFault?.ifCensored ?? NOT_REACHED} (${censored} of ${count}${slowestDetection(metric.name, all)})`;
  return { message, figure: limit, isCensored: true };
}

/** A short fault that nobody noticed would otherwise hide a detection that was too slow. */
function slowestDetection(name: string, { evidence, scenario }: Case): string {
  if (!name.startsWith(DETECTION_TIME)) return '';
  const slowest = evidence.samples.of(name).counted().values.findLast(Number.isFinite);
  if (slowest === undefined) return '';
  return `; the slowest detection took ${span(slowest, boundsOn(name, scenario.expect.metrics))}`;
}

/** A censored sample meets a lower bound only with the part that was observed. */
function checkLowerLimits({ evidence, metrics, scenario }: Case, expectation: MetricExpectation): ExpectationOutcome {
  const metric = metricNamed(expectation.metric, evidence.metrics);
  const { isMet, value } = compareWithBound(expectation, evidence.samples.lowerLimitsOf(metric.name, 0), metric.unit);
  const bounds = boundsOn(metric.name, scenario.expect.metrics);
  const limit = `at least ${figure(value, metric.unit, bounds)}`;
  const message = `${limit} (${countCensored(metrics[metric.name]!)})`;
  if (isMet) return { kind: 'holds', message, figure: limit };
  const kind = (expectation.stat ?? 'min') === 'min' ? 'sample-cut-off' : 'statistic-cut-off';
  const mean = estimatedMeanOf(metric, metrics);
  if (mean === null) return { kind, message, remedy: howToObserveLonger(metrics[metric.name]!, scenario) };
  const remedy = `Set the bound on ${metric.inverseOf}, or on a percentile`;
  return { kind, message: `${message}; the mean is about ${figure(mean, metric.unit, bounds)}`, remedy };
}

function countCensored(statistics: Statistics): string {
  const { censored, count, cutShort } = statistics;
  const fraction = `${censored} of ${count}`;
  return cutShort === undefined
    ? `${fraction} samples are unfinished`
    : `${fraction} samples are ${whyCensored(statistics)}`;
}

function howToObserveLonger({ censored, cutShort }: Statistics, { clients, drill, protocol }: Scenario): string {
  const { untilUs, finaleUs } = clients;
  if (cutShort === censored && drill !== undefined)
    return "The service waited for the drill to end. To accept a fault of a certain length, write it in 'faults' instead";
  const asItWas = decidesOnce(protocol) ? DECISION_TIME : LONGEST_OUTAGE;
  if (cutShort === censored)
    return `Let the fault last longer than the bound. To limit the effect of a fault of this length, set the bound on ${asItWas} instead`;
  // Clients that stop, or only read, in the settle phase cannot observe a recovery in it.
  return untilUs == null && finaleUs == null
    ? "Increase 'run.settle'"
    : "Increase 'run.for', or end the faults earlier";
}

/** Formats the statistic, or the range of all samples. */
function figureOf(statistics: Statistics, value: number | null, bounds: readonly Bound[]): string {
  const { unit, min, max, lowerLimits } = statistics;
  if (value !== null) return figure(value, unit, bounds);
  const lowest = figure(min, unit, bounds);
  const highest = lowerLimits === undefined ? figure(max, unit, bounds) : lowerLimit(lowerLimits.max, unit, bounds);
  return lowest === highest ? lowest : `${lowest} to ${highest}`;
}

/**
 * Describes an event that occurred in no seed. The event may still be possible, so the description includes the Wilson
 * upper bound on its probability, rounded up.
 */
function inNoneOf(seeds: number): string {
  const most = shareRoundedUp(wilsonInterval(0, seeds).high);
  return `in none of ${seedCount(seeds)}${seeds > 1 ? `; estimated probability per seed: at most ${most}` : ''}`;
}

/** A rare event may not occur unless all the scenario's seeds are run. */
function inTooFew({ scenario, evidence, scope }: Case): string {
  const own = countSeeds(scenario.run.seeds);
  const remedy =
    isPart(scope) || scope === 'out-of-time' || own <= evidence.runs ? '' : `; the scenario specifies ${own} seeds`;
  return `${inNoneOf(evidence.runs)}${remedy}`;
}
