import { progress } from '../../checkers/liveness/progress.ts';
import type { Episode } from '../../faults/episode.ts';
import type { OutageRule } from '../../metrics/availability/stalls.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { Draws } from '../../sim/random/draws.ts';
import { randomStream } from '../../sim/random/random.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Contacts } from '../../workloads/client.ts';
import { isWaivedByGap } from '../checks/failures.ts';
import { isExpected } from '../checks/findings.ts';
import type { Observers } from '../checks/observers.ts';
import { isUndecided } from '../facts/seed-facts.ts';
import type { Check } from '../liveness/checks.ts';
import type { Ledger, Overdue } from '../liveness/ledger.ts';
import type { Tolerance } from '../liveness/obligation.ts';
import { toleranceOf } from '../liveness/tolerance.ts';
import type { Waivers } from '../liveness/waivers.ts';
import type { ObservedRun } from '../observed-run.ts';
import { outageRuleOf } from '../recording/outage-rule.ts';
import type { RunOptions } from '../run-options.ts';
import type { Interruptible } from '../turns.ts';
import { endRandomLoss } from './end-random-loss.ts';
import { type TimeLimits, timeLimitsOf } from './time-limits.ts';

/** The part of `LiveRun` with which the extra time continues a run. */
interface ContinuedRun extends ObservedRun {
  readonly contacts: Contacts;
  readonly hasFailed: boolean;
  readonly work: number;
  /** @internal */
  readonly options: Pick<RunOptions, 'horizonAtUs'>;
  runUntil(untilUs: Microseconds, afterEvent?: () => void): Interruptible<void>;
  intervene(atUs: Microseconds, action: () => void): boolean;
  guarded(action: () => void): boolean;
}

/** Lets a caller follow the extra time. */
export interface ExtraTimeWatch {
  readonly afterEvent?: () => void;
  /** The time at which the goals are abandoned. */
  readonly untilUs?: Microseconds;
}

/** Provides the same seed without faults; see `reruns/control.ts`. */
export interface ControlSource {
  /** Returns the control after its end, or null if it would equal the original run. */
  continued(): Interruptible<ExtraTime | null>;
}

/** The facts that the run shows well enough without its extra time. */
const EXPECTED_FACTS = ['not-covered', 'same-in-control', 'may-stop'];

/** The extra time may take this multiple of the run's own work, or the least amount. That takes a few seconds. */
const BUDGET = { runs: 30, least: 2_000_000 };

/** The part of a run that follows its end, as the goals see it. Creating it ends the random loss of messages. */
export class ExtraTime {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly simulation: Simulation;
  readonly observers: Observers;
  readonly episodes: readonly Episode[];
  readonly contacts: Contacts;
  readonly ledger: Ledger;
  readonly checks: readonly Check[];
  readonly waivers: Waivers;
  readonly outageRule: OutageRule;
  readonly limits: TimeLimits;
  /** The time at which the run itself ended. */
  readonly endUs: Microseconds;
  /** A success from before this time does not show that anything works again. */
  readonly faultsEndUs: Microseconds;
  /** The time at which the history was last checked. */
  checkedUs: Microseconds;
  /** Whether the budget of work has run out. */
  isExhausted = false;
  /** The time at which the final reads were last checked. */
  finalReadsUs: Microseconds;
  private random: Draws | undefined;
  /** Null if this run is itself a control. */
  private readonly faultless: ControlSource | null;
  private readonly run: ContinuedRun;
  private readonly afterEvent: (() => void) | undefined;
  private readonly untilUs: Microseconds;
  private readonly mostWork: number;
  /** The `order` of each violation that the run had at its end, or would have had without extra time. */
  private readonly earlierViolations: readonly number[];
  /** The marks in `never` that the run itself did not reach. */
  private readonly unreachedMarks: readonly string[];

  constructor(
    run: ContinuedRun,
    control: ControlSource | null,
    { afterEvent, untilUs = Number.POSITIVE_INFINITY }: ExtraTimeWatch = {},
  ) {
    const { scenario, seed, simulation, observers, episodes } = run;
    endRandomLoss(simulation, scenario);
    this.scenario = scenario;
    this.seed = seed;
    this.simulation = simulation;
    this.observers = observers;
    this.episodes = episodes;
    this.contacts = run.contacts;
    this.limits = timeLimitsOf(scenario, simulation);
    this.contacts.patienceUs = this.limits.recoveryPeriodUs;
    this.ledger = observers.checker.ledger;
    this.checks = observers.liveness.checks.all;
    this.waivers = observers.liveness.waivers;
    this.outageRule = outageRuleOf(scenario);
    this.endUs = simulation.now();
    this.faultsEndUs = episodes.reduce((last, { startUs, endUs }) => Math.max(last, endUs ?? startUs), 0);
    this.checkedUs = this.endUs;
    this.finalReadsUs = this.endUs;
    this.mostWork = run.work + Math.max(BUDGET.least, BUDGET.runs * run.work);
    this.run = run;
    this.faultless = control;
    this.afterEvent = afterEvent;
    this.untilUs = untilUs;
    this.earlierViolations = observers.checker.standing.map(({ order }) => order);
    this.unreachedMarks = scenario.expect.never
      .map(({ mark }) => mark)
      .filter((mark) => !observers.marks.names.has(mark));
  }

