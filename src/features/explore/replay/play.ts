import { keepsDown } from '../../../faults/traits.js';
import { partitionOf } from '../../../faults/verbs/cuts.js';
import { Run, type SeedRun } from '../../../runner/run.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Core } from '../../../sim/core.js';
import {
  DELIVERY,
  DISCONNECT,
  EXIT,
  FAULT,
  RESET,
  SHUTDOWN,
  type SimulationEvent,
  START,
  SYNC,
  TIMEOUT,
  WORK,
} from '../../../sim/events/event.js';
import type { Observation } from '../../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../../sim/message.js';
import { isEqual } from '../../../sim/plain-data.js';
import type { Machine } from '../../../sim/process/machine.js';
import type { Simulation } from '../../../sim/simulation.js';
import type { Status } from '../../../sim/world.js';
import type { ClientCommand } from '../../../workloads/client.js';
import { STEP_US } from '../explored-scenario.js';
import type { Violation } from '../search/system.js';
import { type Draws, LOW } from '../state/draws.js';
import { EPOCH, LONG_TIME } from '../state/object-states.js';
import { SteppedClock } from '../state/stepped-clock.js';
import type { Schedule, ScheduledStep, Takeover } from './schedule.js';
import { dueUsOf, ScheduledQueue } from './scheduled-queue.js';

/** Thrown if a scheduled step cannot be executed because the protocol or splitbrain has changed. */
export class ScheduleMismatch extends Error {}

/** The names of the events that a `handle` step can take. */
const ENGINE_EVENTS: ReadonlyMap<string, number> = new Map([
  ['job', WORK],
  ['disconnect', DISCONNECT],
  ['reset', RESET],
  ['shutdown', SHUTDOWN],
  ['exit', EXIT],
]);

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

/** Executes scheduled steps one at a time, on fresh nodes and properties. */
export class SchedulePlayer {
  readonly run: Run;
  /** Called after each event and each intervention. */
  onEvent: () => void = () => {};
  private readonly takeover: Takeover | undefined;
  private readonly queue = new ScheduledQueue();
  private core!: Core;
  private readonly nodes = new Map<string, NodeId>();
  private readonly observations: Observation[] = [];
  /** The values that each node's next random draws return during startup. */
  private starting: number[][] | null;
  private draws: number[] = [];
  /** If set, this object supplies the random values for the current step. */
  random: Pick<Draws, 'next' | 'share'> | undefined;
  private steps = 0;
  private isRunning = true;

  /** @param options.steps the maximum number of steps, which determines when the run ends */
  constructor(
    scenario: Scenario,
    { clocks, startDraws = [], takeover }: Omit<Schedule, 'steps'>,
    { steps, record }: { readonly steps: number; readonly record: boolean },
  ) {
    this.starting = startDraws.map((draws) => [...draws]);
    this.takeover = takeover;
    if (takeover !== undefined) {
      const direct = (core: Core) => this.attach(core);
      this.run = new Run(scenario, takeover.seed, { record, strict: takeover.strict, direct });
      return;
    }
    const forUs = STEP_US * (steps + 1);
    const timed = { ...scenario, run: { ...scenario.run, forUs, settleUs: 0 } };
    this.run = new Run(timed, 0, { record, withoutMetrics: !record, direct: (core) => this.direct(core, clocks) });
  }

  private attach(core: Core): void {
    this.core = core;
    for (const { name, id } of core.machines) this.nodes.set(name, id);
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
  }

  /**
   * Runs the seed up to the takeover and then suspends fault injection, so the scenario's faults no longer start or
   * end.
   */
  private takeOver({ events, atUs }: Takeover): void {
    const { run, core, queue } = this;
    for (let done = 0; done < events && run.advance(); done += 1) this.onEvent();
    run.faults.suspend();
    queue.adopt(core.queue, Math.max(core.time, atUs));
    core.queue = queue;
    run.simulation.advanceTo(queue.time);
  }

  get now(): Microseconds {
    return this.queue.time;
  }

