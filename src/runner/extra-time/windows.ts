// Waits in the extra time for one liveness property.

import type { WindowOutcome } from '../../checkers/liveness/monitor.js';
import type { Microseconds } from '../../sim/message.js';
import { duration } from '../../text/quantities.js';
import type { Check } from '../liveness/checks.js';
import type { Interruptible } from '../turns.js';
import type { ExtraTime } from './extra-time.js';
import { pursue } from './goal.js';
import { endOfFaults } from './operation-groups.js';

/**
 * Waits until a property holds, for at most `mostUs`.
 *
 * @param earlier the outcome of the previous wait, if there was one
 */
export function* outcomeAfter(
  run: ExtraTime,
  check: Check,
  mostUs: Microseconds,
  earlier?: WindowOutcome,
): Interruptible<WindowOutcome> {
  if (!check.property.isState) return yield* inGrowingWindows(run, check, run.limits.recoveryPeriodUs, mostUs, earlier);
  const state = (): WindowOutcome => {
    const current = outcomeNow(run, check);
    if (current.kind !== 'met') return current;
    // A deadline needs a leader at one instant, even if that instant lies in the extra time.
    const isOverdue = run.ledger.overdue.some(({ record }) => record.obligation.index === check.index);
    return isOverdue ? current : (briefLeadership(run, check) ?? current);
  };
  return yield* awaitState(run, state, mostUs);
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
  yield* pursue(run, { isReached }, mostUs);
  return latest;
}

/** The leader may change, but there must have been exactly one for half of the last recovery period, after the faults. */
function briefLeadership(run: ExtraTime, check: Check): WindowOutcome | null {
  const { recoveryPeriodUs } = run.limits;
  const sinceUs = Math.max(endOfFaults(run), run.simulation.now() - recoveryPeriodUs);
  const heldUs = run.observers.liveness.extra.heldFor(check, sinceUs);
  if (heldUs === null || 2 * heldUs >= recoveryPeriodUs) return null;
  const message = `there was exactly one leader for only ${duration(heldUs)} of the last ${duration(recoveryPeriodUs)}.`;
  return { kind: 'late', nodes: [], message };
}

/**
 * Any monitor can judge a window, but nothing says how long that window must be. The first one is the open window, or
 * else an empty one. The next lasts `firstUs`, and each further one is twice as long as the previous one.
 */
export function* inGrowingWindows(
  run: ExtraTime,
  check: Check,
  firstUs: Microseconds,
  mostUs: Microseconds,
  earlier?: WindowOutcome,
): Interruptible<WindowOutcome> {
  const { simulation, observers } = run;
  const untilUs = simulation.now() + mostUs;
  let lengthUs = firstUs;
  let outcome = earlier ?? (yield* closeWindow(run, check));
  while (outcome.kind === 'late' && run.canContinue && simulation.now() < untilUs) {
    run.guarded(() => observers.liveness.extra.beginAttempt(check, lengthUs));
    yield* run.continueFor(lengthUs);
    outcome = yield* closeWindow(run, check);
    lengthUs *= 2;
  }
  return outcome;
}

/** Gives a monitor the further time that it asks for, within the budget. */
function* closeWindow(run: ExtraTime, check: Check): Interruptible<WindowOutcome> {
  const limitUs = run.simulation.now() + run.limits.waitUs;
  let outcome = outcomeNow(run, check);
  while (outcome.kind === 'pending' && outcome.untilUs <= limitUs && run.canContinue) {
    yield* run.continueFor(outcome.untilUs - run.simulation.now());
    outcome = outcomeNow(run, check);
  }
  return outcome;
}

/** Ends the property's open window, or else an empty one. */
export function outcomeNow(run: ExtraTime, check: Check): WindowOutcome {
  const { liveness } = run.observers;
  let outcome: WindowOutcome = { kind: 'idle' };
  run.guarded(() => {
    liveness.extra.beginAttempt(check, 0);
    outcome = liveness.extra.endAttempt(check);
  });
  return outcome;
}
