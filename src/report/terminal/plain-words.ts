// Sentences that say what the figures of a sweep mean.

import { duration, span } from '../../core/base/text/quantities.ts';
import { faultOf } from '../../core/faults/traits.ts';
import { AVAILABLE_TIME } from '../../core/metrics/availability/availability.ts';
import { RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import { SPLIT_BRAIN_TIME } from '../../core/metrics/leadership/split-brain.ts';
import { BALLOTS_TO_DECIDE } from '../../core/metrics/protocol/ballots.ts';
import { EVENTS_FOR_CONFIDENCE, MISTAKE_DURATION, MISTAKES } from '../../core/metrics/protocol/detectors.ts';
import { BLOCKED_TIME, IN_DOUBT_TIME } from '../../core/metrics/protocol/in-doubt.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { metricFigure, statisticFigure } from '../metric-figures.ts';
import type { Painter } from '../painter.ts';
import { outageSentences } from './outages.ts';
import { faultlessRequestsInWords } from './requests.ts';
import { headingWidth, plural, printable, section, withCommas, wrap } from './text.ts';

const DAY_US = 86_400_000_000;

/** Whether the first failure is a stall that no implementation of the protocol could avoid. */
export function exceedsTolerance({ evidence }: ScenarioResult): boolean {
  const isStall = evidence.firstFailure?.violation.kind === 'liveness';
  return isStall && evidence.explanations.ofFirstFailure?.exceedsTolerance === true;
}

/**
 * Beside a failed bound, an outage reads as its reason, so it must be what the bound measures or lie in the same seed.
 * Beside a pass, a short stall needs no explanation.
 */
function isOutageNotable({ evidence, scenario, expectations }: ScenarioResult): boolean {
  const longest = evidence.longestOutage;
  const isLong = (longest?.lengthUs ?? 0) > scenario.expect.outageThresholdUs;
  const missed = expectations.filter(({ verdict }) => verdict === 'fail');
  if (missed.length === 0) return isLong;
  const downtimes = evidence.metrics.filter(({ afterFault, outages }) => afterFault ?? outages);
  // These metrics have a counterpart per fault, so the fault that caused the outage also changes them.
  const dependsOnFaults = (name: string) =>
    evidence.fired.size > 0 &&
    evidence.metrics.some((each) => (each.afterFault ?? each.duringFault) && stemOf(each.name) === stemOf(name));
  return missed.some(({ name, firstSeed }) => {
    if (downtimes.some((each) => name.startsWith(each.name))) return true;
    if (isLong && dependsOnFaults(name) && evidence.explanations.missedWithLongestOutage.includes(name)) return true;
    return isLong && (name.startsWith(AVAILABLE_TIME) || firstSeed === longest?.seed);
  });
}

function stemOf(metric: string): string {
  return metric.split('.')[0]!;
}

export function decisionLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  return sentenceLines('decided', decisionInWords(result), painter, columns);
}

export function requestLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  return sentenceLines('requests', faultlessRequestsInWords(result), painter, columns);
}

export function blockingLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  return sentenceLines('blocked', blockingInWords(result), painter, columns);
}

export function splitBrainLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  return sentenceLines('leaders', splitBrainInWords(result), painter, columns);
}

export function suspicionLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  return sentenceLines('mistakes', suspicionsInWords(result), painter, columns);
}

function sentenceLines(heading: string, text: string | null, painter: Painter, columns: number): readonly string[] {
  return text === null ? [] : section(painter.dim(heading), wrap(printable(text), columns - headingWidth));
}

/** `quorum-to-decision-time` leaves out the wait for the first proposer, which a reader still wants to know. */
export function decisionInWords(result: ScenarioResult): string | null {
  const { metrics, evidence, seeds, verdict } = result;
  const censored = metrics[BALLOTS_TO_DECIDE]?.censored ?? 0;
  // The verdict line of a pass already says this.
  if (censored > 0 && verdict === 'pass') return null;
  if (censored > 0) return `no node learned a decision in ${censored} of ${plural(seeds.run, 'seed')}`;
  const { lateDecisionUs } = evidence.explanations;
  if (lateDecisionUs === 0 || metrics[RECOVERY_TIME]?.count) return null;
  return `up to ${span(lateDecisionUs)} after the start of the run, including the time before the first ballot`;
}

