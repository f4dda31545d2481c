import { assert } from '../base/assert.ts';
import { Lies } from './byzantine.ts';
import { copyOf, SILENT } from './copy.ts';
import { Core } from './core.ts';
import { DiskFeeds } from './disk/disk-feeds.ts';
import type { NodeDisk } from './disk/node-disk.ts';
import { eachOf } from './each-of.ts';
import {
  DELIVERY,
  DISCONNECT,
  EXIT,
  FAULT,
  MOVED,
  nodeEvent,
  RESET,
  SHUTDOWN,
  type SimulationEvent,
  START,
  SYNC,
  TIMEOUT,
  type Timer,
  WORK,
} from './events/event.ts';
import { HardwareFaults } from './hardware-faults.ts';
import type { RollingHash } from './hash.ts';
import { FeedTable } from './listening/feed-table.ts';
import type { Listener } from './listening/listener.ts';
import { Membership, type Reconfigure } from './membership.ts';
import type { Message, Microseconds, NodeId } from './message.ts';
import { Connections } from './network/connections.ts';
import type { Degradation } from './network/link-trouble.ts';
import type { Interceptor } from './network/message-types.ts';
import { Network } from './network/network.ts';
import { Outbox } from './network/outbox.ts';
import { Transport } from './network/transport.ts';
import type { NodePlan } from './node-plan.ts';
import { freezeDeep, freezePlainParts } from './plain-data.ts';
import { type DeployedVersion, optionsOf } from './process/deployed-version.ts';
import type { Deployments } from './process/deployments.ts';
import { Executor, type ExecutorHooks } from './process/executor.ts';
import { Lifecycle } from './process/lifecycle.ts';
import { Machine } from './process/machine.ts';
import { createHost } from './process/misconfigured-host.ts';
import { NodeFacts } from './process/node-facts.ts';
import type { ProcessHost } from './process/process-host.ts';
import { type OperatorCommand, type Program, ProgramLog } from './process/programs.ts';
import { ServiceManager } from './process/service-manager.ts';
import { DEFAULT_GRACE_US, Termination } from './process/termination.ts';
import { WorkService } from './process/work.ts';
import { randomStream } from './random/random.ts';
import { Signatures } from './signatures.ts';
import type { SimulationPlan } from './simulation-plan.ts';
import { type DrawnPhase, drawLead, shiftClock, type TimerPhase } from './time/timer-phase.ts';
import { TimerService } from './time/timer-service.ts';
import type { PendingTimer } from './time/timers.ts';
import type { Status, World } from './world.ts';

const TIME_NEVER_DECREASES = 'virtual time never decreases';

/** Checks each event before it is processed, and may abort the run by throwing. */
interface EventGuard {
  check(time: Microseconds, simulation: { readonly pending: number }): void;
}

/**
 * The simulation engine, which owns virtual time and the event queue. `next` returns the next due event and `deliver`
 * processes it. The simulation does not advance between these calls. A run is fully determined by its plan and seed.
 *
 * There are two time bases. `now()` and the arguments of methods are in *run time*, as scenarios and reports are.
 * `core.time`, events and timers are in *engine time*, which also counts the start-up of real programs before time 0.
 * After a start-up of 3 s, a fault at 2 s is an event at 5 s. Without a start-up, the two are equal.
 */
export class Simulation implements World {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly services: readonly NodeId[];
  readonly membership: Membership;
  /** The event being delivered or most recently delivered, or null before the first event. */
  current: SimulationEvent | null = null;
  readonly transport: Transport;
  readonly signatures: Signatures;
  readonly lies: Lies;
  readonly outbox: Outbox;
  readonly timers: TimerService;
  readonly work: WorkService;
  readonly termination: Termination;
  readonly serviceManager: ServiceManager;
  /** Injects CPU, clock and disk faults. */
  readonly hardware: HardwareFaults;
  /** @internal The warnings from nodes. */
  warnings: readonly string[] = [];
  /** @internal */
  readonly facts = new NodeFacts();
  /** The number of times that the role, the disk or the status of any node has been read. */
  inspections = 0;
  readonly programs = new ProgramLog();
  /** True until `endStartUp`, if some nodes start first. The time of the run stays at 0 meanwhile. */
  isStartingUp: boolean;
  /** The engine time at time 0 of the run. Adding it converts a run time to an engine time. */
  originUs: Microseconds = 0;
  /** @internal */
  readonly core: Core;
  private readonly plan: SimulationPlan;
  readonly network: Network;
  /** The connection model, or null if the protocol does not use connections. */
  private readonly connections: Connections | null;
  readonly executor: Executor;
  private readonly lifecycle: Lifecycle;

