import type { Microseconds } from '../../sim/message.js';
import type { Interruptible } from '../turns.js';
import type { SeedFact } from '../verdict/seed-facts.js';
import type { Experiment } from './experiment.js';
import type { ExtraTime } from './extra-time.js';

/** Something that the extra time waits for. */
export interface Goal {
  isReached(): boolean;
  /** Makes another attempt to reach the goal. */
  retry?(): void;
}

/** An experiment that only waits for a goal. */
export interface Wait extends Goal {
  readonly limitUs: Microseconds;
  /** How long the run goes on after it has reached the goal. */
  readonly afterwardsUs?: Microseconds;
  /** Returns what the wait has shown. `atUs` is the time at which it reached its goal or its limit. */
  facts?(isReached: boolean, atUs: Microseconds): readonly SeedFact[];
}

/** The goal is checked at growing intervals, because most goals need only one round trip. */
const FIRST_STEP_US = 5_000;
const STEPS_PER_RECOVERY_PERIOD = 8;

/** Continues a run until it reaches a goal, for at most `lengthUs`. Returns whether it did. */
export function* pursue(run: ExtraTime, goal: Goal, lengthUs: Microseconds): Interruptible<boolean> {
  const { simulation, limits } = run;
  const untilUs = simulation.now() + lengthUs;
  const longestStepUs = Math.ceil(limits.recoveryPeriodUs / STEPS_PER_RECOVERY_PERIOD);
  for (let stepUs = FIRST_STEP_US; !goal.isReached(); stepUs = Math.min(2 * stepUs, longestStepUs)) {
    if (!run.canContinue || simulation.now() >= untilUs) return false;
    // The first step lets the operations in flight complete.
    if (stepUs > FIRST_STEP_US) goal.retry?.();
    yield* run.continueFor(Math.min(stepUs, untilUs - simulation.now()));
  }
  return true;
}

/**
 * Turns a wait into an experiment.
 *
 * @param waitOf returns null if there is nothing to wait for
 */
export function waitFor(waitOf: (run: ExtraTime) => Wait | null): Experiment['perform'] {
  return function* (run) {
    const wait = waitOf(run);
    if (wait === null) return [];
    const isReached = yield* pursue(run, wait, wait.limitUs);
    const atUs = run.simulation.now();
    if (isReached && run.canContinue && wait.afterwardsUs !== undefined) yield* run.continueFor(wait.afterwardsUs);
    const facts = run.canContinue ? (wait.facts?.(isReached, atUs) ?? []) : [];
    for (const fact of facts) run.observers.checker.report(fact);
    return [];
  };
}
