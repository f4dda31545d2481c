// Waits in the extra time until one liveness property holds. A deadline sees only one instant, so a property that can
// break again must also last.

import { duration } from '../../base/text/quantities.ts';
import { AllTheSame } from '../../checkers/liveness/converged.ts';
import type { WindowOutcome } from '../../checkers/liveness/monitor.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Check } from '../liveness/checks.ts';
import type { Interruptible } from '../turns.ts';
import type { ExtraTime } from './extra-time.ts';
import { continueUntil } from './goal.ts';

/** What is open at the end of a run usually needs one round trip, so its first window is this part of a recovery period. */
const FIRST_WINDOW = 1 / 32;

/** Waits for at most `mostUs`, and returns the last outcome. */
export function* awaitHolding(
  run: ExtraTime,
  check: Check,
  mostUs: Microseconds,
  quietUs = run.limits.quietUs,
): Interruptible<WindowOutcome> {
  if (!check.property.isState) return yield* inGrowingWindows(run, check, mostUs);
  return yield* awaitState(run, () => lastingState(run, check, quietUs), mostUs);
}

export function* awaitState(
  run: ExtraTime,
  state: () => WindowOutcome,
  mostUs: Microseconds,
): Interruptible<WindowOutcome> {
  let latest: WindowOutcome = { kind: 'idle' };
  const isReached = (): boolean => {
    latest = state();
    return latest.kind !== 'late';
  };
  yield* continueUntil(run, { isReached }, mostUs);
  return latest;
}

/** A detector must be right without a break for a quiet time after the last fault. Time within the run counts. */
function lastingState(run: ExtraTime, check: Check, quietUs: Microseconds): WindowOutcome {
  const current = outcomeNow(run, check);
  if (current.kind !== 'met') return current;
  if (!check.property.mustLast) return briefLeadership(run, check) ?? current;
  const sinceUs = run.simulation.now() - quietUs;
  const lasting = run.observers.liveness.extra.heldSince(check, sinceUs);
  if (lasting === null) return current;
  const isTooSoon = lasting.kind === 'met' && sinceUs < run.faultsEndUs;
  return isTooSoon ? { kind: 'late', nodes: [], message: 'it has not lasted yet.' } : lasting;
}

/** The leader may change, but there must have been exactly one for half of the last recovery period, after the faults. */
function briefLeadership(run: ExtraTime, check: Check): WindowOutcome | null {
  const { recoveryPeriodUs } = run.limits;
  const sinceUs = Math.max(run.faultsEndUs, run.simulation.now() - recoveryPeriodUs);
  const heldUs = run.observers.liveness.extra.heldFor(check, sinceUs);
  if (heldUs === null || 2 * heldUs >= recoveryPeriodUs) return null;
  const message = `there was exactly one leader for only ${duration(heldUs)} of the last ${duration(recoveryPeriodUs)}.`;
  return { kind: 'late', nodes: [], message };
}

/**
 * Any monitor can judge a window, but nothing says how long that window must be. The first one is the open window, and
 * each further one is twice as long as the previous one. Only open work can be judged in an empty window.
 * The time counts anew whenever less is missing than after the previous window.
 */
function* inGrowingWindows(run: ExtraTime, check: Check, mostUs: Microseconds): Interruptible<WindowOutcome> {
  const { simulation, observers, limits } = run;
  const { extra } = observers.liveness;
  const { mustLast } = check.property;
  let fromUs = simulation.now();
  let lastShortfall = 0;
  let lengthUs = mustLast ? Math.ceil(FIRST_WINDOW * limits.recoveryPeriodUs) : limits.recoveryPeriodUs;
  let outcome = mustLast || extra.hasAttempt(check) ? yield* closeWindow(run, check) : null;
  while (outcome === null || (outcome.kind === 'late' && run.canContinue && simulation.now() < fromUs + mostUs)) {
    const isLoaded = outcome?.mayBeLoad === true;
    if (isLoaded && !run.canQuieten) break;
    if (isLoaded && check.monitor instanceof AllTheSame) check.monitor.noteQuiet();
    run.guarded(() => extra.beginAttempt(check, lengthUs));
    // Load can keep a correct replica behind, and makes the wait costly. Some repairs need a new update, however.
    const isQuiet = check.property.followsFrom !== undefined;
    const busyUs = isQuiet ? Math.min(lengthUs, limits.stepUs) : lengthUs;
    yield* run.continueFor(busyUs);
    yield* run.quietly(run.continueFor(lengthUs - busyUs));
    outcome = yield* closeWindow(run, check);
    const shortfall = outcome.kind === 'late' ? (outcome.shortfall ?? 0) : 0;
    if (shortfall < lastShortfall) fromUs = simulation.now();
    lastShortfall = shortfall;
    lengthUs = Math.min(2 * lengthUs, Math.max(limits.recoveryPeriodUs, fromUs + mostUs - simulation.now()));
  }
  return outcome!;
}

/** Gives a monitor the further time that it asks for, up to the horizon. */
function* closeWindow(run: ExtraTime, check: Check): Interruptible<WindowOutcome> {
  const limitUs = run.simulation.now() + run.limits.horizonUs;
  let outcome = outcomeNow(run, check);
  while (outcome.kind === 'pending' && outcome.untilUs <= limitUs && run.canContinue) {
    yield* run.continueFor(outcome.untilUs - run.simulation.now());
    outcome = outcomeNow(run, check);
  }
  return outcome;
}

/** Ends the property's open window, or else an empty one. */
export function outcomeNow(run: ExtraTime, check: Check): WindowOutcome {
  const { extra } = run.observers.liveness;
  let outcome: WindowOutcome = { kind: 'idle' };
  run.guarded(() => {
    extra.beginAttempt(check, 0);
    outcome = extra.endAttempt(check);
  });
  return outcome;
}
