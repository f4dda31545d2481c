// Gives an entry of `eventually` its outcome over all seeds.

import { span, withCommas } from '../../base/text/quantities.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import { findLiveness } from '../../checkers/liveness/registry.ts';
import { strongCompleteness } from '../../checkers/liveness/strong-completeness.ts';
import { NOT_SIMULATED } from '../../plugin/check-names.ts';
import type { EventuallyExpectation } from '../../scenario/scenario.ts';
import { hasDeadline } from '../../scenario/sections/eventually.ts';
import type { FactKind } from '../../verdicts/table.ts';
import { AFTER_THE_STEPS } from '../liveness/deadline-facts.ts';
import { hasPermanentFault } from '../liveness/permanent-faults.ts';
import type { Windows } from '../sweep/evidence.ts';
import { seedCount } from '../sweep/wording.ts';
import { countsInWords } from './deadline-counts.ts';
import {
  type Case,
  ENDED_EARLY,
  EXERCISE_IT,
  type ExpectationOutcome,
  firstOf,
  hasEndedEarly,
  KNOWN,
  nothingToCheck,
  undecidedIn,
} from './expectation-outcome.ts';

interface EntryCase extends Case {
  readonly entry: EventuallyExpectation;
  readonly windows: Windows;
  /** Whether a seed has such a fact about the entry's property. It may come from another entry of that property. */
  readonly hasFact: (kind: FactKind) => boolean;
}

interface Reason {
  readonly message: string;
  readonly remedy: string;
}

const SEE_WARNING = 'not everything works again; see the warning';

export function checkEventually(all: Case, entry: EventuallyExpectation, index: number): ExpectationOutcome {
  const { evidence } = all;
  const { property, after } = entry;
  const windows = evidence.windows[index]!;
  if (windows.late.seeds > 0) {
    if (evidence.findings.known.has(property)) return KNOWN;
    return { kind: 'late', message: `not in ${seedCount(windows.late.seeds)}`, ...firstOf(windows.late) };
  }
  if (evidence.undecided.has(NOT_SIMULATED)) return ENDED_EARLY;
  if (evidence.undecided.has(property)) return undecidedIn(evidence, property);
  const hasFact = (kind: FactKind) => evidence.seedFacts.has({ kind, property });
  const own = { ...all, entry, windows, hasFact };
  const hasStopped = hasFact('undeclared-stop');
  // A warning about the end of the run is no evidence for an earlier deadline that examined nothing.
  const isUnexamined = after.kind !== 'settle' && windows.count === 0;
  // The retries are a part of `progress`, so that check has always examined something.
  if (hasStopped && (!isUnexamined || property === progress.name)) {
    const wasIdle = isUnexamined && windows.interrupted.met === 0 && windows.unjudged === 0;
    const message = wasIdle ? `its deadline had nothing to check, and ${SEE_WARNING}` : SEE_WARNING;
    return { kind: 'undeclared-stop', message: afterCounts(windows, message) };
  }
  if (!hasDeadline(entry)) return withoutDeadline(own);
  if (windows.slowest !== null) return { kind: 'holds', message: slowestInWords(own) };
  return withoutTimes(own, hasStopped);
}

function afterCounts(windows: Windows, message: string): string {
  return windows.unjudged > 0 ? `${countsInWords(windows)}; ${message}` : message;
}

/** A monitor that has given its reason in every seed is more exact than the property's general one. */
function whyIdleOf({ scenario, evidence, entry: { property } }: EntryCase): string | undefined {
  const general = findLiveness(property, scenario.protocol)?.whyIdle;
  return general && (evidence.examined.whyIdle(property, 'comparison') ?? general);
}

function withoutDeadline(own: EntryCase): ExpectationOutcome {
  const { scenario, entry, windows, hasFact } = own;
  const { property, position } = entry;
  if (scenario.protocol.keepsRealTime?.(scenario.options))
    return { kind: 'idle-check', message: 'a run in real time gets no extra time', remedy: "Give 'within' a duration" };
  const { needs } = findLiveness(property, scenario.protocol)!;
  const whyIdle = whyIdleOf(own);
  if (needs !== undefined && windows.count === 0) return nothingToCheck(whyIdle!, position);
  if (hasFact('may-stop') && scenario.expect.mayStop === undefined)
    return { kind: 'may-stop', message: 'the permanent faults exceed what the protocol tolerates' };
  if (property === progress.name || windows.count > 0) return { kind: 'holds', message: '' };
  if (hasFact('may-stop')) return { kind: 'may-stop', message: 'it never held, which is allowed' };
  return nothingToCheck(whyIdle ?? 'its monitor was idle', position);
}

/** Only a deadline that was met without an interruption has a time. */
function slowestInWords({ entry: { withinUs }, windows }: EntryCase): string {
  const { tookUs, seed } = windows.slowest!;
  const deadline = { atMost: withinUs / 1_000 };
  const slowest = `${span(tookUs, [deadline])}, seed ${seed}`;
  const hasOtherMet = windows.interrupted.met > 0;
  if (!hasOtherMet && windows.unjudged === 0) return `slowest ${slowest}`;
  const covered = hasOtherMet ? `the ${withCommas(windows.count)} met without interruption` : 'those met';
  return `${countsInWords(windows)}; slowest of ${covered}: ${slowest}`;
}

/**
 * The outcome of an entry whose deadlines, if it had any, were all interrupted, unreached or idle.
 *
 * @param hasStopped whether a warning says that the property does not hold at the end of the run
 */
