import { rethrowIfInternal } from '../../../core/base/assert.ts';
import { keepingContents } from '../../../core/models/json.ts';
import { EPOCH, isLocalTime, LONG_TIME, ObjectStates } from '../../../core/models/object-states.ts';
import { simulationOf } from '../../../core/runner/build-simulation.ts';
import { stackWithinRun } from '../../../core/runner/stack.ts';
import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Core } from '../../../core/sim/core.ts';
import { DiskFeeds } from '../../../core/sim/disk/disk-feeds.ts';
import type { DiskWatcher } from '../../../core/sim/disk/journal.ts';
import { DELIVERY, nodeEvent, SimulationEvent, SYNC, TIMEOUT, WORK } from '../../../core/sim/events/event.ts';
import type { EventQueue } from '../../../core/sim/events/event-queue.ts';
import { FeedTable } from '../../../core/sim/listening/feed-table.ts';
import type { SecondResponse } from '../../../core/sim/listening/listener.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../core/sim/message.ts';
import type { Machine } from '../../../core/sim/process/machine.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { Status } from '../../../core/sim/world.ts';
import {
  type Action,
  type ActionKind,
  CRASH,
  DELIVER,
  FINISH_SYNC,
  FIRE_TIMER,
  PAUSE,
  RESTART,
} from '../search/action.ts';
import type { TransitionSystem } from '../search/system.ts';
import { PairTable } from '../search/tables.ts';
import { RUN_OR_HUNT, Unexplorable } from '../unexplorable.ts';
import { ExampleStart } from './example-start.ts';
import type { LocalState, Transition } from './local-state.ts';
import { NodeStates } from './node-states.ts';
import { Outcomes } from './outcomes.ts';
import { Recorder } from './recorder.ts';

/** A node that sends itself more than this many messages in one step is assumed to be in an infinite loop. */
const MAX_SELF_MESSAGES = 1000;

/** Replaces the engine's event queue and collects the messages that a handler sends. */
class SentMessages implements EventQueue {
  readonly size = 0;
  readonly isCrowded = false;
  messages: SimulationEvent[] = [];

  push(event: SimulationEvent): void {
    if (event.kind === DELIVERY) this.messages.push(event);
    else if (event.kind === WORK) throw new Unexplorable('the protocol calls work(), which takes time', RUN_OR_HUNT);
  }

  pop(): undefined {
    return undefined;
  }
}

/** The listeners that are attached while a handler runs. */
export interface ListenerSet {
  readonly feeds: FeedTable;
  /** The watcher of each node's disk writes. */
  readonly disks: readonly DiskWatcher[];
}

/** The effects of a single execution of a handler. */
interface HandlerResult {
  readonly sends: readonly number[];
  readonly observations: readonly Observation[];
  readonly secondResponses: readonly SecondResponse[];
  readonly heard: ReadonlySet<string>;
  readonly failure: string | null;
}

/**
 * Runs one handler at a time in the engine, starting from a snapshot, and caches the resulting transitions. Only the
 * event queue, the clocks and the random draws differ from an ordinary run.
 */
export class HandlerRunner implements TransitionSystem {
  expansionsPerTurn = 4096;
  readonly outcomes: Outcomes;
  readonly startDraws: Schedule['startDraws'];
  readonly simulation: Simulation;
  readonly actions: Action[] = [];
  /** The snapshots of the nodes. */
  readonly nodes: NodeStates;
  readonly transitions: Transition[] = [];
  private readonly scenario: Scenario;
  private core!: Core;
  private readonly objects = new ObjectStates({ isOrdered: true });
  private readonly sent = new SentMessages();
  /** Each node's state before its first start. */
  private readonly unstarted: LocalState[] = [];
  /** Records a handler's effects. Include this recorder in a listener set if those effects are needed. */
  readonly recorder = new Recorder();
  private readonly alone: ListenerSet;
  private readonly actionsByName = new Map<string, Action>();
  private readonly known = new PairTable();
  private readonly ways: (readonly Transition[])[] = [];

