// A default limit is a guess, so missing it fails no seed. The run goes on until the property holds or the horizon passes.
// A request that was sent just before the end of the run also gets the rest of its written limit here.

import { Progress, progress } from '../../../checkers/liveness/progress.ts';
import { losesAtRandom } from '../../../scenario/loses-messages.ts';
import type { Microseconds } from '../../../sim/message.ts';
import type { Check } from '../../liveness/checks.ts';
import type { Answer, Overdue } from '../../liveness/ledger.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import { continueUntil, type Goal } from '../goal.ts';
import { awaitHolding, awaitState, outcomeNow } from '../holding.ts';
import { retry } from '../operations/retries.ts';
import { continuedUntil, IF_ONLY_SLOW, slowRecovery } from '../stop-wording.ts';

export const missedLimitsRecover: Goal = {
  property: progress.name,
  *pursue(run) {
    const { ledger, simulation, limits } = run;
    // A written limit has already failed the seed.
    if (ledger.guesses.length < ledger.overdue.length) return [];
    // More time is unlikely to make up for faults that the protocol does not tolerate.
    const horizonUs =
      simulation.now() + Math.min(run.horizonUs, run.tolerance === 'exceeded' ? limits.giveUpUs : Infinity);
    const answers: Answer[] = [];
    for (const overdue of ledger.guesses) {
      const check = checkOf(run, overdue);
      // An expected violation needs only a missed limit.
      const dueUs = (check.monitor instanceof Progress ? run.endUs : overdue.window!.fromUs) + check.entry.withinUs;
      const untilUs = check.obligation.isExpected ? dueUs : horizonUs;
      const tookUs = yield* timeToHold(run, check, overdue, untilUs - simulation.now());
      if (!run.canContinue) break;
      if (tookUs === null && haveStoppedAsking(run, check, overdue)) {
        const message = `${overdue.violation.message} The clients then gave up. To see whether the servers recover, make them retry`;
        answers.push({ overdue, evidence: [{ kind: 'unknown' }], report: { message } });
        continue;
      }
      // A permanent fault may have taken only some keys, which the retries of the operations will show.
      const isInQuestion = check.monitor instanceof Progress && run.tolerance === 'unknown';
      if (!isInQuestion || check.obligation.isExpected || check.entry.hasWrittenLimit)
        answers.push(answerMiss(run, overdue, tookUs));
    }
    return answers;
  },
};

/** Whether only clients that choose their own operations are waiting, and none of them has asked for a long time. */
function haveStoppedAsking(run: ExtraTime, { monitor }: Check, { window }: Overdue): boolean {
  if (run.canRetry || !(monitor instanceof Progress)) return false;
  const sinceUs = run.simulation.now() - run.limits.giveUpUs;
  return monitor.waitsIn(window!.id).waiting.every(({ inFlight, gaveUpUs }) => inFlight === 0 && gaveUpUs < sinceUs);
}

export function checkOf({ checks }: ExtraTime, { record }: Overdue): Check {
  return checks[record.obligation.index!]!;
}

/**
 * @param tookUs null if the property has not held
 * @param remedy how to allow that
 */
export function answerMiss(
  run: ExtraTime,
  overdue: Overdue,
  tookUs: Microseconds | null,
  remedy: string | null = null,
): Answer {
  const { entry, obligation } = checkOf(run, overdue);
  const { message: miss } = overdue.violation;
  if (tookUs === null || (entry.hasWrittenLimit && tookUs > entry.withinUs)) {
    const hasHadHorizon = !obligation.isExpected && !entry.hasWrittenLimit;
    const horizon = `It never recovered, although the run was ${continuedUntil(run)}.`;
    // More time is no remedy for faults that the protocol does not tolerate.
    const ifSlow = remedy ?? (run.tolerance === 'exceeded' ? [] : IF_ONLY_SLOW);
    const message = [miss, hasHadHorizon ? [horizon, ifSlow].flat() : (remedy ?? [])].flat().join(' ');
    return { overdue, evidence: [{ kind: 'confirmed' }], report: { message } };
  }
  // No limit can allow for every lost message, so this one counts from the end of the random loss.
  const lossUs = losesAtRandom(run.scenario) && !obligation.isExpected ? run.endUs - overdue.window!.fromUs : 0;
  if (tookUs > entry.withinUs + lossUs) {
    const report = obligation.isExpected ? { message: miss } : slowRecovery(run, entry, miss, tookUs);
    return { overdue, evidence: [{ kind: 'recovered', tookUs, isLate: true }], report };
  }
  const evidence = [{ kind: 'recovered', tookUs } as const];
  // A wait leaves out the time that lost messages have cost, so it may have ended later than it suggests.
  const { fromUs } = overdue.window!;
  const hadRecovered = fromUs + tookUs <= run.endUs && !(lossUs > 0 && wasUnservedSince(run, fromUs));
  if (entry.hasWrittenLimit || hadRecovered) return { overdue, evidence };
  const advice = lossUs > 0 ? '' : ". To measure that recovery, increase 'run.settle'";
  const message = `the run ended before the system had recovered. It was ${continuedUntil(run)}, when ${entry.property} held${advice}`;
  return { overdue, evidence, report: { message } };
}

/** Whether the clients were waiting, but no operation succeeded between a time and the end of the run. */
function wasUnservedSince({ observers: { history }, endUs }: ExtraTime, fromUs: Microseconds): boolean {
  const last = history.findLast(({ outcome, endedUs }) => outcome === 'ok' && endedUs! <= endUs);
  return history.latestOperations.length > 0 && (last === undefined || last.endedUs! < fromUs);
}

/** The longest wait in a window of `progress`, or null if some client is still waiting. */
export function longestWaitUs(monitor: Progress, windowId: number): Microseconds | null {
  const { waiting, slowestUs } = monitor.waitsIn(windowId);
  return waiting.length === 0 ? slowestUs : null;
}

/** Returns null if the property does not hold within `mostUs`. */
function* timeToHold(
  run: ExtraTime,
  check: Check,
  overdue: Overdue,
  mostUs: Microseconds,
): Interruptible<Microseconds | null> {
  const { monitor, property } = check;
  const { id, fromUs } = overdue.window!;
  if (monitor instanceof Progress) {
    const askAgain = (): void => {
      for (const { request } of run.canRetry ? monitor.waitsIn(id).waiting : [])
        retry(run, request.client, { f: request.f, key: undefined, server: undefined });
    };
    const isReached = () => longestWaitUs(monitor, id) !== null || haveStoppedAsking(run, check, overdue);
    yield* continueUntil(run, { isReached, retry: askAgain }, mostUs);
    return longestWaitUs(monitor, id);
  }
  // A deadline needs a leader at one instant, even if that instant lies in the extra time.
  const needsOneInstant = property.isState && !property.mustLast;
  const outcome = needsOneInstant
    ? yield* awaitState(run, () => outcomeNow(run, check), mostUs)
    : yield* awaitHolding(run, check, mostUs);
  if (outcome.kind === 'late') return null;
  const reachedUs = property.isState ? run.observers.liveness.extra.reachedAt(check, fromUs) : 0;
  // A monitor that has forgotten the miss cannot tell when the property came to hold.
  return (reachedUs > overdue.window!.toUs ? reachedUs : run.simulation.now()) - fromUs;
}
