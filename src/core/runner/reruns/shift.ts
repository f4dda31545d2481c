// A cycle that begins with the first messages or the first election has a similar phase in every seed. A fault at a fixed
// time then meets only that phase. To find out, a few seeds are run again with their faults moved to a later time.

import { replayCommand } from '../../base/text/commands.ts';
import { duration } from '../../base/text/quantities.ts';
import { asMilliseconds } from '../../base/text/written-durations.ts';
import type { FaultEntry } from '../../faults/fault.ts';
import { streamOf } from '../../faults/injector.ts';
import { metricNamed } from '../../metrics/metric.ts';
import { metricsOf, REACTION_TIMES } from '../../metrics/registry.ts';
import { isOnlyShown } from '../../metrics/statistics/bounds.ts';
import { SampleCounts } from '../../metrics/statistics/sample-counts.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { hasBuiltInNodes } from '../../protocol/built-in.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Distribution } from '../../sim/random/distribution.ts';
import { compareWithBound } from '../checks/compare-with-bound.ts';
import { type SeedFact, withFacts } from '../facts/seed-facts.ts';
import { runSeedInterruptibly } from '../run.ts';
import type { RunResult, RunViolation, ShiftedRun } from '../run-result.ts';
import type { Interruptible } from '../turns.ts';
import { mayProlongFault, multiplesOf, startOf } from './stagger.ts';

/**
 * The shift of each rerun, as a fraction of the time that the system takes to react. A timer's period is unknown, so the
 * fractions are not multiples of each other. The first is small, because a round time is often just before a tick and
 * the worst case is just after it.
 */
export const SHIFTS = [0.031, 0.41, 0.13, 0.79, 0.23, 0.59] as const;

/** Whether the seeds cover all phases that the protocol's timers have before the first fault. */
export function coversPhases(protocol: Scenario['protocol']): boolean {
  return hasBuiltInNodes(protocol) && !protocol.ticksFromElection;
}

/** One fault can set the phase that the next meets, in any protocol. */
export function needsShifts({ protocol, faults }: Scenario): boolean {
  return !coversPhases(protocol) || faults.length > 1;
}

/** Elections have random timeouts, which hide the phase. Programs declare no timeouts, and are too slow to rerun unasked. */
function mayDependOnPhase({ preset, protocol }: Scenario): boolean {
  if (preset !== undefined || protocol.isDetector) return true;
  return protocol.leaderRole !== null && protocol.elections === undefined && capabilitiesOf(protocol).isDeclared;
}

/** The metrics that the reruns measure. The default report shows the reaction times, so these need no bound. */
export function shiftedMetrics(scenario: Scenario): readonly string[] {
  const listed = scenario.expect.metrics.map(({ metric }) => metric);
  return [...new Set([...listed, ...(mayDependOnPhase(scenario) ? REACTION_TIMES : [])])];
}

/** A seed that runs alone has to try every shift itself, which is worth the time only if a bound may depend on the phase. */
export function shiftsOfOneSeed(scenario: Scenario): readonly number[] {
  return mayDependOnPhase(scenario) && !scenario.expect.metrics.every(isOnlyShown) ? SHIFTS : [];
}

/** Whether a rerun of this seed has already broken a property or a bound, so that a further one must not replace it. */
function isRefuted(scenario: Scenario, { shifted, facts = [] }: RunResult): boolean {
  return facts.some(({ kind }) => kind === 'violated-when-shifted') || missesBound(scenario, shifted?.samples ?? {});
}

function missesBound({ expect, protocol }: Scenario, byMetric: ShiftedRun['samples']): boolean {
  return expect.metrics.some((bound) => {
    const samples = new SampleCounts();
    for (const value of byMetric[bound.metric] ?? []) samples.add(value);
    return (
      samples.count > 0 && !compareWithBound(bound, samples, metricNamed(bound.metric, metricsOf(protocol)).unit).isMet
    );
  });
}

/** Whether a start time varies too little to cover the phases of a timer. */
export function isFixed(at: Distribution | null, spanUs: Microseconds): at is Distribution {
  return at !== null && at.max - at.min < spanUs;
}