  constructor(plan: SimulationPlan) {
    this.plan = plan;
    this.isStartingUp = plan.servers.some(({ startsFirst }) => startsFirst);
    const core = new Core(
      plan.strict ? freezeDeep : plan.freezes ? freezePlainParts : null,
      plan.hashPayloads ?? false,
    );
    this.core = core;
    const nodes = [...plan.servers, ...plan.clients, ...(plan.services ?? [])];
    core.machines = eachOf(nodes, (node, index) => this.build(node, index as NodeId, index < plan.servers.length));
    const ids = eachOf(core.machines, ({ id }) => id);
    this.servers = ids.slice(0, plan.servers.length);
    const reporting = this.servers.filter((id) => plan.servers[id]!.isClient);
    this.clients =
      reporting.length > 0 ? reporting : ids.slice(plan.servers.length, plan.servers.length + plan.clients.length);
    this.services = ids.slice(plan.servers.length + plan.clients.length);
    this.membership = new Membership(this.servers.filter((_, index) => plan.servers[index]!.joins !== true));
    this.network = new Network(core, plan.seed, plan.link);
    this.executor = new Executor(core, this.executorHooks(), plan.disk.sync);
    this.connections = plan.connections === true ? new Connections(core, this.executor) : null;
    this.signatures = new Signatures(plan.seed);
    this.lies = new Lies(core, plan.seed, this.servers, this.signatures);
    this.transport = new Transport(core, this.executor, this.network, this.connections, this.lies);
    this.outbox = new Outbox(core, this.executor, this.transport);
    this.timers = new TimerService(core, this.executor);
    this.work = new WorkService(core, this.executor);
    this.lifecycle = new Lifecycle(core, this.executor, this.network, this.outbox, this.timers);
    this.termination = new Termination(core, this.executor, this.lifecycle, this.network, this.connections);
    this.hardware = new HardwareFaults(core, this.lifecycle, this.timers);
    this.serviceManager = new ServiceManager(core);
    const own: Listener[] = this.connections === null ? [this.membership] : [this.membership, this.connections];
    own.push(this.serviceManager.listener());
    core.feeds = new FeedTable([...own, ...plan.listeners(this)]);
    for (const machine of core.machines) this.watchDisk(machine);
    plan.direct?.(core);
  }

  private executorHooks(): ExecutorHooks {
    return {
      createHost: (machine) => createHost(machine, this, this.core),
      fireDeferred: () => this.fireDeferred(),
      sendReset: (from, to, refused) => this.termination.sendReset(from, to, refused),
      closeConnections: (machine) => this.termination.closeConnections(machine, this.transport),
    };
  }

  /** Creates a machine. Clients and services have drift-free clocks and instant disks. */
  private build(node: NodePlan, id: NodeId, isServer: boolean): Machine {
    const { seed, clocks, disk } = this.plan;
    if (!isServer && node.sendsTimestamps !== true) return new Machine(id, node, seed, 0, 0, true);
    const isAlike = clocks.offset.min === clocks.offset.max && clocks.drift.min === clocks.drift.max;
    // Avoid seeding a random stream if possible, because seeding takes as long as building the rest of the node.
    const random = isAlike ? () => 0 : randomStream(seed, `clock ${node.name}`);
    const offset = clocks.offset.quantile(random());
    if (!isServer) return new Machine(id, node, seed, 0, offset, true);
    const drift = clocks.drift.quantile(random());
    const machine = new Machine(id, node, seed, drift, offset, disk.sync.max === 0);
    machine.disk.health.writesBack = disk.writeback !== false;
    machine.disk.health.watchesMappings = disk.watchMappings === true;
    machine.disk.health.sizeBytes = disk.size ?? undefined;
    return machine;
  }

  private watchDisk({ id, name, disk: { journal } }: Machine): void {
    const { core } = this;
    journal.freeze = core.freeze;
    if (core.freeze !== null || core.hashPayloads) {
      journal.strict = (value) => {
        core.freeze?.(value);
        if (core.hashPayloads) core.note({ write: value, by: name });
      };
    }
    if (core.feeds.hasWriteListeners) journal.watcher = new DiskFeeds(id, core.feeds);
  }

  // --- Event loop ---