  constructor(scenario: Scenario, startDraws?: Schedule['startDraws']) {
    this.startDraws = startDraws;
    this.scenario = scenario;
    this.outcomes = new Outcomes(scenario.explore?.builtIn?.nodes === 'all');
    this.simulation = simulationOf(scenario, 0, {
      strict: false,
      // Snapshots share frozen objects instead of copying them.
      freezes: true,
      hashPayloads: false,
      onFault: () => {},
      onStart: () => {},
      listeners: () => [],
      direct: (core) => {
        this.core = core;
      },
    });
    const { core } = this;
    core.queue = this.sent;
    this.nodes = new NodeStates(core, this.objects, (node, { name, about }) =>
      this.action(FIRE_TIMER, node, name, { about }),
    );
    this.alone = this.listenerSet(new FeedTable([this.recorder]));
    this.objects.keep(this.simulation.servers, 'servers');
    this.objects.keep(this.simulation.membership.initial, 'members');
    for (const machine of core.machines) {
      machine.random = () => this.outcomes.draws.next();
      machine.faultStream = () => this.outcomes.draws.share(machine.disk.journal.inFlight + 1);
    }
  }

  /** Creates a listener set, including the disk watchers for its listeners. */
  listenerSet(feeds: FeedTable): ListenerSet {
    const disks = this.core.machines.map(({ id }) => new DiskFeeds(id, feeds));
    for (const watcher of disks) this.objects.keep(watcher, 'watcher');
    return { feeds, disks };
  }

  /** Starts all nodes in order. In a worked example, the result is the state after its steps. */
  start(listenerSet: ListenerSet): {
    readonly locals: readonly LocalState[];
    readonly results: readonly HandlerResult[];
  } {
    const { core, simulation, scenario, recorder } = this;
    const nodes = [...simulation.servers, ...simulation.clients];
    if (scenario.steps === undefined) {
      const started = nodes.map((node) => this.boot(node, listenerSet));
      return { locals: started.map(({ local }) => local), results: started.map(({ result }) => result) };
    }
    core.feeds = listenerSet.feeds;
    for (const { id, disk } of core.machines) disk.journal.watcher = listenerSet.disks[id]!;
    const example = new ExampleStart(simulation);
    example.onEvent = () => this.outcomes.draws.begin([]);
    const inFlight = example.play(scenario);
    if (this.nodes.clocks.some(({ wasRead }) => wasRead)) this.noteClockRead();
    const sends = inFlight.map((event) => this.delivery(event).id);
    return {
      locals: nodes.map((node) => this.nodes.save(core.machines[node]!)),
      results: [
        { sends, observations: recorder.observations, secondResponses: [], heard: recorder.heard, failure: null },
      ],
    };
  }

  /** Starts a node for the first time. */
  boot(node: NodeId, listenerSet = this.alone): { readonly local: LocalState; readonly result: HandlerResult } {
    const machine = this.core.machines[node]!;
    this.outcomes.draws.begin(this.startDraws?.[node] ?? []);
    machine.downHolds = 1;
    this.unstarted[node] = this.nodes.save(machine);
    const result = this.observed(machine, 0, listenerSet, () => this.simulation.restart(node));
    return { local: this.nodes.save(machine), result };
  }

  /**
   * For each distinct initial state of a node, returns the random values that produce it. Call this method after
   * `boot`.
   */
  startOutcomes(node: NodeId): readonly (readonly number[])[] {
    return this.transitionsOf(this.unstarted[node]!, this.action(RESTART, node)).map(({ draws }) => draws);
  }

  get readsClock(): boolean {
    return this.objects.hasTimes;
  }

  noteClockRead(): void {
    this.objects.hasTimes = true;
  }

  /**
   * A description of a construct in the nodes that may hold state that snapshots do not capture, or null if none was
   * found.
   */
  get opaque(): string | null {
    return this.objects.opaque;
  }

  /** The name of the method that an action calls. */
  handlerOf({ kind, name }: Action): string {
    if (kind === DELIVER) return `on${name}`;
    if (kind === FIRE_TIMER) return `on${name}Timeout`;
    return { [FINISH_SYNC]: 'onDurable', [CRASH]: 'onStop', [RESTART]: 'onStart', [PAUSE]: 'onResume' }[kind];
  }

  describe(action: Action): string {
    return `${this.handlerOf(action)} of ${this.simulation.nameOf(action.node)}`;
  }

