import type { Microseconds } from '../../sim/message.ts';
import type { SeedFact } from '../facts/seed-facts.ts';
import type { Answer } from '../liveness/ledger.ts';
import type { Interruptible } from '../turns.ts';
import type { ExtraTime } from './extra-time.ts';

/** Something that a system must reach after the faults. */
export interface Goal {
  /** The check that is undecided if the budget runs out during the pursuit. */
  readonly property: string;
  /** Lets time pass, and returns evidence for the ledger. `liveness/judge.ts` decides what that evidence means. */
  pursue(run: ExtraTime): Interruptible<readonly Answer[]>;
  /** True if it completes what the scenario describes, so that its last reads are final even if they follow updates. */
  readonly completesScenario?: boolean;
}

/** Something that the extra time waits for. */
export interface Condition {
  isReached(): boolean;
  /** Makes another attempt to reach the condition. */
  retry?(): void;
}

/** The pursuit of a goal that only needs time. */
export interface Wait extends Condition {
  readonly limitUs: Microseconds;
  /** How long the run goes on after it has reached the condition. */
  readonly afterwardsUs?: Microseconds;
  /** Returns what the wait has shown. `atUs` is the time at which it reached its condition or its limit. */
  facts?(isReached: boolean, atUs: Microseconds): readonly SeedFact[];
}

/** A condition is checked at growing intervals, because most need only one round trip. */
const FIRST_STEP_US = 5_000;

/** Continues a run until it reaches a condition, for at most `lengthUs`. Returns whether it did. */
export function* continueUntil(run: ExtraTime, condition: Condition, lengthUs: Microseconds): Interruptible<boolean> {
  const { simulation, limits } = run;
  const untilUs = simulation.now() + lengthUs;
  for (let stepUs = FIRST_STEP_US; !condition.isReached(); stepUs = Math.min(2 * stepUs, limits.stepUs)) {
    if (!run.canContinue || simulation.now() >= untilUs) return false;
    // The first step lets the operations in flight complete.
    if (stepUs > FIRST_STEP_US) condition.retry?.();
    yield* run.continueFor(Math.min(stepUs, untilUs - simulation.now()));
  }
  return true;
}

/** @param waitOf returns null if there is nothing to wait for */
export function waitFor(waitOf: (run: ExtraTime) => Wait | null): Goal['pursue'] {
  return function* (run) {
    const wait = waitOf(run);
    if (wait === null) return [];
    const isReached = yield* continueUntil(run, wait, wait.limitUs);
    const atUs = run.simulation.now();
    if (isReached && run.canContinue && wait.afterwardsUs !== undefined) yield* run.continueFor(wait.afterwardsUs);
    const facts = run.canContinue ? (wait.facts?.(isReached, atUs) ?? []) : [];
    for (const fact of facts) run.observers.checker.report(fact);
    return [];
  };
}