  /**
   * Starts every process, either immediately or at its start time, unless a fault keeps it down. Call this only once.
   */
  start(): void {
    for (const machine of this.core.machines)
      if (!this.isStartingUp || machine.plan.startsFirst) this.startNode(machine);
  }

  /** Makes the present moment time 0, and starts the remaining processes. Returns how long the start-up took. */
  endStartUp(): Microseconds {
    assert(this.isStartingUp, 'a run has only one time 0');
    const { machines, time } = this.core;
    this.isStartingUp = false;
    this.originUs = time;
    for (const client of this.clients) if (client >= this.servers.length) machines[client]!.clock.zeroAt(time);
    for (const machine of machines) if (!machine.plan.startsFirst) this.startNode(machine);
    return time;
  }

  private startNode(machine: Machine): void {
    this.serviceManager.admit(machine);
    const delay = this.startOf(machine);
    if (delay > 0) {
      machine.downHolds += 1;
      this.core.push(nodeEvent(this.core.time + delay, START, machine.id));
    }
    const phase = this.plan.phases?.[machine.id];
    if (phase?.origin === 'epoch') shiftClock(machine.clock, phase, this.plan.seed, machine.name);
    if (machine.downHolds > 0) return;
    if (phase?.origin === 'start') this.bootEarly(machine, phase);
    else this.executor.boot(machine);
  }

  /** Starts a server's timers before time 0. What it sends leaves at time 0, so the start-up is not delayed. */
  private bootEarly(machine: Machine, phase: TimerPhase): void {
    const leadUs = drawLead(phase, this.plan.seed, machine.name);
    // A user's class may take 0 for "never", or use the time as an index, so only its periodic timers start early.
    const earlyUs = phase.periods === undefined ? leadUs : 0;
    machine.clock.shift(-earlyUs);
    this.executor.boot(machine);
    machine.clock.shift(earlyUs);
    this.timers.catchUp(machine, { ...phase, leadUs });
  }

  /** @internal */
  programPhaseOf({ id, name }: Machine): DrawnPhase | null {
    const phase = this.plan.phases?.[id];
    if (phase?.origin !== 'program') return null;
    return { ...phase, leadUs: drawLead(phase, this.plan.seed, name) };
  }

  private startOf({ id, name }: Machine): Microseconds {
    const { start, seed, servers } = this.plan;
    if (start === undefined || start.max === 0 || id >= servers.length) return 0;
    return Math.round(start.quantile(randomStream(seed, `start ${name}`)()));
  }

  /** Removes the next event due by `until` and advances time to it. Returns undefined if no event is due. */
  next(until: Microseconds): SimulationEvent | undefined {
    const { core } = this;
    for (;;) {
      const event = core.queue.pop(until + this.originUs);
      if (event === undefined) return undefined;
      if (event.kind === TIMEOUT ? !this.timers.isDue(event) : event.kind === MOVED) continue;
      // The time of the run stays at 0 during a start-up, whatever the engine's time is.
      assert(event.time >= core.time || this.isStartingUp, TIME_NEVER_DECREASES);
      core.time = event.time;
      this.current = event;
      if (core.hashPayloads) core.effects.length = 0;
      return event;
    }
  }

  /**
   * Processes the events that are due by `endUs` or `horizon.nextEnd`, whichever is earlier. Any event may change
   * `horizon.nextEnd`.
   * @returns true if it stopped after `most` events, or false if no more events are due
   */
  run(endUs: Microseconds, horizon: { readonly nextEnd: Microseconds }, pace: EventGuard, most: number): boolean {
    for (let done = 0; done < most; done += 1) {
      const event = this.next(Math.min(endUs, horizon.nextEnd));
      if (event === undefined) return false;
      pace.check(event.time, this);
      this.deliver(event);
    }
    return true;
  }

  /** Processes one event. */
  deliver(event: SimulationEvent): void {
    switch (event.kind) {
      case DELIVERY:
        this.transport.arrive(event);
        break;
      case TIMEOUT:
        this.timers.expire(event);
        break;
      case SYNC:
        this.outbox.syncEnds(event);
        break;
      case FAULT:
        this.core.count(event, event.scheduleIndex);
        this.plan.onFault?.(event.scheduleIndex);
        break;
      case DISCONNECT:
        this.connections!.expire(event);
        break;
      case WORK:
        this.work.done(event);
        break;
      case RESET:
      case SHUTDOWN:
      case EXIT:
        this.termination.deliver(event);
        break;
      case START:
        this.core.count(event, event.node);
        this.lifecycle.start(event);
        this.plan.onStart?.();
        break;
    }
  }

