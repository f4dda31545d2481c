// A run stops at a fixed time, which may be just before something would have worked. Its result is therefore sealed, and
// the simulation goes on for as long as a question is open.
import type { Episode } from '../../faults/episode.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { Simulation } from '../../sim/simulation.js';
import type { Contacts } from '../../workloads/client.js';
import type { Observers } from '../checks/observers.js';
import type { ObservedRun } from '../result-of-run.js';
import { EVENTS_A_TURN, type Interruptible } from '../turns.js';

/** A run that has reached its end, and whose nodes are still running. */
export interface EndedRun {
  readonly observed: ObservedRun;
  readonly contacts: Contacts;
  readonly hasFailed: boolean;
  advance(most: number, endUs: Microseconds): boolean;
  intervene(atUs: Microseconds, action: (simulation: Simulation) => void): boolean;
  checkAgain(): void;
  rerunAs(scenario: Scenario): Interruptible<EndedRun>;
}

/** Lets a caller follow a continuation. */
export interface ContinuationWatch {
  readonly afterEvent?: () => void;
  /** The time at which the experiments are abandoned. */
  readonly untilUs?: Microseconds;
}

/** The part of a run that follows its end. */
export class Continuation {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly simulation: Simulation;
  readonly observers: Observers;
  readonly episodes: readonly Episode[];
  readonly contacts: Contacts;
  private readonly run: EndedRun;
  private readonly afterEvent: (() => void) | undefined;
  private readonly untilUs: Microseconds;
  private readonly earlierViolations: readonly object[];

  constructor(run: EndedRun, { afterEvent, untilUs = Number.POSITIVE_INFINITY }: ContinuationWatch = {}) {
    const { scenario, seed, simulation, observers, episodes } = run.observed;
    this.scenario = scenario;
    this.seed = seed;
    this.simulation = simulation;
    this.observers = observers;
    this.episodes = episodes;
    this.contacts = run.contacts;
    this.run = run;
    this.afterEvent = afterEvent;
    this.untilUs = untilUs;
    this.earlierViolations = [...observers.judge.violations];
  }

  get hasViolation(): boolean {
    return this.observers.judge.violations.some((violation) => !this.earlierViolations.includes(violation));
  }

  get canContinue(): boolean {
    return !this.run.hasFailed && !this.hasViolation && this.simulation.now() < this.untilUs;
  }

  /** Whether the trace and the history include the continuation, which they do only if it explains the result. */
  get isShown(): boolean {
    const isNews = this.observers.judge.facts.some(({ kind }) => kind !== 'not-covered' && kind !== 'same-in-control');
    return isNews || this.run.hasFailed || this.hasViolation || this.afterEvent !== undefined;
  }

  *continueFor(lengthUs: Microseconds): Interruptible<void> {
    const { run, simulation, afterEvent } = this;
    const endUs = Math.min(simulation.now() + lengthUs, this.untilUs);
    yield 'events';
    while (run.advance(afterEvent === undefined ? EVENTS_A_TURN : 1, endUs)) {
      afterEvent?.();
      yield 'events';
    }
    if (!run.hasFailed) simulation.advanceTo(endUs);
    afterEvent?.();
    yield 'judgement';
  }

  /** Calls a handler of a client, unless a fault has stopped that client. */
  tell(client: NodeId, method: 'onRetry' | 'onRepeatFinalReads', argument?: unknown): void {
    const { run, simulation } = this;
    if (simulation.isUp(client)) run.intervene(simulation.now(), () => simulation.call(client, method, argument));
  }

  /** Repeats the final checks of the tests and the history, so that they cover the continuation. */
  checkAgain(): void {
    this.run.checkAgain();
  }

  /** Runs another scenario with the same seed to its end. */
  *rerunAs(scenario: Scenario): Interruptible<Continuation> {
    return new Continuation(yield* this.run.rerunAs(scenario));
  }
}
