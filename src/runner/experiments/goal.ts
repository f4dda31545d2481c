import { progress } from '../../checkers/liveness/progress.js';
import { usualWithinUs } from '../../checkers/liveness/property.js';
import { losesMessages } from '../../scenario/loses-messages.js';
import { recoveryAllowanceUs } from '../../scenario/recovery-allowance.js';
import type { Scenario } from '../../scenario/scenario.js';
import { hasDeadline } from '../../scenario/sections/eventually.js';
import type { Microseconds } from '../../sim/message.js';
import type { Interruptible } from '../turns.js';
import type { SeedFact } from '../verdict/seed-facts.js';
import { isExcused, kindOfStop, type StopEvidence } from '../verdict/stops.js';
import type { Continuation } from './continuation.js';

/** Something that a continuation waits for. */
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

/** The virtual time that the experiments on one seed may take. */
export interface Budget {
  /** The time in which a system should recover. */
  readonly recoveryPeriodUs: Microseconds;
  /** The time after which something that is retried counts as not working. */
  readonly retriesUs: Microseconds;
  /** The same for something that cannot be retried, such as a test or a background repair. */
  readonly waitUs: Microseconds;
  /** The time after which an operation counts as not working in a control. */
  readonly controlUs: Microseconds;
}

/** A correct system sometimes needs several recovery periods, for example after split votes. */
const RECOVERY_PERIODS = 10;
/** On a lossy network, a correct system sometimes leaves several requests in a row without a response. */
const ATTEMPTS_UNDER_LOSS = 10;
/** Repairs that run once a minute are common, and TCP waits for up to two minutes between retransmissions. */
const LEAST_WAIT_US = 150_000_000;
/** The goal is checked at growing intervals, because most goals need only one round trip. */
const FIRST_STEP_US = 5_000;
const STEPS_PER_RECOVERY_PERIOD = 8;

export function budgetOf(scenario: Scenario): Budget {
  const written = scenario.expect.eventually.filter((each) => each.property === progress.name && hasDeadline(each));
  const attemptUs = scenario.clients.count === 0 ? 0 : scenario.clients.timeoutUs;
  const recoveryPeriodUs = Math.max(
    usualWithinUs(progress),
    recoveryAllowanceUs(scenario),
    attemptUs,
    ...written.map(({ withinUs }) => withinUs),
  );
  const retriesUs = RECOVERY_PERIODS * recoveryPeriodUs;
  const controlUs = Math.max(recoveryPeriodUs, losesMessages(scenario) ? ATTEMPTS_UNDER_LOSS * attemptUs : 0);
  return { recoveryPeriodUs, retriesUs, waitUs: Math.max(LEAST_WAIT_US, retriesUs), controlUs };
}

/** How much longer to retry something that has not worked for one recovery period. */
export function furtherRetriesUs(stop: StopEvidence, { recoveryPeriodUs, retriesUs, controlUs }: Budget): Microseconds {
  if (!isExcused(stop)) return retriesUs - recoveryPeriodUs;
  // A run without faults is its own control.
  return kindOfStop(stop) === 'same-in-control' ? controlUs - recoveryPeriodUs : 0;
}

/** Continues a run until it reaches a goal, for at most `lengthUs`. Returns whether it did. */
export function* pursue(run: Continuation, goal: Goal, lengthUs: Microseconds): Interruptible<boolean> {
  const { simulation, scenario } = run;
  const untilUs = simulation.now() + lengthUs;
  const longestStepUs = Math.ceil(budgetOf(scenario).recoveryPeriodUs / STEPS_PER_RECOVERY_PERIOD);
  for (let stepUs = FIRST_STEP_US; !goal.isReached(); stepUs = Math.min(2 * stepUs, longestStepUs)) {
    if (!run.canContinue || simulation.now() >= untilUs) return false;
    // The first step lets the operations in flight complete.
    if (stepUs > FIRST_STEP_US) goal.retry?.();
    yield* run.continueFor(Math.min(stepUs, untilUs - simulation.now()));
  }
  return true;
}
