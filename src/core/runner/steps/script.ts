import type { Scenario } from '../../scenario/scenario.ts';
import { CommandError, parseCommand, passesTime } from '../../scenario/text/step-syntax.ts';
import type { Core } from '../../sim/core.ts';
import { SortedList } from '../../sim/events/event-queue.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { ExampleError } from './example-error.ts';
import { Interpreter } from './interpreter.ts';
import { dueUsOf } from './scheduled-queue.ts';
import type { ScheduledStep } from './scheduled-step.ts';
import { type SteeredRun, Steering } from './steering.ts';

/**
 * Yields the events of a scenario's `steps`. The caller takes each of them.
 *
 * @throws ExampleError if a step does not apply
 */
function* scheduledSteps(steering: Steering, scenario: Scenario): Generator<ScheduledStep, void> {
  const interpreter = new Interpreter(scenario, steering, 'scripted');
  for (const [index, { command, line }] of (scenario.steps ?? []).entries()) {
    if (steering.run.hasFailed) return;
    try {
      yield* interpreter.stepsOf(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      throw new ExampleError(
        'steps',
        `step ${index + 1} on line ${line}, '${command}', does not apply. ${error.message}`,
      );
    }
  }
}

/** Takes a scenario's steps for a caller that goes on steering afterwards. @throws ExampleError */
export function takeAllSteps(steering: Steering, scenario: Scenario): void {
  const { queue } = steering;
  // The delays decide the order of `flush`, which must be that of an ordinary run.
  queue.keepsDelays = true;
  for (const step of scheduledSteps(steering, scenario)) steering.take(step);
  queue.keepsDelays = false;
}

/** Steers an ordinary run through its scenario's `steps`, and then hands the pending events back to the engine. */
export class Script extends Steering {
  readonly run: SteeredRun;
  isFinished = false;
  protected override readonly crashesAreFaults = true;
  private readonly scenario: Scenario;
  private readonly remaining: Generator<ScheduledStep, void>;
  /** The delay with which each timer was set, by the sequence number of that setting. */
  private readonly delaysUs = new Map<number, Microseconds>();

  /** The nodes must have started. */
  constructor(scenario: Scenario, run: SteeredRun, core: Core) {
    super();
    this.scenario = scenario;
    this.run = run;
    this.remaining = this.allSteps();
    this.attach(core);
    this.queue.adopt(core.queue, core.time);
    core.queue = this.queue;
    this.deliverSelfMessages();
  }

  /** Takes one event of the steps. Returns false if none is left. @throws ExampleError */
  advance(): boolean {
    if (this.isFinished) return false;
    if (this.now > this.scenario.run.forUs)
      throw new ExampleError(
        'steps',
        "the steps take longer than the fault phase. Raise 'run.for', or replace an endless 'flush' with 'wait'.",
      );
    for (const { timer } of this.timers()) {
      if (!this.delaysUs.has(timer.sequence)) this.delaysUs.set(timer.sequence, timer.deadline - this.now);
    }
    const { done, value } = this.remaining.next();
    if (done) this.handBack();
    else this.take(value);
    return !done;
  }

  /** Skips the remaining steps, because a user has taken over the run. */
  abandon(): void {
    this.isFinished = true;
  }

  private timers() {
    return this.pending().flatMap(({ timer, node }) => (timer === null ? [] : { timer, node: node as NodeId }));
  }

  private *allSteps(): Generator<ScheduledStep, void> {
    yield* scheduledSteps(this, this.scenario);
    if (this.restartsTimers()) return;
    // Any step can pass the time at which another event is due. The engine cannot go back to that time, so such events
    // happen now, as they would at the start of a `wait`.
    while (this.isRunning && !this.run.hasFailed) {
      const [first] = this.pending();
      if (first === undefined || dueUsOf(first) >= this.now) return;
      yield this.stepFor(first);
    }
  }

  /**
   * `fire` skips time, which uses up the delays of the other timers, so they would all expire at once. They start again
   * at the end of the steps, unless time has passed normally since then.
   */
  private restartsTimers(): boolean {
    const commands = this.scenario.steps!.map(({ command }) => command);
    const lastFire = commands.findLastIndex((command) => parseCommand(command).verb === 'fire');
    return lastFire > commands.findLastIndex(passesTime);
  }

  private handBack(): void {
    const { core, queue, now } = this;
    const skipped = this.restartsTimers() ? this.timers() : [];
    this.isFinished = true;
    core.queue = new SortedList();
    for (const event of queue.events.splice(0)) {
      event.time = Math.max(event.time, now);
      core.enqueue(event);
    }
    for (const { timer, node } of skipped) {
      this.run.simulation.timers.set(this.machine(node), timer.name, this.delaysUs.get(timer.sequence)!, timer.about);
    }
  }
}
