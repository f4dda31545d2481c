import { hasBuiltInNodes } from '../../protocol/built-in.ts';
import type { LiveRun } from '../live-run.ts';
import { BUILT_IN_EVENTS_A_TURN, EVENTS_A_TURN, type Interruptible } from '../turns.ts';

/**
 * Executes every event up to the end of the settle phase. One loop serves both phases, because the injector has
 * scheduled an event for the time `run.for`, which ends the faults.
 */
export function* runFaultsAndSettle(run: LiveRun): Interruptible<void> {
  const events = eventsPerTurn(run);
  while (takeTurn(run, events)) yield 'events';
  yield 'judgement';
}

/** Executes some events. Returns false if the run has ended. */
function takeTurn(run: LiveRun, events: number): boolean {
  if (!run.options.stopAtViolation) return run.advance(events) && !run.hasStoppedAtViolation;
  for (let done = 0; done < events; done += 1) {
    if (run.hasStoppedAtViolation || !run.advance(1)) return false;
  }
  return true;
}

/** A user's code may hang, which shorter turns reveal sooner. */
function eventsPerTurn({ scenario, observers }: LiveRun): number {
  const hasUserProperties = observers.checker.properties.some(({ user }) => user !== null);
  return hasBuiltInNodes(scenario.protocol) && !hasUserProperties ? BUILT_IN_EVENTS_A_TURN : EVENTS_A_TURN;
}