/** Reruns a seed with its scripted faults delayed. Returns its result with what the rerun has shown. */
export function* runShifted(scenario: Scenario, run: RunResult, fraction: number): Interruptible<RunResult> {
  const names = shiftedMetrics(scenario).filter((name) => name in run.metrics);
  if (names.length === 0 || run.verdict !== 'pass' || scenario.protocol.keepsRealTime?.(scenario.options)) return run;
  if (isRefuted(scenario, run)) return run;
  const starts = scenario.faults.map(startOf);
  const roomUs = scenario.run.forUs - Math.max(0, ...starts.map((at) => at?.max ?? 0));
  const reactionUs = reactionIn(run, names, scenario);
  const cycleUs = Math.min(Math.max(reactionUs, periodOf(scenario)), roomUs / 2);
  const multiples = multiplesOf(scenario.faults, cycleUs);
  const highest = Math.max(1, ...multiples.values());
  const spanUs = roundedDown(Math.min(cycleUs, roomUs / 2 / highest));
  const stepUs = roundedDown(spanUs * fraction);
  if (!(stepUs > 0) || !starts.some((at) => isFixed(at, spanUs))) return run;
  yield 'events';
  const byUs = highest * stepUs;
  const delaysUs = scenario.faults.map((entry) => (multiples.get(entry) ?? 0) * stepUs);
  const faults = scenario.faults.map((entry, index) => delayed(entry, delaysUs[index]!));
  const { result } = yield* runSeedInterruptibly({ ...scenario, faults }, run.seed);
  // The shift leaves less time to recover, so a missed deadline shows nothing.
  const broken = result.violations.filter(({ kind, expected }) => kind !== 'liveness' && !expected);
  const facts = broken.map((violation) => factOf(violation, scenario, run.seed, delaysUs));
  const checked = facts.length === 0 ? run : withFacts(run, facts);
  // A run that ended early has no valid samples.
  if (result.virtualTimeUs < run.virtualTimeUs) return checked;
  // A sample may be censored only because the shift left too little of the run.
  const hasTime = roomUs - byUs > 2 * reactionUs;
  // A time that was cut short would count as endless here. A rerun can fail a bound, so only its observed time counts.
  const valuesOf = (name: string) =>
    (result.metrics[name] ?? [])
      .filter(({ isCutShort }) => !isCutShort)
      .map(({ value, bestCase }) => bestCase ?? value);
  const samples = Object.fromEntries(
    names.map((name) => [name, valuesOf(name).filter((value) => value !== null || hasTime)]),
  );
  const isEvidence = missesBound(scenario, samples) && !mayProlongFault(scenario.faults, multiples);
  const replay = isEvidence && { replay: commandOf(scenario, run.seed, delaysUs) };
  return { ...checked, shifted: { byUs, spanUs, samples, ...replay } };
}

function factOf(
  { property, message }: RunViolation,
  scenario: Scenario,
  seed: number,
  delaysUs: readonly Microseconds[],
): SeedFact {
  const delays = [...new Set(delaysUs)].filter((each) => each > 0);
  const by = `${delays.length > 1 ? 'up to ' : ''}${duration(Math.max(...delays))}`;
  const what = `${property} is violated if the faults start ${by} later: ${message.split('\n')[0]}`;
  return { kind: 'violated-when-shifted', property, message: `${what}\n${commandOf(scenario, seed, delaysUs)}` };
}

function commandOf(scenario: Scenario, seed: number, delaysUs: readonly Microseconds[]): string {
  const { file, variant, bug, faults, run } = scenario;
  const flags = { ...scenario.flags };
  for (const [index, entry] of faults.entries()) {
    const at = startOf(entry);
    if (at === null) continue;
    const startUs = drawnStartOf(entry, at, seed) + delaysUs[index]!;
    flags[`faults.${index}.at`] = asMilliseconds(startUs);
    // The settle phase has ended this fault early, and the loader would refuse a length that does not fit.
    const { lasts } = entry;
    if (lasts !== null && lasts !== 'forever' && startUs + lasts.min > run.forUs)
      flags[`faults.${index}.for`] = 'settle';
  }
  return replayCommand({ file, variant, bug: bug?.name ?? null, flags, isStrict: false }, seed);
}

/** The start is the first value that a fault draws from its random stream. */
function drawnStartOf(entry: FaultEntry, at: Distribution, seed: number): Microseconds {
  return Math.round(at.quantile(streamOf(entry, String(seed))()));
}

/** The longest time that the run measured after a fault, which is usually at least the period of the relevant timer. */
function reactionIn({ metrics }: RunResult, names: readonly string[], { protocol }: Scenario): Microseconds {
  const isTime = (name: string) => metricsOf(protocol).some((each) => each.name === name && each.unit === 'ms');
  const longestOf = (some: readonly string[]) =>
    some
      .flatMap((name) => metrics[name] ?? [])
      .reduce(
        (longest, { value, isCutShort, observedUs }) => Math.max(longest, (isCutShort ? observedUs : value) ?? 0),
        0,
      );
  return longestOf([...REACTION_TIMES, ...names.filter(isTime)]) || Number.POSITIVE_INFINITY;
}

/** In its best phase, a detector with a short timeout reacts in less than one period. */
function periodOf({ protocol, options: { period } }: Scenario): Microseconds {
  return protocol.isDetector && typeof period === 'number' ? period : 0;
}

function delayed(entry: FaultEntry, byUs: Microseconds): FaultEntry {
  const at = startOf(entry);
  if (at === null) return entry;
  const later = { min: at.min + byUs, max: at.max + byUs, mean: at.mean + byUs };
  return {
    ...entry,
    timing: { ...entry.timing, kind: 'at', at: { name: at.name, ...later, quantile: (u) => at.quantile(u) + byUs } },
  };
}

/** Keeps whole milliseconds and two significant digits, because reports quote these times. */
function roundedDown(timeUs: number): Microseconds {
  let stepUs = 1000;
  while (timeUs >= 100 * stepUs) stepUs *= 10;
  return Math.floor(timeUs / stepUs) * stepUs;
}
