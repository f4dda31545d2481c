import type { FaultEntry } from '../../faults/fault.ts';
import type { Injector } from '../../faults/injector.ts';
import { keepsDown } from '../../faults/traits.ts';
import { crash } from '../../faults/verbs/crash.ts';
import { partitionOf } from '../../faults/verbs/cuts.ts';
import { asStored } from '../../models/json.ts';
import type { ENGINE_EVENT_NAMES } from '../../scenario/text/step-syntax.ts';
import type { Core } from '../../sim/core.ts';
import {
  DELIVERY,
  DISCONNECT,
  EXIT,
  FAULT,
  MOVED,
  RESET,
  SHUTDOWN,
  type SimulationEvent,
  START,
  SYNC,
  TIMEOUT,
  WORK,
} from '../../sim/events/event.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { isEqual } from '../../sim/plain-data.ts';
import type { Machine } from '../../sim/process/machine.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { ClientCommand } from '../../workloads/client.ts';
import { RunawayGuard } from '../checks/runaway-guard.ts';
import { forget, syncAtOnce } from './disk-edits.ts';
import { dueUsOf, ScheduledQueue } from './scheduled-queue.ts';
import { type ScheduledStep, STEP_US } from './scheduled-step.ts';

/** Thrown if a scheduled step cannot be executed because the protocol or splitbrain has changed. */
export class ScheduleMismatch extends Error {}

/** The kinds of the events that a `handle` step can take. */
const ENGINE_EVENTS: ReadonlyMap<string, number> = new Map<(typeof ENGINE_EVENT_NAMES)[number], number>([
  ['job', WORK],
  ['disconnect', DISCONNECT],
  ['reset', RESET],
  ['shutdown', SHUTDOWN],
  ['exit', EXIT],
]);

/** What steering needs from a run. `advance` and `intervene` return false if a node has thrown an exception. */
export interface SteeredRun {
  readonly simulation: Simulation;
  readonly faults: Pick<Injector, 'active' | 'inject' | 'end'>;
  readonly hasFailed: boolean;
  advance(): boolean;
  intervene(atUs: Microseconds, action: (simulation: Simulation) => void): boolean;
}

/** Executes scheduled steps in the engine, in place of its usual order of events. */
export abstract class Steering {
  abstract readonly run: SteeredRun;
  /** Called after each event and each intervention. */
  onEvent: () => void = () => {};
  readonly queue = new ScheduledQueue();
  /** False once the run has ended, after which `take` does nothing. */
  isRunning = true;
  protected core!: Core;
  protected steps = 0;
  /** If true, a crash is a fault of the run, so it is measured, and it ends when the settle phase begins. */
  protected readonly crashesAreFaults: boolean = false;
  private readonly nodes = new Map<string, NodeId>();

  protected attach(core: Core): void {
    this.core = core;
    for (const { name, id } of core.machines) this.nodes.set(name, id);
  }

  /**
   * Does nothing once the protocol has thrown.
   *
   * @throws ScheduleMismatch
   */
  take(step: ScheduledStep): void {
    if (!this.isRunning) return;
    if (step.rested) for (const server of this.run.simulation.servers) this.passTime(server);
    this.isRunning = this.execute(step, this.steps);
    this.onEvent();
    this.isRunning &&= this.deliverSelfMessages();
    this.steps += 1;
  }

  /** Lets a long time pass on a node whose clock does not follow virtual time. */
  protected passTime(_node: NodeId): void {}

  get now(): Microseconds {
    return this.queue.time;
  }

  machine(node: NodeId): Machine {
    return this.core.machines[node]!;
  }

  /** Returns false if the step needs an event that is not pending. */
  canTake(step: ScheduledStep): boolean {
    return 'until' in step || isIntervention(step) || this.matching(step).length >= (step.nth ?? 1);
  }

  /** Delivers the messages that nodes have sent to themselves. Returns false if the protocol threw an exception. */
  deliverSelfMessages(): boolean {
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
    // In an ordinary run, events that are taken in their usual order also keep their usual times.
    if (!queue.keepsDelays || event !== this.pending()[0]) queue.time += STEP_US;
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
      if (this.crashesAreFaults) return () => faults.inject(crashOf(step.crash));
      return (simulation) => {
        if (step.draws !== undefined) simulation.tearNextCrash(node);
        simulation.crash(node);
      };
    }
    if ('start' in step) {
      const machine = this.machine(this.find(step.start));
      return () => this.restart(machine);
    }
    if ('forget' in step) {
      const machine = this.machine(this.find(step.forget));
      if (machine.process !== null) return null;
      return () => {
        for (const name of step.files) forget(machine, name, step.from);
        syncAtOnce(machine, this.core);
      };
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
      const command: ClientCommand = { f: step.request, key: step.key, value: step.value, server };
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
    const sent = at(step.to, DELIVERY).filter((event) => event.from === from);
    if (step.message === undefined) return sent.filter((event) => event.type!.name === type);
    const equal = sent.filter(({ message }) => isEqual(message, step.message));
    // The step may have been read from a file.
    return equal.length > 0
      ? equal
      : sent.filter(({ message }) => isEqual(asStored(message!), asStored(step.message!)));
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
    if (kind === FAULT || kind === START || kind === MOVED) return false;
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
  return ['crash', 'start', 'forget', 'pause', 'cut', 'end', 'request'].some((field) => field in step);
}

/** A crash that lasts until the node is restarted or the settle phase begins. */
export function crashOf(name: string): FaultEntry {
  const subject = { kind: 'target', target: { kind: 'node', name } } as const;
  return { path: 'by hand', verb: crash.verb, subject, modifiers: {}, timing: { kind: 'drawn' }, lasts: null };
}

/** Steers a simulation directly. An exception in a node reaches the caller. */
export function unguardedRun(simulation: Simulation, faults: SteeredRun['faults']): SteeredRun {
  const guard = new RunawayGuard(simulation.servers.length);
  const horizon = { nextEnd: Number.POSITIVE_INFINITY };
  return {
    simulation,
    faults,
    hasFailed: false,
    advance: () => simulation.run(horizon.nextEnd, horizon, guard, 1),
    intervene(atUs, action) {
      simulation.advanceTo(atUs);
      action(simulation);
      return true;
    },
  };
}
