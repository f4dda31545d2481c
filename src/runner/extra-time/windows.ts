// Waits in the extra time for one liveness property, which is given by its position in `allLiveness`.

import type { WindowOutcome } from '../../checkers/liveness/monitor.js';
import { findLiveness } from '../../checkers/liveness/registry.js';
import { allLiveness } from '../../scenario/sections/eventually.js';
import type { Microseconds } from '../../sim/message.js';
import { duration } from '../../text/quantities.js';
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
  index: number,
  mostUs: Microseconds,
  earlier?: WindowOutcome,
): Interruptible<WindowOutcome> {
  const { scenario, observers, limits } = run;
  const property = findLiveness(allLiveness(scenario.expect)[index]!.property, scenario.protocol)!;
  if (!property.isState) return yield* inGrowingWindows(run, index, limits.recoveryPeriodUs, mostUs, earlier);
  const state = (): WindowOutcome => {
    const current = outcomeNow(run, index);
    if (current.kind !== 'met') return current;
    // A deadline needs a leader at one instant, even if that instant lies in the extra time.
    const isOverdue = observers.checker.overdue.some(({ expectation }) => expectation === index);
    return isOverdue ? current : (briefLeadership(run, index) ?? current);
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
function briefLeadership(run: ExtraTime, index: number): WindowOutcome | null {
  const { recoveryPeriodUs } = run.limits;
  const sinceUs = Math.max(endOfFaults(run), run.simulation.now() - recoveryPeriodUs);
  const heldUs = run.observers.liveness.extra.heldFor(index, sinceUs);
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
  index: number,
  firstUs: Microseconds,
  mostUs: Microseconds,
  earlier?: WindowOutcome,
): Interruptible<WindowOutcome> {
  const { simulation, observers } = run;
  const untilUs = simulation.now() + mostUs;
  let lengthUs = firstUs;
  let outcome = earlier ?? (yield* closeWindow(run, index));
  while (outcome.kind === 'late' && run.canContinue && simulation.now() < untilUs) {
    run.guarded(() => observers.liveness.extra.beginAttempt(index, lengthUs));
    yield* run.continueFor(lengthUs);
    outcome = yield* closeWindow(run, index);
    lengthUs *= 2;
  }
  return outcome;
}

/** Gives a monitor the further time that it asks for, within the budget. */
function* closeWindow(run: ExtraTime, index: number): Interruptible<WindowOutcome> {
  const limitUs = run.simulation.now() + run.limits.waitUs;
  let outcome = outcomeNow(run, index);
  while (outcome.kind === 'pending' && outcome.untilUs <= limitUs && run.canContinue) {
    yield* run.continueFor(outcome.untilUs - run.simulation.now());
    outcome = outcomeNow(run, index);
  }
  return outcome;
}

/** Ends the property's open window, or else an empty one. */
export function outcomeNow(run: ExtraTime, index: number): WindowOutcome {
  const { liveness } = run.observers;
  let outcome: WindowOutcome = { kind: 'idle' };
  run.guarded(() => {
    liveness.extra.beginAttempt(index, 0);
    outcome = liveness.extra.endAttempt(index);
  });
  return outcome;
}