  /** Advances virtual time, so that the caller can act between two events. */
  advanceTo(time: Microseconds): void {
    assert(time >= this.now(), TIME_NEVER_DECREASES);
    this.core.time = time + this.originUs;
  }

  /** Ends the run at the given time and notifies the listeners. */
  end(at: Microseconds): void {
    assert(at >= this.now(), TIME_NEVER_DECREASES);
    this.core.time = Math.round(at) + this.originUs;
    this.core.feeds.onEnd();
  }

  /** Returns the number of events so far, keyed by the name of the listener callback that receives them. */
  eventCounts(): ReadonlyMap<string, number> {
    return this.core.feeds.eventCounts([...this.transport.types.items()].reduce((sum, { sent }) => sum + sent, 0));
  }

  /** Returns the user's programs that run on a node. A server's driver follows the server. */
  programsOf(node: NodeId): readonly Program[] {
    const { process, host } = this.core.machines[node]!;
    return process === null ? [] : (host?.programs ?? []);
  }

  /** Stops every process. This method is always called, regardless of how the run ended. */
  stop(): void {
    for (const { process } of this.core.machines) process?.onStop?.();
  }

  /**
   * Queues a fault schedule entry, which is passed to `onFault`. If `first` is true, it precedes other events due at
   * that time.
   */
  schedule(at: Microseconds, scheduleIndex: number, first = false): void {
    // Round the time, because one floating-point value would make V8 box the `time` field of every event.
    const time = Math.round(at) + this.originUs;
    const event = nodeEvent(time, FAULT, scheduleIndex);
    this.core[first ? 'pushFirst' : 'push'](event);
  }

  /** Fires a fault schedule entry when the current handler returns, or immediately if no handler is running. */
  fireAfterHandler(scheduleIndex: number): void {
    this.core.deferred.push(scheduleIndex);
    if (this.core.active === null) this.fireDeferred();
  }

  /**
   * Fires a fault schedule entry before the running program's next system call. A preemptible program ends the handler
   * first. Any other program runs on, and if the fault has ended its process, its further actions are discarded.
   */
  fireAfterCall(scheduleIndex: number): void {
    this.core.deferred.push(scheduleIndex);
    if (!this.core.active?.programs.some(({ isPreemptible }) => isPreemptible)) this.fireDeferred();
  }

  /** Whether one of the node's handlers is running. */
  isRunning(node: NodeId): boolean {
    const { host, doomed } = this.core.machines[node]!;
    return host?.isOpen === true || doomed;
  }

  isPreemptible(node: NodeId): boolean {
    return this.core.machines[node]!.host?.programs.some(({ isPreemptible }) => isPreemptible) === true;
  }

  hasFileSystem(node: NodeId): boolean {
    return this.core.machines[node]!.disk.fileStore !== null;
  }

  fireDeferred(): void {
    for (const scheduleIndex of this.core.deferred.splice(0)) {
      this.core.hash.fold(scheduleIndex);
      this.plan.onFault?.(scheduleIndex);
    }
  }

  // --- Fault injection ---

  /** Increments the number of faults that keep the node down. The first such fault kills the process. */
  crash(node: NodeId): void {
    this.lifecycle.crash(node);
  }

  /** Decrements the number of faults that keep the node down. The process restarts when the count reaches zero. */
  restart(node: NodeId): void {
    this.lifecycle.restart(node);
  }

  /** @internal Postpones any start of these nodes until an action is complete. */
  withoutStarting(nodes: readonly NodeId[], action: () => void): void {
    this.lifecycle.withoutStarting(nodes, action);
  }

  /** Like `crash`, but also replaces the disk with an empty disk or the latest backup. */
  crashWithDisk(node: NodeId, exchange: 'empty' | 'backup'): void {
    this.lifecycle.crashWithDisk(node, exchange);
  }

  /** Installs a release on the node, which takes effect at its next start. */
  deploy(node: NodeId, version: DeployedVersion): void {
    this.lifecycle.deploy(node, version);
  }

  /** Rolls back a release. Returns false if it is not installed on the node. */
  withdraw(node: NodeId, deployment: number): boolean {
    return this.lifecycle.withdraw(node, deployment);
  }