  statusOf(local: LocalState): Status | null {
    this.nodes.enter(local);
    return this.simulation.statusOf(local.node);
  }

  // --- actions -------------------------------------------------------------------------------------------------------

  /** Returns the interned action. */
  action(kind: ActionKind, node: NodeId, name = '', given: Partial<Action> = {}): Action {
    const { from = node, message = null, about, isTorn = false, crashesAfter = null } = given;
    const content = message === null ? `${typeof about} ${about} ${isTorn}` : this.objects.nameOfValue(message);
    const key = `${kind} ${node} ${from} ${name} ${crashesAfter} ${content}`;
    let action = this.actionsByName.get(key);
    if (action === undefined) {
      action = { id: this.actions.length, kind, node, from, message, name, about, isTorn, crashesAfter };
      this.actions.push(action);
      this.actionsByName.set(key, action);
    }
    return action;
  }

  /** Returns the action that delivers a sent message. */
  delivery({ node, from, message }: SimulationEvent): Action {
    const { type } = message!;
    const known = this.actions.length;
    const action = this.action(DELIVER, node as NodeId, type, { from: from as NodeId, message: message! });
    if (action.id === known) this.refuseTimes(action, message!);
    return action;
  }

  /**
   * Rejects messages that contain timestamps. Each node's stepped clock is independent, so a timestamp is meaningless
   * to the receiver.
   */
  private refuseTimes({ from }: Action, message: Message): void {
    const field = this.readsClock ? fieldWith(message, isLocalTime) : null;
    if (field === null) return;
    throw new Unexplorable(
      'this protocol cannot be explored: it depends on timing, and exploration models only the order of events. ' +
        `${this.simulation.nameOf(from)} sends a timestamp in ${message.type} (${field})`,
      RUN_OR_HUNT,
    );
  }

  /** Returns a variant of an action in which the node crashes after sending some of its messages. */
  crashing(action: Action, crashesAfter: number): Action {
    return this.action(action.kind, action.node, action.name, { ...action, crashesAfter });
  }

  // --- transitions ---------------------------------------------------------------------------------------------------

  /** Returns the transitions that an action causes in a node's local state. The result is cached. */
  after(local: number, action: number): readonly Transition[] {
    const known = this.known.get(local, action);
    if (known >= 0) return this.ways[known]!;
    const ways = this.computeTransitions(this.nodes.all[local]!, this.actions[action]!);
    this.known.set(local, action, this.ways.length);
    this.ways.push(ways);
    return ways;
  }

  /** Like `after`, but returns an empty list if the search has not computed these transitions. */
  recorded(local: number, action: number): readonly Transition[] {
    return this.ways[this.known.get(local, action)] ?? [];
  }

  private computeTransitions(local: LocalState, action: Action): readonly Transition[] {
    return this.transitionsOf(local, action).map((outcome) => this.transition(local, action, outcome));
  }

  private transitionsOf(local: LocalState, action: Action) {
    const clock = this.nodes.clocks[action.node]!;
    return this.outcomes.of(this.handlerOf(action), () => {
      const result = this.run(local, action, this.alone);
      const next = result.failure === null ? this.nodes.save(this.core.machines[action.node]!) : local;
      const key = `${next.id}/${result.sends.join()}/${result.failure ?? ''}/${JSON.stringify(result.observations, keepingContents)}`;
      return { key, delays: clock.takeDelays(), draws: this.outcomes.draws.taken, result, next };
    });
  }

  private transition(
    before: LocalState,
    action: Action,
    {
      next,
      result,
      draws,
    }: { readonly next: LocalState; readonly result: HandlerResult; readonly draws: readonly number[] },
  ): Transition {
    const { observations, secondResponses, heard, failure } = result;
    const isSilent = result.sends.length === 0 && observations.length === 0 && secondResponses.length === 0;
    const isIdle = next === before && isSilent && failure === null;
    const transition: Transition = {
      ...{ id: this.transitions.length, action, before, next, observations, heard, failure, isIdle },
      sends: Int32Array.from(result.sends),
      secondResponses,
      draws,
    };
    this.transitions.push(transition);
    return transition;
  }