function withoutTimes(own: EntryCase, hasStopped: boolean): ExpectationOutcome {
  const { scenario, entry, windows, hasFact } = own;
  const { property, position } = entry;
  if (hasFact('may-stop') && scenario.expect.mayStop !== undefined)
    return { kind: 'may-stop', message: afterCounts(windows, 'the clients waited only for operations that may stop') };
  if (!hasStopped && windows.unreached > 0 && hasFact('unreached-deadline'))
    return { kind: 'idle-check', ...endedFirst(windows) };
  if (!hasStopped && position !== null && wasInterrupted(windows)) return onlyInterrupted(own);
  const { whyIdle, value = true } = findLiveness(property, scenario.protocol) ?? {};
  const reason = whyUnexamined(own);
  // Only a property that declares when it is idle may examine nothing as a default check.
  if (whyIdle === undefined || outlastsRun(own)) return { kind: 'idle-check', ...reason };
  if (!hasStopped) return nothingToCheck(reason.message, position, reason.remedy);
  // The check has found something at the end of the run, so the usual advice to remove it would be wrong.
  return {
    kind: 'idle-check',
    message: `${reason.message}. That concerns only this deadline; see the warning about the end of the run`,
    remedy: `To make that a failure, add { ${property}: ${value}, within: forever } to 'expect.eventually'`,
  };
}

function wasInterrupted({ interrupted: { met, waived } }: Windows): boolean {
  return met + waived > 0;
}

/** Deadlines that were met despite another fault are evidence, unless others were waived. */
function onlyInterrupted(own: EntryCase): ExpectationOutcome {
  if (own.windows.interrupted.waived > 0) return { kind: 'undecided-deadline', ...interruptions(own) };
  return { kind: 'holds', message: `${countsInWords(own.windows)}; another fault interrupted each one that was met` };
}

function interruptions({ entry, windows, hasFact }: EntryCase): Reason {
  const counts = countsInWords(windows);
  if (hasFact('deadline-in-steps'))
    return { message: `the steps or other faults interrupted its deadlines (${counts})`, remedy: AFTER_THE_STEPS };
  // The settle phase restarts the nodes that a detector would have to suspect.
  const alternative =
    entry.property === strongCompleteness.name ? '' : ", or count from the end of all faults with 'after: settle'";
  return {
    message: `other faults interrupted its deadlines (${counts})`,
    remedy: `Leave more time between the faults than 'within'${alternative}`,
  };
}

function endedFirst(windows: Windows): Reason {
  const counts = windows.unjudged > 0 ? ` (${countsInWords(windows)})` : '';
  return { message: `the run ended before the deadline of this check${counts}`, remedy: "Increase 'run.settle'" };
}

/** The property's own reason comes last, because it is true only if its monitor has been asked at a deadline. */
function whyUnexamined(own: EntryCase): Reason {
  const { scenario, evidence, entry, windows } = own;
  const { property, after, withinUs } = entry;
  if (hasEndedEarly(own) || evidence.violated.has('exception'))
    return { message: 'a run ended early', remedy: 'Correct what ended that run' };
  if (windows.unreached > 0) return endedFirst(windows);
  if (wasInterrupted(windows)) return interruptions(own);
  if (after.kind === 'fault' && edgesOf(own).length === 0) {
    const hasFired = [...evidence.fired.values()].some(({ verb }) => verb === after.verb);
    return hasFired
      ? { message: `no '${after.verb}' fault ended`, remedy: "Give one a duration in 'for', or change 'after'" }
      : { message: `no '${after.verb}' fault fired`, remedy: "Add one, or change 'after'" };
  }
  if (outlastsRun(own)) return endedFirst(windows);
  const whyIdle = whyIdleOf(own);
  if (whyIdle !== undefined) {
    const startsTooEarly = property === strongCompleteness.name && after.kind === 'start';
    return { message: whyIdle, remedy: startsTooEarly ? "Count from a crash, with 'after: crash'" : EXERCISE_IT };
  }
  if (after.kind === 'settle' && withinUs > scenario.run.settleUs) return endedFirst(windows);
  if (property === progress.name) return noOperation(own);
  return { message: 'it had nothing to examine at any deadline', remedy: EXERCISE_IT };
}

function noOperation({ scenario, evidence }: EntryCase): Reason {
  const isLeftOut = evidence.seedFacts.has({ kind: 'may-stop', subject: 'role', property: progress.name });
  // Without a permanent fault, only `mayStop` leaves a client out.
  if (isLeftOut && !hasPermanentFault(scenario))
    return { message: "'mayStop' waived its missed deadlines", remedy: "Make 'within' longer than the outage" };
  const mayBeWaived = scenario.expect.mayStop !== undefined || hasPermanentFault(scenario);
  const exception = mayBeWaived ? ", except any that 'mayStop' or a permanent fault excuses" : '';
  return {
    message: `no time window had an operation${exception}`,
    remedy: "Keep the clients running, make them ask more often, or change 'expect.eventually'",
  };
}

/** For each fault from which the entry counts, the latest time at which it started or ended in any seed. */
function edgesOf({ entry: { after }, evidence }: EntryCase): readonly number[] {
  if (after.kind !== 'fault') return [];
  const fired = [...evidence.fired.values()].filter(({ verb }) => verb === after.verb);
  return fired.flatMap(({ lastUs, lastEndUs }) => (after.edge === 'start' ? lastUs : (lastEndUs ?? [])));
}

/** Whether a deadline that counts from a fault lies after the end of a run. */
function outlastsRun(own: EntryCase): boolean {
  const { forUs, settleUs } = own.scenario.run;
  return edgesOf(own).some((edgeUs) => edgeUs + own.entry.withinUs > forUs + settleUs);
}
