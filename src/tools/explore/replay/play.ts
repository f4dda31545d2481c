import { EPOCH, LONG_TIME } from '../../../core/models/object-states.ts';
import { announceEnd } from '../../../core/runner/phases/finish.ts';
import type { SeedRun } from '../../../core/runner/run.ts';
import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import type { Schedule, Takeover } from '../../../core/runner/steps/schedule.ts';
import { STEP_US } from '../../../core/runner/steps/scheduled-step.ts';
import { takeAllSteps } from '../../../core/runner/steps/script.ts';
import { ScheduleMismatch, Steering } from '../../../core/runner/steps/steering.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Core } from '../../../core/sim/core.ts';
import { DELIVERY, type SimulationEvent } from '../../../core/sim/events/event.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Status } from '../../../core/sim/world.ts';
import { hasCommands } from '../../../core/workloads/workload.ts';
import { type Undecided, undecidedIn } from '../properties/undecided.ts';
import type { Violation } from '../search/system.ts';
import { type Draws, LOW } from '../state/draws.ts';
import { SteppedClock } from '../state/stepped-clock.ts';
import type { ScheduledStep } from './schedule.ts';

export { ScheduleMismatch };

export interface PlayedRun extends SeedRun {
  /** The final status of each node, including clients. */
  readonly statuses: readonly (Status | null)[];
  /**
   * A timer that the schedule skipped in favour of another timer, although accurate clocks would have fired it first.
   * This field is null if no timer was skipped.
   */
  readonly overtaken: { readonly timer: string; readonly node: string; readonly dueUs: Microseconds } | null;
}

/** Executes a schedule in the engine. Only the order of events and the clocks differ from an ordinary run. */
export function playSchedule(scenario: Scenario, schedule: Schedule): PlayedRun {
  const player = new SchedulePlayer(scenario, schedule, { steps: schedule.steps.length, record: true });
  player.start();
  for (const step of schedule.steps) player.take(step);
  player.finish();
  return player.played();
}

/** Extends a schedule by the syncs that are pending at its end. A vote counts only once it is durable. */
export function withFinalSyncs(scenario: Scenario, schedule: Schedule): Schedule {
  const { steps } = schedule;
  if (steps.length === 0) return schedule;
  const player = new SchedulePlayer(scenario, schedule, { steps: steps.length, record: false });
  player.start();
  for (const step of steps) player.take(step);
  const syncs = scenario.nodes.map(({ name }) => ({ sync: name })).filter((step) => player.canTake(step));
  return { ...schedule, steps: [...steps, ...syncs] };
}

/** Executes scheduled steps one at a time, on fresh nodes and properties. */
export class SchedulePlayer extends Steering {
  readonly run: SteppedRun;
  private readonly scenario: Scenario;
  private readonly takeover: Takeover | undefined;
  private readonly observations: Observation[] = [];
  /** The values that each node's next random draws return during startup. */
  private starting: number[][] | null;
  private draws: number[] = [];
  /** If set, this object supplies the random values for the current step. */
  random: Pick<Draws, 'next' | 'share'> | undefined;

  /** @param options.steps the maximum number of steps, which determines when the run ends */
  constructor(
    scenario: Scenario,
    { clocks, startDraws = [], takeover }: Omit<Schedule, 'steps'>,
    { steps, record }: { readonly steps: number; readonly record: boolean },
  ) {
    super();
    this.scenario = scenario;
    this.starting = startDraws.map((draws) => [...draws]);
    this.takeover = takeover;
    if (takeover !== undefined) {
      const direct = (core: Core) => this.attach(core);
      this.run = new SteppedRun(scenario, takeover.seed, { record, strict: takeover.strict, direct });
      return;
    }
    const forUs = STEP_US * (steps + 1);
    // The player takes the steps of the scenario itself, because it owns the queue and the clocks.
    const timed = { ...scenario, steps: [], run: { ...scenario.run, forUs, settleUs: 0 } };
    this.run = new SteppedRun(timed, 0, {
      record,
      withoutMetrics: !record,
      direct: (core) => this.direct(core, clocks),
    });
  }

  private direct(core: Core, clocks: Schedule['clocks']): void {
    this.attach(core);
    core.queue = this.queue;
    const report = core.report.bind(core);
    core.report = (node, observation) => {
      this.observations.push(observation);
      report(node, observation);
    };
    for (const machine of core.machines) {
      if (clocks === 'stepped') machine.clock = new SteppedClock(EPOCH);
      machine.random = () => this.random?.next() ?? this.draw(machine.id);
      machine.faultStream = () => this.random?.share(machine.disk.journal.inFlight + 1) ?? this.draw(machine.id);
    }
  }