/** A fault blocks a transaction only if it strikes between a vote and the decision, so a median hides the blocking. */
export function blockingInWords(result: ScenarioResult): string | null {
  const { metrics, evidence, seeds, scenario } = result;
  const doubts = metrics[IN_DOUBT_TIME];
  if (scenario.protocol.transactions === undefined || !doubts?.count) return null;
  const where = `in ${withCommas(evidence.blockedSeeds)} of ${plural(seeds.run, 'seed')}`;
  if (evidence.blockedSeeds === 0) return evidence.fired.size > 0 ? where : null;
  const longest = statisticFigure(result, BLOCKED_TIME, 'max');
  const length = metrics[BLOCKED_TIME]!.censored === 0 ? `up to ${longest}` : `${longest} in the worst seed`;
  return `${where}, with a participant in doubt for ${length}`;
}

/** States the cause of the first stall or, if no property was violated, of the longest outage. */
export function causeLines(result: ScenarioResult, columns: number): readonly string[] {
  const { firstFailure } = result.evidence;
  if (firstFailure !== null && firstFailure.violation.kind !== 'liveness') return [];
  // The answer of a search is its value, so the outages at that value are a detail.
  if (result.threshold !== undefined && result.verdict === 'pass') return [];
  const text = firstFailure === null ? outageCauseInWords(result) : stallCauseInWords(result);
  return text === null ? [] : wrap(printable(text), columns);
}

function stallCauseInWords(result: ScenarioResult): string | null {
  const obstacle = result.evidence.explanations.ofFirstFailure?.obstacle;
  if (obstacle === undefined) return null;
  const beyond = exceedsTolerance(result)
    ? ` This is more than ${result.scenario.protocol.name} tolerates. ${howToAccept(result)}`
    : '';
  return `Cause: ${obstacle}.${beyond}`;
}

/** An outage has no cause unless one explains most of it. Its start then tells the reader where to look. */
function outageCauseInWords(result: ScenarioResult): string | null {
  if (!isOutageNotable(result)) return null;
  const { label, explanation } = explainedOutage(result);
  if (explanation?.obstacle !== undefined) return `${label}: ${explanation.obstacle}.`;
  const { evidence, scenario, seeds } = result;
  const longest = evidence.longestOutage;
  if (longest === undefined || longest.lengthUs <= scenario.expect.outageThresholdUs) return null;
  const seed = seeds.run === 1 ? '' : ` (seed ${longest.seed})`;
  return `The ${longestOutageName(result)}${seed} began at ${span(longest.fromUs)}. No cause was found for most of it.`;
}

/** The report of a pass lists only the outage of a single client, which a reader would take for the one that is explained. */
function longestOutageName(result: ScenarioResult): string {
  const showsOneClient = result.verdict === 'pass' && outageSentences(result, false).length > 0;
  return showsOneClient ? 'longest outage of the whole service' : 'longest outage';
}

/** If the report shows the period that misses a bound, the cause comes from the same seed, if it has one. */
function explainedOutage(result: ScenarioResult) {
  const { scenario, evidence, expectations, seeds } = result;
  const label = `Cause of the ${longestOutageName(result)}`;
  const seed = evidence.longestOutage?.seed;
  const missed = expectations.find(({ verdict, firstSeed }) => verdict === 'fail' && firstSeed !== null);
  const worst = evidence.worstMiss(scenario.expect.metrics.findIndex(({ name }) => name === missed?.name));
  if (worst?.sample.period !== undefined && worst.seed !== seed && worst.explanation?.obstacle !== undefined)
    return { label: `${label} of seed ${worst.seed}`, explanation: worst.explanation };
  return {
    label: seeds.run === 1 ? label : `${label} (seed ${seed})`,
    explanation: evidence.explanations.ofLongestOutage,
  };
}