  private get hasViolation(): boolean {
    return this.observers.checker.violations.some(({ order }) => !this.earlierViolations.includes(order));
  }

  get canContinue(): boolean {
    const hasNewFailure = this.observers.checker.violations.some(
      (each) => !this.earlierViolations.includes(each.order) && !isExpected(each, this.scenario.expect),
    );
    return !this.run.hasFailed && !hasNewFailure && !this.isExhausted && this.simulation.now() < this.untilUs;
  }

  /** Whether nothing has decided the seed yet, apart from the checks that are overdue. */
  get isUndecided(): boolean {
    const { checker } = this.observers;
    const hasFailure = checker.violations.some((each) => !isExpected(each, this.scenario.expect));
    return this.canContinue && !hasFailure && !isWaivedByGap(checker);
  }

  /** Whether the seed is undecided, and no overdue check is certain to fail it. */
  get canStillPass(): boolean {
    // A permanent fault may have taken only some keys, which the retries will show.
    const mayBeExplained = ({ violation }: Overdue) =>
      violation.property === progress.name && this.tolerance === 'unknown';
    return this.isUndecided && this.ledger.overdue.every(mayBeExplained);
  }

  /** Whether the clients can be told what to try. Programs and Maelstrom's clients choose their own operations. */
  get canRetry(): boolean {
    return this.contacts.servers.size > 0;
  }

  /** Whether the clients can be told to pause. The arrivals of open-loop clients are a part of the environment. */
  get canQuieten(): boolean {
    return this.canRetry && !this.scenario.clients.isOpen;
  }

  /** The time for which a goal is pursued from now on, before it counts as stopped. */
  get horizonUs(): Microseconds {
    const { horizonAtUs = Number.POSITIVE_INFINITY } = this.run.options;
    return Math.min(this.limits.horizonUs, Math.max(0, horizonAtUs - this.simulation.now()));
  }

  get tolerance(): Tolerance {
    return toleranceOf(this.run);
  }

  /** A scenario that expects a property to be violated has asked for its check, so excessive faults do not waive it. */
  toleranceFor(property: string): Tolerance {
    const { tolerance } = this;
    const isAskedFor = this.scenario.expect.violated.some((each) => each.property === property);
    return tolerance === 'exceeded' && isAskedFor ? 'unknown' : tolerance;
  }

  /** The source of the goals' own random choices. */
  get draws(): Draws {
    this.random ??= new Draws(randomStream(String(this.seed), 'retries'));
    return this.random;
  }

  /** Whether the trace and the history include the extra time, which they do only if it explains the result. */
  get isShown(): boolean {
    const isNews = this.observers.checker.facts.some(
      (fact) => fact.kind === 'slow-recovery' || (!isUndecided(fact) && !EXPECTED_FACTS.includes(fact.kind)),
    );
    const hasForbiddenMark = this.unreachedMarks.some((mark) => this.observers.marks.names.has(mark));
    return isNews || hasForbiddenMark || this.run.hasFailed || this.hasViolation || this.afterEvent !== undefined;
  }

  *continueFor(lengthUs: Microseconds): Interruptible<void> {
    const { run, simulation } = this;
    const endUs = Math.min(simulation.now() + lengthUs, this.untilUs);
    while (simulation.now() < endUs && !run.hasFailed && !this.isExhausted) {
      yield* run.runUntil(Math.min(endUs, simulation.now() + this.limits.stepUs), this.afterEvent);
      this.isExhausted = run.work > this.mostWork;
    }
  }

  /** Performs a wait during which the clients send only what they are told to. */
  *quietly<T>(wait: Interruptible<T>): Interruptible<T> {
    this.contacts.isQuiet = true;
    const result = yield* wait;
    this.contacts.isQuiet = false;
    return result;
  }

  /** Calls code that the user may have written, such as a monitor. An exception fails the run. */
  guarded(action: () => void): void {
    this.run.intervene(this.simulation.now(), action);
  }

  /** Calls a handler of a client, unless a fault has stopped that client. */
  tell(client: NodeId, method: 'onRetry' | 'onCommand' | 'onRepeatFinalReads', argument?: unknown): void {
    const { run, simulation } = this;
    if (simulation.isUp(client)) run.intervene(simulation.now(), () => simulation.call(client, method, argument));
  }

  /** Repeats the final checks of the history, which has grown. */
  checkHistoryAgain(except: readonly string[]): void {
    const { history, checker } = this.observers;
    this.checkedUs = this.simulation.now();
    if (except.length === 0) this.finalReadsUs = this.checkedUs;
    // The history of a failed seed is full of retries with unknown outcomes, which are costly to check.
    if (!this.canStillPass) return;
    history.includeLateResponses();
    this.run.guarded(() => checker.checkHistoryAgain(except));
  }

  checkProgramsAgain(): void {
    const { programs } = this.observers;
    programs?.withdrawProgramChecks();
    if (!this.run.hasFailed) programs?.checkPrograms();
  }

  /** Runs the same seed without faults, on first use. Returns null if that control would equal the run itself. */
  *control(): Interruptible<ExtraTime | null> {
    return this.faultless === null ? null : yield* this.faultless.continued();
  }
}