  /** Executes a transition again with different listeners attached. Returns the exception that was thrown, if any. */
  repeat({ before, action, draws }: Transition, listenerSet: ListenerSet): string | null {
    this.outcomes.draws.begin(draws);
    const { failure } = this.run(this.nodes.all[before.id]!, action, listenerSet);
    return failure;
  }

  private run(local: LocalState, action: Action, listenerSet: ListenerSet): HandlerResult {
    const machine = this.core.machines[action.node]!;
    this.nodes.enter(local);
    return this.observed(machine, action.kind === FIRE_TIMER ? LONG_TIME : 0, listenerSet, () =>
      this.perform(machine, action),
    );
  }

  /** Runs an action on a node and collects its effects. */
  private observed(machine: Machine, lateBy: number, listenerSet: ListenerSet, action: () => void): HandlerResult {
    const { core, sent, recorder } = this;
    this.nodes.leave(machine.id);
    const clock = this.nodes.clocks[machine.id]!;
    clock.time = EPOCH + lateBy;
    clock.takeDelays();
    machine.disk.journal.watcher = listenerSet.disks[machine.id]!;
    core.feeds = listenerSet.feeds;
    sent.messages = [];
    recorder.clear();
    let failure: string | null = null;
    try {
      action();
      this.deliverSelfMessages(machine);
    } catch (error) {
      rethrowIfInternal(error);
      if (error instanceof Unexplorable) throw error;
      failure = stackWithinRun(error);
      if (core.active !== null) core.active.isOpen = false;
      core.active = null;
    }
    if (clock.wasRead) this.noteClockRead();
    const sends = sent.messages.map((event) => this.delivery(event).id);
    const { observations, secondResponses, heard } = recorder;
    return { sends, observations, secondResponses, heard, failure };
  }

  private perform(machine: Machine, action: Action): void {
    this.apply(machine, action);
    if (action.crashesAfter === null) return;
    this.deliverSelfMessages(machine);
    this.simulation.crash(machine.id);
    const { messages } = this.sent;
    messages.length = Math.min(messages.length, action.crashesAfter);
  }

  private apply(machine: Machine, { kind, message, from, name, about, isTorn }: Action): void {
    const { simulation } = this;
    const { id, incarnation } = machine;
    switch (kind) {
      case DELIVER: {
        const type = simulation.transport.types.of(message!.type);
        simulation.deliver(new SimulationEvent(0, 0, DELIVERY, id, from, incarnation, false, message, type, null));
        return;
      }
      case FIRE_TIMER: {
        const timers = about === undefined ? machine.timers : [...(machine.timersAbout?.values() ?? [])];
        const timer = timers.find((one) => one.name === name && one.about === about)!;
        simulation.deliver(new SimulationEvent(0, 0, TIMEOUT, id, -1, 0, false, null, null, timer));
        return;
      }
      case FINISH_SYNC:
        simulation.deliver(nodeEvent(0, SYNC, id, incarnation));
        return;
      case CRASH:
        if (isTorn) simulation.tearNextCrash(id);
        simulation.crash(id);
        return;
      case RESTART:
        simulation.restart(id);
        return;
      case PAUSE:
        simulation.pause(id);
        this.nodes.clocks[id]!.time += LONG_TIME;
        simulation.resume(id);
        return;
    }
  }

  /** Messages from a node to itself are delivered before any other event, as in an ordinary run. */
  private deliverSelfMessages(machine: Machine): void {
    const { sent } = this;
    for (let count = 0; ; count += 1) {
      const own = sent.messages.findIndex(({ node, from }) => node === from);
      if (own < 0) return;
      const [event] = sent.messages.splice(own, 1);
      this.simulation.deliver(event!);
      if (count > MAX_SELF_MESSAGES)
        throw new Error(`${machine.name} sends ${event!.message!.type} to itself in an endless loop`);
    }
  }
}

/** The path to the first matching value in plain data, or null. */
function fieldWith(value: unknown, is: (value: unknown) => boolean): string | null {
  if (is(value instanceof Date ? value.getTime() : value)) return '';
  if (typeof value !== 'object' || value === null) return null;
  for (const [key, item] of Object.entries(value)) {
    const field = fieldWith(item, is);
    if (field !== null) return field === '' ? key : `${key}.${field}`;
  }
  return null;
}