/** Two leaders sound alarming beside a pass, so the sentence says whether clients could tell. */
export function splitBrainInWords({ metrics, expectations, scenario }: ScenarioResult): string | null {
  const longest = metrics[SPLIT_BRAIN_TIME]?.max;
  if (!longest) return null;
  const isConsistent = expectations.some(
    ({ kind, name, verdict }) => kind === 'always' && name === 'linearizable' && verdict === 'pass',
  );
  const harm = isConsistent ? ', but no read was stale: the history is linearizable' : '';
  return `${SPLIT_BRAIN_TIME} up to ${metricFigure({ scenario, metrics }, SPLIT_BRAIN_TIME, longest)}: two nodes each believed that they were the ${scenario.protocol.leaderRole}${harm}`;
}

/** Explains mistakes that all concern paused nodes. */
export function pausedSuspectsInWords({ evidence, metrics, scenario }: ScenarioResult): string | null {
  const arePaused = evidence.explanations.falseSuspicions.seeds === 0 && Boolean(metrics[MISTAKES]?.max);
  return scenario.protocol.isDetector && arePaused
    ? 'no running node was suspected. Suspecting a paused node counts both as a detection and as a mistake'
    : null;
}

/**
 * Says how frequent false suspicions can be if the runs have shown none, with 95% confidence. No timeout expires at the
 * start of a run, so that time shows nothing.
 */
export function missedMistakesInWords({ evidence, metrics, scenario }: ScenarioResult): string | null {
  const rates = metrics[MISTAKES];
  if (rates?.max !== 0) return null;
  const warmUpUs = scenario.protocol.suspectsWithinUs?.(scenario.options) ?? 0;
  const observedUs = rates.count * (evidence.longestUs - warmUpUs);
  if (observedUs <= 0) return 'these runs are too short to rule out any rate of false suspicions';
  const perDay = Math.ceil(Number(((EVENTS_FOR_CONFIDENCE * DAY_US) / observedUs).toPrecision(2)));
  return `these runs could have missed up to ${plural(perDay, 'false suspicion')} a day in the cluster`;
}

export function suspicionsInWords(result: ScenarioResult): string | null {
  const { evidence, metrics, seeds, expectations, scenario } = result;
  const missed = missedMistakesInWords(result);
  if (missed !== null)
    return `no node was wrongly suspected in the first ${duration(evidence.longestUs)}, but ${missed}`;
  const { named, hasMore, seeds: count } = evidence.explanations.falseSuspicions;
  if (count === 0) return pausedSuspectsInWords(result);
  const pairs = [...named].sort().join(', ') + (hasMore ? ', and others' : '');
  // Without message loss, a lasting suspicion of a running node violates the default checks unless the link is cut.
  const liveness = expectations.filter(({ kind }) => kind === 'eventually');
  const hasPassed = liveness.some(({ verdict }) => verdict === 'pass') && evidence.firstFailure === null;
  const isCut = scenario.faults.some(
    (entry) => entry.lasts === 'forever' && faultOf(entry).cutsLinks && evidence.fired.has(entry.path),
  );
  const isExempt = hasPassed && isCut && scenario.network.loss === 0 && Boolean(metrics[MISTAKE_DURATION]?.censored);
  const exemption = isExempt
    ? '. Not all suspicions ended, but the accuracy check exempts nodes whose link is cut'
    : '';
  return `a running node was suspected in ${count} of ${plural(seeds.run, 'seed')}: ${pairs}${exemption}`;
}

/** `mayStop` names operations, so it lifts only a deadline that clients have missed. */
function howToAccept({ scenario, evidence, seeds }: ScenarioResult): string {
  const { property, nodes, topics } = evidence.firstFailure!.violation;
  const blamesClient = nodes.some((name) => scenario.nodes.every((server) => server.name !== name));
  if (blamesClient) return "If that is intended, write this under 'expect': mayStop: [all]";
  // If every seed were waived, nothing might remain to check, and the result would be inconclusive.
  if (seeds.failed === seeds.run) {
    const { always } = scenario.expect;
    const losesSafety = always.length > 0 && always.every(({ position }) => position === null);
    const keep = losesSafety ? ". To keep the safety checks, add 'always: all'" : '';
    return `If that is intended, write this under 'expect': violated: [${property}]${keep}`;
  }
  const entry = `{ ${property}: ${topics?.isLeadership ? 'one' : 'true'}, within: forever }`;
  return `If that is intended, list it in 'expect.eventually' without a deadline: ${entry}`;
}