  private draw(node: NodeId): number {
    return (this.starting === null ? this.draws : this.starting[node])?.shift() ?? LOW;
  }

  start(): void {
    this.queue.clients = this.run.simulation.clients;
    this.run.start();
    this.onEvent();
    if (this.takeover !== undefined) this.takeOver(this.takeover);
    this.isRunning = !this.run.hasFailed && this.deliverSelfMessages();
    this.starting = null;
    if (this.takeover === undefined) this.takeGivenSteps();
  }

  private takeGivenSteps(): void {
    const { run, queue, scenario } = this;
    if (scenario.steps === undefined) return;
    this.isRunning &&= run.intervene(queue.time, () => takeAllSteps(this, scenario));
    queue.sent.splice(0, queue.sent.length, ...queue.inFlight);
    this.steps = 0;
  }

  /**
   * Runs the seed up to the takeover and then suspends fault injection, so the scenario's faults no longer start or
   * end.
   */
  private takeOver({ events, atUs }: Takeover): void {
    const { run, core, queue } = this;
    for (let done = 0; done < events && run.advance(); done += 1) this.onEvent();
    run.faults.suspend();
    run.script?.abandon();
    queue.adopt(core.queue, Math.max(core.time, atUs));
    core.queue = queue;
    run.simulation.advanceTo(queue.time);
  }

  override take(step: ScheduledStep, random?: SchedulePlayer['random']): void {
    this.draws = [...(step.draws ?? [])];
    this.random = random;
    super.take(step);
  }

  protected override passTime(node: NodeId): void {
    const { clock } = this.core.machines[node]!;
    if (clock instanceof SteppedClock) clock.time += LONG_TIME;
  }

  /**
   * Executes a given event without searching the queue for it. If the schedule has accurate clocks and no takeover,
   * this method is equivalent to `take(stepFor(event))`.
   */
  takeEvent(event: SimulationEvent, again: boolean, random: SchedulePlayer['random']): void {
    if (!this.isRunning) return;
    this.random = random;
    this.queue.time += STEP_US;
    this.queue.want(event, again);
    this.isRunning = this.run.advance() && this.deliverSelfMessages();
    this.steps += 1;
  }

  finish(): void {
    announceEnd(this.run, this.queue.time);
  }

  /** Whether the clients have commands, but have sent none. Such a history is not ready to be judged. */
  get awaitsCommands(): boolean {
    return hasCommands(this.scenario.clients) && this.run.observers.history.length === 0;
  }

  /** The messages sent and the observations made since the last call. */
  takeEffects(): { readonly sent: readonly SimulationEvent[]; readonly observations: readonly Observation[] } {
    return { sent: this.queue.sent.splice(0), observations: this.observations.splice(0) };
  }

  /** Removes the messages in flight from the queue. `takeEvent` can still deliver such a message if `again` is true. */
  withdrawMessages(): void {
    if (this.queue.sent.length === 0) return;
    this.queue.events = this.queue.events.filter(({ kind, from, node }) => kind !== DELIVERY || from === node);
  }

  /**
   * The events in the queue, in no particular order. The list includes events that can no longer happen, such as
   * cancelled timers.
   */
  get queued(): readonly SimulationEvent[] {
    return this.queue.events;
  }

  /** Whether a property was violated or the protocol threw an exception. */
  get hasFailed(): boolean {
    return this.run.checks.violations.length > 0 || this.run.hasFailed;
  }

  get wasClockRead(): boolean {
    return this.core.machines.some(({ clock }) => clock instanceof SteppedClock && clock.wasRead);
  }

  get violations(): readonly Violation[] {
    return this.run.checks.violations.map(({ property, message }) => ({ property, message }));
  }

  get undecided(): readonly Undecided[] {
    return undecidedIn(this.run.checks);
  }

  played(): PlayedRun {
    const { run } = this;
    const statuses = this.core.machines.map(({ id }) => run.simulation.statusOf(id));
    return { result: run.result(), record: run.record(), statuses, overtaken: this.overtaken() };
  }

  private overtaken(): PlayedRun['overtaken'] {
    const { overtaken } = this.queue;
    if (overtaken === null) return null;
    const { name, dueUs } = overtaken;
    return { timer: name, node: this.run.simulation.nameOf(overtaken.node), dueUs };
  }
}