  /**
   * Does nothing once the protocol has thrown.
   *
   * @throws ScheduleMismatch
   */
  take(step: ScheduledStep, random?: SchedulePlayer['random']): void {
    if (!this.isRunning) return;
    this.draws = [...(step.draws ?? [])];
    this.random = random;
    if (step.rested) for (const server of this.run.simulation.servers) this.passTime(server);
    this.isRunning = this.execute(step, this.steps);
    this.onEvent();
    this.isRunning &&= this.deliverSelfMessages();
    this.steps += 1;
  }

  /** Returns false if the step needs an event that is not pending. */
  canTake(step: ScheduledStep): boolean {
    return 'until' in step || isIntervention(step) || this.matching(step).length >= (step.nth ?? 1);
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
    this.run.finishAt(this.queue.time);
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

  machine(node: NodeId): Machine {
    return this.core.machines[node]!;
  }

  get violations(): readonly Violation[] {
    return this.run.checks.violations.map(({ property, message }) => ({ property, message }));
  }

  get undecided(): readonly { readonly property: string; readonly why: string }[] {
    return this.run.checks.inconclusive;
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

  /** Delivers the messages that nodes have sent to themselves. Returns false if the protocol threw an exception. */
  private deliverSelfMessages(): boolean {
    while (this.queue.hasSelfMessage) {
      if (!this.run.advance()) return false;
      this.onEvent();
    }
    return true;
  }

  private execute(step: ScheduledStep, index: number): boolean {
    const { run, queue } = this;
    if ('until' in step) {
      if (!Number.isSafeInteger(step.until)) this.refuse(step, index);
      queue.time = Math.max(queue.time, step.until);
      return run.intervene(queue.time, () => {});
    }
    if (isIntervention(step)) {
      queue.time += STEP_US;
      return run.intervene(queue.time, this.interventionOf(step) ?? this.refuse(step, index));
    }
    const event = this.matching(step)[(step.nth ?? 1) - 1] ?? this.refuse(step, index);
    // After a takeover, events that are taken in their usual order also keep their usual times.
    if (this.takeover === undefined || event !== this.pending()[0]) queue.time += STEP_US;
    queue.want(event, step.again === true);
    if ('timeout' in step) this.passTime(this.find(step.on));
    return 'lose' in step ? this.lose(queue.pop()!) : run.advance();
  }

  private lose({ from, node, message }: SimulationEvent): boolean {
    return this.run.intervene(this.queue.time, () => {
      this.core.feeds.onDrop(from as NodeId, node as NodeId, message!, 'loss');
    });
  }

  /**
   * Handles a step, such as a crash, that does not execute a queued event. Returns a function that performs the step,
   * or null if the step is impossible.
   */
  private interventionOf(step: ScheduledStep): ((simulation: Simulation) => void) | null {
    const { faults } = this.run;
    if ('crash' in step) {
      const node = this.find(step.crash);
      return (simulation) => {
        if (step.draws !== undefined) simulation.tearNextCrash(node);
        simulation.crash(node);
      };
    }
    if ('start' in step) {
      const machine = this.machine(this.find(step.start));
      return () => this.restart(machine);
    }
    if ('pause' in step) {
      const node = this.find(step.pause);
      return (simulation) => {
        simulation.pause(node);
        this.passTime(node);
        simulation.resume(node);
      };
    }
    if ('cut' in step) {
      for (const name of [step.cut, ...step.others]) this.find(name);
      return () => faults.inject(partitionOf([[step.cut], step.others]));
    }
    if ('end' in step) {
      const episode = faults.active.find(({ id }) => id === step.end);
      return episode === undefined ? null : () => faults.end(episode);
    }
    if ('request' in step) {
      const [client, server] = [this.find(step.by), this.find(step.to)];
      if (!this.run.simulation.clients.includes(client)) return null;
      const command: ClientCommand = { f: step.request, key: step.key, server };
      return (simulation) => simulation.call(client, 'onCommand', command);
    }
    // A message that a node receives from itself is an operator's command.
    const { to, message } = step as Extract<ScheduledStep, { deliver: string }>;
    const node = this.find(to);
    return (simulation) => simulation.inject(node, node, message!);
  }

  /** After a takeover, several of the scenario's faults may be keeping the node down. */
  private restart(machine: Machine): void {
    const { faults, simulation } = this.run;
    for (const episode of faults.active) {
      const { entry, nodes } = episode;
      if (keepsDown(entry) && nodes.length === 1 && nodes[0] === machine.id) faults.end(episode);
    }
    for (let holds = machine.downHolds; holds > 0; holds -= 1) simulation.restart(machine.id);
  }

  private passTime(node: NodeId): void {
    const { clock } = this.core.machines[node]!;
    if (clock instanceof SteppedClock) clock.time += LONG_TIME;
  }

  find(name: string): NodeId {
    const node = this.nodes.get(name);
    if (node === undefined) throw new ScheduleMismatch(`there is no node ${name}`);
    return node;
  }

  /** Returns the queued events that a step may refer to. */
  private matching(step: ScheduledStep): readonly SimulationEvent[] {
    const { events } = this.queue;
    const at = (name: string, kind: number | undefined) => {
      const node = this.find(name);
      return events.filter((event) => event.kind === kind && event.node === node && this.isLive(event));
    };
    if ('sync' in step) return at(step.sync, SYNC);
    if ('handle' in step) return at(step.on, ENGINE_EVENTS.get(step.handle));
    if ('timeout' in step) {
      return at(step.on, TIMEOUT).filter(({ timer }) => timer!.name === step.timeout && timer!.about === step.about);
    }
    if (!('deliver' in step || 'lose' in step)) return [];
    const [from, type] = [this.find(step.from), 'deliver' in step ? step.deliver : step.lose];
    return at(step.to, DELIVERY).filter((event) => {
      if (event.from !== from) return false;
      return step.message === undefined ? event.type!.name === type : isEqual(event.message, step.message);
    });
  }

  /** The events that can happen next, in the order in which an ordinary run would process them. */
  pending(): readonly SimulationEvent[] {
    const sequenceOf = (event: SimulationEvent) => (event.timer ?? event).sequence;
    return this.queue.events
      .filter((event) => this.isLive(event))
      .sort((a, b) => dueUsOf(a) - dueUsOf(b) || sequenceOf(a) - sequenceOf(b));
  }

  /** Returns the schedule step that executes the given pending event. */
  stepFor(event: SimulationEvent): ScheduledStep {
    const { kind, timer } = event;
    const on = this.machine(event.node as NodeId).name;
    if (kind === SYNC) return { sync: on };
    if (timer !== null)
      return { timeout: timer.name, on, ...(timer.about === undefined ? {} : { about: timer.about }) };
    const step =
      kind === DELIVERY
        ? { deliver: event.type!.name, from: this.machine(event.from as NodeId).name, to: on }
        : { handle: [...ENGINE_EVENTS].find(([, each]) => each === kind)![0], on };
    const nth = this.matching(step).indexOf(event) + 1;
    return nth === 1 ? step : { ...step, nth };
  }

  /** The queue also holds cancelled timers, events of earlier incarnations, and the scenario's faults. */
  isLive(event: SimulationEvent): boolean {
    const { kind, timer } = event;
    if (kind === FAULT || kind === START) return false;
    if (timer !== null) return timer.queued === event && timer.active;
    if (kind === DELIVERY) return true;
    const { incarnation, process } = this.machine(event.node as NodeId);
    return kind === DISCONNECT || (event.incarnation === incarnation && process !== null);
  }

  private refuse(step: ScheduledStep, index: number): never {
    const { draws, message, ...rest } = step as ScheduledStep & { readonly message?: unknown };
    throw new ScheduleMismatch(`step ${index + 1} cannot be taken: ${JSON.stringify(rest)}`);
  }
}

function isIntervention(step: ScheduledStep): boolean {
  if ('deliver' in step) return step.from === step.to && step.message !== undefined;
  return ['crash', 'start', 'pause', 'cut', 'end', 'request'].some((field) => field in step);
}
