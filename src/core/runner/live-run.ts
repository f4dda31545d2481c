import { rethrowIfInternal } from '../base/assert.ts';
import type { Injector } from '../faults/injector.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Contacts } from '../workloads/client.ts';
import { reportException } from './checks/failures.ts';
import { isKnown } from './checks/findings.ts';
import type { Observers } from './checks/observers.ts';
import { RunawayError, RunawayGuard } from './checks/runaway-guard.ts';
import type { ExtraTime } from './extra-time/extra-time.ts';
import type { ObservedRun } from './observed-run.ts';
import { build } from './phases/build.ts';
import { continueStartUp } from './phases/start-up.ts';
import type { PluginRun } from './plugin.ts';
import type { RunOptions } from './run-options.ts';
import type { SealedResult } from './sealed-result.ts';
import type { Script } from './steps/script.ts';
import { EVENTS_A_TURN, type Interruptible } from './turns.ts';
import { workSoFar } from './work.ts';

/**
 * The state that the phases of one seed share; `run.ts` has their order. A phase calls the protocol's code only through
 * the methods of this class, which turn an exception into a violation and do nothing after one.
 */
export class LiveRun implements ObservedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly options: RunOptions;
  readonly simulation: Simulation;
  readonly observers: Observers;
  /** Null if the nodes are classes. */
  readonly pluginRun: PluginRun | null;
  readonly faults: Injector;
  readonly episodes: Injector['episodes'];
  readonly contacts: Contacts;
  /** The end of the settle phase. `finish` sets the clock to this time, so no earlier phase may pass it. */
  readonly endUs: Microseconds;
  /** Whether the run cannot go on, because the protocol has thrown an exception or real programs have not started. */
  hasFailed = false;
  runawayGuard: RunawayGuard;
  /** @internal Whether the guard has ended the run. */
  hasRunAway = false;
  /** @internal Takes the scenario's `steps`. `start` sets it if there are any. */
  script: Script | null = null;
  /** Set by `sealFigures`. */
  sealed: SealedResult | null = null;
  /** Set by `giveExtraTime`, as is `workOfControl`. */
  extraTime: ExtraTime | null = null;
  workOfControl = 0;

  constructor(scenario: Scenario, seed: number, options: RunOptions) {
    const { simulation, observers, pluginRun, injector, contacts } = build(scenario, seed, options);
    this.scenario = scenario;
    this.seed = seed;
    this.options = options;
    this.simulation = simulation;
    this.observers = observers;
    this.pluginRun = pluginRun;
    this.faults = injector;
    this.episodes = injector.episodes;
    this.contacts = contacts;
    this.endUs = scenario.run.forUs + scenario.run.settleUs;
    this.runawayGuard = new RunawayGuard(scenario.nodes.length);
  }

  /** Whether the option `stopAtViolation` or `stopsAfter` has ended the run. */
  get hasStoppedAtViolation(): boolean {
    const { stopAtViolation, stopsAfter } = this.options;
    const { violations, ledger } = this.observers.checker;
    if (!stopAtViolation) return stopsAfter !== undefined && violations.some(stopsAfter);
    const hasMissedLimit = ledger.overdue.length > 0 && ledger.overdue.length > ledger.guesses.length;
    return hasMissedLimit || violations.some((each) => !isKnown(each, this.scenario.expect));
  }

  get hasEndedEarly(): boolean {
    return this.hasFailed || this.hasStoppedAtViolation;
  }

  /** @internal The cost of the run so far; see `work.ts`. */
  get work(): number {
    return workSoFar(this.simulation, this.scenario.protocol) + this.workOfControl;
  }

  /**
   * Executes up to `most` events that are due by `untilUs`. Returns false if none is left, or if the run has failed.
   * The clock may then still be before `untilUs`.
   */
  advance(most = 1, untilUs: Microseconds = this.endUs): boolean {
    if (this.hasFailed) return false;
    try {
      return this.executeEvents(most, untilUs);
    } catch (error) {
      this.fail(error);
      return false;
    }
  }

  /** Executes every event up to a time, and sets the clock to that time unless the run fails. */
  *runUntil(untilUs: Microseconds, afterEvent?: () => void): Interruptible<void> {
    const events = afterEvent === undefined ? EVENTS_A_TURN : 1;
    yield 'events';
    while (this.advance(events, untilUs)) {
      afterEvent?.();
      yield 'events';
    }
    if (!this.hasFailed) this.simulation.advanceTo(untilUs);
    afterEvent?.();
    yield 'judgement';
  }

  /** Sets the clock and acts on the simulation between two events. Returns false if the run has failed. */
  intervene(atUs: Microseconds, action: (simulation: Simulation) => void): boolean {
    return this.guarded(() => {
      this.simulation.advanceTo(atUs);
      action(this.simulation);
    });
  }

  /** Runs code that may throw on behalf of the protocol. Returns false if the run has failed. */
  guarded(action: () => void): boolean {
    if (this.hasFailed) return false;
    try {
      action();
    } catch (error) {
      this.fail(error);
    }
    return !this.hasFailed;
  }

  private executeEvents(most: number, untilUs: Microseconds): boolean {
    const { simulation, runawayGuard } = this;
    const { deadlines } = this.observers.liveness;
    if (simulation.isStartingUp) {
      if (!continueStartUp(this.pluginRun!.startUp!, this, this.faults, runawayGuard)) this.hasFailed = true;
      return !this.hasFailed;
    }
    // The steps of a worked example are all taken, unless the caller wants to stop before the end of the run.
    if (this.script?.advance()) return untilUs >= this.endUs || simulation.now() <= untilUs;
    // The scheduler also pauses at each deadline, which is not an event.
    while (!simulation.run(untilUs, deadlines, runawayGuard, most)) {
      const pausedUs = Math.min(untilUs, deadlines.nextEnd);
      deadlines.checkDue(pausedUs);
      if (pausedUs >= untilUs) return false;
    }
    return true;
  }

  private fail(error: unknown): void {
    rethrowIfInternal(error);
    this.hasFailed = true;
    this.hasRunAway = error instanceof RunawayError;
    reportException(error, this);
  }
}