  /** Ends the process and restarts it after a delay. A user's program is stopped gracefully, and any other node crashes. */
  restartAfter(node: NodeId, delay: Microseconds, isGraceful = false): void {
    const machine = this.core.machines[node]!;
    if (machine.plan.service === undefined && !isGraceful) {
      this.lifecycle.restartAfter(node, delay);
      return;
    }
    this.termination.stop(node, DEFAULT_GRACE_US);
    this.serviceManager.restartAfterEnd(machine, delay);
  }

  /** @internal */
  get deployments(): Deployments {
    return this.lifecycle.deployments;
  }

  /** Starts a command beside a node's program, as soon as no handler is running and the node is not paused. */
  runCommand(node: NodeId, command: OperatorCommand): void {
    const machine = this.core.machines[node]!;
    if (machine.process?.queueCommand?.(command) !== true) return;
    this.core.tookEffect('command-started');
    this.lifecycle.wake(machine);
  }

  /** Increments the number of faults that keep the node paused. */
  pause(node: NodeId): void {
    this.lifecycle.pause(node);
  }

  /**
   * Decrements the number of faults that keep the node paused. The node processes its backlog when the count reaches
   * zero.
   */
  resume(node: NodeId): void {
    this.lifecycle.resume(node);
  }

  /** Increments the number of faults that block a directed link. */
  block(from: NodeId, to: NodeId): void {
    this.network.block(from, to, 1);
  }

  /** Decrements the number of faults that block a directed link. */
  unblock(from: NodeId, to: NodeId): void {
    this.network.block(from, to, -1);
  }

  /** Makes the node's next crash preserve a random prefix of its unsynced writes. */
  tearNextCrash(node: NodeId): void {
    this.core.machines[node]!.torn = true;
  }

  /** Adds a degradation to a directed link. */
  degrade(from: NodeId, to: NodeId, degradation: Degradation): void {
    this.changeLink(from, to, () => this.network.degrade(from, to, degradation, this.core.time));
  }

  restoreLink(from: NodeId, to: NodeId, degradation: Degradation): void {
    this.changeLink(from, to, () => this.network.link(from, to).restore(degradation));
  }

  /** If a change moves the departures of queued packets, the sender's operating system revises its timers. */
  private changeLink(from: NodeId, to: NodeId, change: () => void): void {
    const { queue } = this.network.link(from, to);
    const machine = this.core.machines[from]!;
    const before = queue.wait;
    change();
    if (before === 0 || queue.wait === before || machine.process === null) return;
    const outdated = machine.system?.rescaleQueue?.(to, queue.wait / before) ?? [];
    for (const { name, id } of outdated) this.timers.set(machine, name, 0, id);
  }

  /** Sends a message from outside any handler, for example to generate background load. */
  inject(from: NodeId, to: NodeId, message: Message): void {
    this.transport.handsOver = false;
    this.transport.leave(from, to, message);
  }

  /** Runs a method of a running node as a handler, between two events. */
  call(node: NodeId, method: string, argument: unknown): void {
    this.executor.handle(this.core.machines[node]!, method, argument);
  }

  /** Sends a node an invalid operator request for a membership change. The node must reject it. */
  requestInvalidChange(node: NodeId, request: Reconfigure & { readonly change: 'add' | 'remove' }): void {
    this.core.report(node, { kind: 'must-refuse', change: request.change, members: [request.node] });
    this.inject(node, node, request);
  }

  /** Installs an interceptor that sees messages of one type before they leave, after that, or on arrival. */
  intercept(type: Message['type'], moment: 'leaving' | 'left' | 'arriving', interceptor: Interceptor): void {
    const slots = { leaving: 'onLeaving', left: 'onLeft', arriving: 'onArriving' } as const;
    this.transport.types.of(type)[slots[moment]] = interceptor;
  }

  // --- Read-only view ---

  /** The trace hash, which is equal for identical runs. */
  get hash(): RollingHash {
    return this.core.hash;
  }

  /** The hash of payloads and effects, if `hashPayloads` is set. */
  get payloads(): RollingHash {
    return this.core.payloads;
  }

  /** The effects of the current event so far, if `hashPayloads` is set. */
  get effects(): readonly unknown[] {
    return this.core.effects;
  }

  /** The number of deliveries, timeouts, syncs and faults so far. */
  get events(): number {
    return this.core.events;
  }

  /** The number of queued events. */
  get pending(): number {
    return this.core.queue.size;
  }

  /** The host whose handler is running or has thrown an exception. */
  get active(): ProcessHost | null {
    return this.core.active;
  }

  now(): Microseconds {
    return this.isStartingUp ? 0 : this.core.time - this.originUs;
  }

  get members(): readonly NodeId[] {
    return this.membership.members;
  }

  get membersAndLearners(): readonly NodeId[] {
    return this.membership.membersAndLearners;
  }

  nameOf(node: NodeId): string {
    return this.core.machines[node]?.name ?? `node ${String(node)}`;
  }

  isUp(node: NodeId): boolean {
    return this.core.machines[node]!.isUp;
  }

  /** Whether the node's program has exited by itself, and no fault has restarted it since. */
  hasQuit(node: NodeId): boolean {
    return this.core.machines[node]!.hasQuit;
  }

  isDown(node: NodeId): boolean {
    return this.core.machines[node]!.process === null;
  }

  /** @internal */
  isYetToStart(node: NodeId): boolean {
    const { incarnation, downHolds } = this.core.machines[node]!;
    return incarnation === 0 && downHolds === 0;
  }

  /** @internal */
  isStopping(node: NodeId): boolean {
    return this.core.machines[node]!.shutdown !== null;
  }

  /** How long the node's latest process has run. A start-up before time 0 does not count. */
  uptimeOf(node: NodeId): Microseconds {
    return Math.min(this.now(), this.core.time - this.core.machines[node]!.startedUs);
  }

  isPaused(node: NodeId): boolean {
    return this.core.machines[node]!.pauseHolds > 0;
  }

  hasLied(node: NodeId): boolean {
    return this.core.machines[node]!.hasLied;
  }

  isLying(node: NodeId): boolean {
    return this.lies.lyingSince(node) !== null;
  }

  lyingSince(node: NodeId): Microseconds | null {
    return this.lies.lyingSince(node);
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return from !== to && (this.network.touched(from, to)?.blocks ?? 0) > 0;
  }

  /** Whether a link delivers messages in the order in which they were sent. */
  isFifo(from: NodeId, to: NodeId): boolean {
    return this.plan.link(from, to).fifo;
  }

  hasUnsyncedWrites(node: NodeId): boolean {
    return this.core.machines[node]!.disk.journal.unsynced > 0;
  }

  heldFor(node: NodeId): Microseconds {
    const machine = this.core.machines[node]!;
    if (!machine.isUp || machine.doomed || machine.stalledSync !== null || machine.shutdown !== null)
      return Number.POSITIVE_INFINITY;
    return Math.max(0, machine.slowSyncEnds - this.core.time);
  }

  silentFor(from: NodeId, to: NodeId): Microseconds {
    return from === to ? 0 : (this.network.touched(from, to)?.silentFor(this.core.time) ?? 0);
  }

  roleOf(node: NodeId): string {
    this.inspections += 1;
    return this.core.machines[node]!.role;
  }

  plays(node: NodeId, role: string): boolean {
    return this.core.machines[node]!.plan.plays?.includes(role) ?? false;
  }

  /** @internal */
  peersOf(node: NodeId): readonly NodeId[] {
    const roleOf = (server: NodeId) => this.core.machines[server]!.plan.role;
    return this.servers.filter((server) => roleOf(server) === roleOf(node));
  }

  /** @internal */
  optionsOf(node: NodeId): object {
    const { plan, versions } = this.core.machines[node]!;
    return optionsOf(plan.options, versions) as object;
  }

  epochOf(node: NodeId): number {
    return this.core.machines[node]!.epoch;
  }

  diskOf(node: NodeId): NodeDisk {
    this.inspections += 1;
    return this.core.machines[node]!.disk;
  }

  statusOf(node: NodeId): Status | null {
    this.inspections += 1;
    const { process, copies } = this.core.machines[node]!;
    const status = process?.status() ?? null;
    // Copy the status, so that a property that stores it does not see the node's later changes.
    return copies ? copyOf(status, SILENT) : status;
  }

  /**
   * Returns the timers that the node has set. `deadline` is in engine time and is valid only while the timer is
   * `active`.
   */
  timersOf(node: NodeId): readonly Readonly<Pick<Timer, 'name' | 'active' | 'deadline'>>[] {
    return this.core.machines[node]!.timers;
  }

  /** @internal Returns the node's active timers, including those that have a key. */
  pendingTimersOf(node: NodeId): readonly PendingTimer[] {
    return this.core.machines[node]!.activeTimers.map(({ name, about, deadline }) => ({ name, about, deadline }));
  }

  sent(type: Message['type']): number {
    return this.transport.types.of(type).sent;
  }
}
