import { type CopyWatcher, copyOf, OF_ENGINE } from '../copy.ts';
import type { Core } from '../core.ts';
import { CopyingDisk } from '../disk/copying-disk.ts';
import type { Disk } from '../disk/disk-types.ts';
import type { DiskDevice, FileStore } from '../disk/file-store.ts';
import type { LateResponse, SecondResponse } from '../listening/listener.ts';
import type { Observation } from '../listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { Distribution } from '../random/distribution.ts';
import type { Signed } from '../signatures.ts';
import type { DrawnPhase } from '../time/timer-phase.ts';
import { withWarnings } from '../warnings.ts';
import { optionsOf } from './deployed-version.ts';
import { EventLoop } from './event-loop.ts';
import type { HostServices } from './host-services.ts';
import type { Machine } from './machine.ts';
import type { NodeFact, ProgramFailure } from './node-facts.ts';
import type { OperatingSystem, ProcessEnd } from './operating-system.ts';
import type { ProcessHost } from './process-host.ts';
import type { Program } from './programs.ts';
import type { OperationReporter } from './reported-operations.ts';
import { RESTART_DELAY_US } from './service-manager.ts';
import type { Tape } from './tape.ts';

/**
 * The interface between one incarnation of a node and the engine. The host can be used only while one of the node's
 * handlers is running.
 */
export class LocalHost implements ProcessHost, CopyWatcher {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly initialMembers: readonly NodeId[];
  readonly disk: Disk;
  readonly options: unknown;
  isOpen = false;
  private readonly copies: boolean;
  private readonly machine: Machine;
  private readonly simulation: HostServices;
  private readonly core: Core;
  private byRole: Map<string, readonly NodeId[]> | null = null;
  readonly programs: Program[] = [];
  operationsInFlight: ReadonlyMap<number, number> | null = null;
  private readonly heldObservations: { readonly observation: Observation; readonly barrier: number }[] = [];

  /** @param identity the node ID that the process believes it has */
  constructor(machine: Machine, simulation: HostServices, core: Core, identity = machine.id) {
    this.id = identity;
    this.copies = machine.copies;
    this.machine = machine;
    this.simulation = simulation;
    this.core = core;
    this.nodes = this.isolated(simulation.servers);
    this.initialMembers = this.isolated(simulation.membership.initial);
    this.disk = this.copies ? new CopyingDisk(machine.disk, this) : machine.disk;
    const options = optionsOf(machine.plan.options, machine.versions);
    this.options = this.copies ? ownOptions(options as object) : options;
  }

  isolated<T>(value: T): T {
    return this.copies ? copyOf(value, this) : value;
  }

  get [OF_ENGINE](): true {
    return true;
  }

  cannotCopy(what: string): void {
    this.warn(`${what} cannot be copied, so nodes and disks will refer to the same object. Send and store only data`);
  }

  nodesOf(role: string): readonly NodeId[] {
    this.byRole ??= new Map();
    let nodes = this.byRole.get(role);
    if (nodes === undefined) {
      const { servers, services } = this.simulation;
      nodes = [...servers, ...services].filter((node) => this.simulation.plays(node, role));
      this.byRole.set(role, nodes);
    }
    // Return a copy, because the caller may sort or modify the list.
    return nodes.slice();
  }

  nodeName(node: NodeId): string {
    return this.simulation.nameOf(node);
  }

  now(): Microseconds {
    return this.machine.clock.localAt(this.core.time);
  }

  wallClock(): Microseconds {
    return this.now() + this.machine.clock.offset;
  }

  random(): number {
    if (!this.isOpen) this.isMuted();
    return this.machine.random();
  }

  send(to: NodeId, message: Message): void {
    if (!this.isOpen && this.isMuted()) return;
    if (typeof message !== 'object' || message === null)
      throw new Error(invalidMessageError(this.machine.name, message));
    const { outbox } = this.simulation;
    // The largest messages tend to go to a peer that is cut off, because it falls ever further behind.
    const needsCopy = this.copies && !outbox.discards(this.machine, to, message);
    outbox.send(this.machine, to, needsCopy ? copyOf(message, this) : message);
  }

  sendUnforced(to: NodeId, message: Message): void {
    if (!this.isOpen && this.isMuted()) return;
    this.simulation.transport.send(this.machine, to, this.isolated(message));
  }

  departureTime(to: NodeId): Microseconds | null {
    const { machine, core } = this;
    const link = this.simulation.network.touched(machine.id, to);
    if (!link?.queue.isLimited) return this.now();
    return machine.outbox.first === null ? machine.clock.localAt(core.time + link.queue.wait) : null;
  }

  untransmitted(to: NodeId): readonly Message[] | null {
    const { network } = this.simulation;
    return network.hasRates ? (network.touched(this.machine.id, to)?.queue.untransmitted ?? null) : null;
  }

  slowness(): number {
    return this.machine.slowness;
  }

  deployedOptions(server: NodeId): unknown {
    const { plan, versions } = this.core.machines[server]!;
    return optionsOf(plan.options, versions);
  }

  setTimer(name: string, delayUs: Microseconds, about?: string | number): void {
    if (!this.isOpen && this.isMuted()) return;
    this.simulation.timers.set(this.machine, name, delayUs, about);
  }

  cancelTimer(name: string, about?: string | number): void {
    if (!this.isOpen) this.isMuted();
    this.simulation.timers.cancel(this.machine, name, about);
  }

  work(name: string, durationUs: Microseconds, argument: unknown): boolean {
    if (!this.isOpen && this.isMuted()) return true;
    return this.simulation.work.take(this.machine, name, durationUs, argument);
  }

  openWork(): number {
    const { work } = this.machine;
    return work === null ? 0 : work.busy + work.waiting;
  }

  exit(): void {
    if (!this.isOpen && this.isMuted()) return;
    this.simulation.termination.exit(this.machine);
  }

  quit(): void {
    if (!this.isOpen && this.isMuted()) return;
    this.simulation.termination.quit(this.machine);
  }

  quitAndRestart(delayUs: Microseconds, failure: ProgramFailure | null): void {
    if (!this.isOpen && this.isMuted()) return;
    const { machine, simulation } = this;
    // The start-up is not measured, so a growing delay costs nothing, and limits the attempts of a broken program.
    const backoff = simulation.isStartingUp ? machine.incarnation * machine.incarnation : 1;
    machine.downHolds += 1;
    simulation.termination.quit(machine);
    simulation.serviceManager.restartAfterEnd(machine, backoff * delayUs, failure?.message);
    if (failure !== null) this.reportWaiver('restarted', 'its restart policy', failure);
    else {
      const message = `${machine.name} exited without an error, and its restart policy started it again`;
      this.reportFact({ kind: 'restarted', property: `exit of ${machine.name}`, message });
    }
  }

  restartsAfterDiskError(failure: ProgramFailure): boolean {
    const { machine, simulation } = this;
    if (!machine.disk.health.waivesExit) return false;
    if (machine.doomed) return true;
    simulation.termination.kill(machine.id);
    machine.ending = 'exited';
    simulation.serviceManager.restartAfterEnd(machine, RESTART_DELAY_US);
    this.reportWaiver('excused-exit', "'may-exit'", failure);
    if (machine.disk.health.waivesExit === 'in doubt') {
      const message =
        `'may-exit' may have excused ${machine.name} wrongly: an update succeeded between its disk error and its ` +
        'exit, but the traffic does not show which server completed it. Give each client one operation at a time';
      this.reportFact({ kind: 'excused-exit', property: 'may-exit', message });
    }
    return true;
  }

  /** Each cause is reported, so that a harmless exit cannot hide another. */
  private reportWaiver(kind: NodeFact['kind'], waiver: string, { message, cause }: ProgramFailure): void {
    const { name } = this.machine;
    const property = cause ?? `restart of ${name}`;
    this.reportFact({ kind, property, message: `${name} failed, and ${waiver} started it again: ${message}` });
  }

  operationReporter(): OperationReporter | null {
    const { clients, programs } = this.simulation;
    const index = clients.indexOf(this.machine.id);
    if (index < 0) return null;
    const inFlight = new Map<number, number>();
    this.operationsInFlight = inFlight;
    return {
      newProcess: (name) => {
        // Checkers find the client of a process by the remainder.
        const process = index + clients.length * programs.clientProcesses.size;
        programs.clientProcesses.set(process, name ?? String(process));
        return process;
      },
      report: (observation) => {
        if (!this.isOpen && this.isMuted()) return;
        if (observation.kind === 'invoke') inFlight.set(observation.process, observation.sequence);
        else inFlight.delete(observation.process);
        this.observe(observation);
      },
    };
  }

  get incarnation(): number {
    return this.machine.incarnation;
  }

  get previousEnd(): ProcessEnd | null {
    return this.machine.previousEnd;
  }

  operatingSystem<System extends OperatingSystem>(create: () => System): System {
    this.machine.system ??= create();
    return this.machine.system as System;
  }

  fileStore<Store extends FileStore>(create: (device: DiskDevice) => Store): Store {
    const { machine, core, simulation } = this;
    return machine.disk.mount(create, {
      now: () => core.time,
      isEnding: () => machine.doomed,
      onError: () => core.tookEffect('io-error'),
      reserveSync: () => machine.clock.localAt(simulation.executor.reserveSync(machine)),
      reservedSyncUs: () => machine.reservedSyncs?.totalUs ?? 0,
      workedSyncUs: () => machine.syncStopwatch.elapsedAt(core.time),
    });
  }

  setServiceTime(types: readonly string[], serviceTime: Distribution): void {
    if (!this.isOpen && this.isMuted()) return;
    this.machine.eventLoop = new EventLoop(this.core, this.machine, types, serviceTime);
  }

  sign<Content>(content: Content): Signed<Content> {
    return this.simulation.signatures.sign(this.machine.id, content);
  }

  signedBy(signed: Signed<unknown>): NodeId | null {
    return this.simulation.signatures.signerOf(signed);
  }

  observe(observation: Observation): void {
    if (!this.isOpen && this.isMuted()) return;
    this.core.report(this.machine.id, this.isolated(observation));
  }

  observeWhenDurable(observation: Observation): void {
    if (!this.isOpen && this.isMuted()) return;
    const { forced, durable } = this.machine.disk.journal;
    if (forced <= durable) this.core.report(this.machine.id, this.isolated(observation));
    else this.heldObservations.push({ observation: this.isolated(observation), barrier: forced });
  }

  releaseObservations(): void {
    const { heldObservations: held, machine } = this;
    // An observation may trigger a fault that crashes the node.
    while (held.length > 0 && held[0]!.barrier <= machine.disk.journal.durable && machine.host === this)
      this.core.report(machine.id, held.shift()!.observation);
  }

  warn(message: string): void {
    this.simulation.warnings = withWarnings(this.simulation.warnings, [message]);
  }

  reportFact(fact: NodeFact): void {
    this.simulation.facts.add(fact);
  }

  reportLate(response: LateResponse): void {
    if (!this.isOpen && this.isMuted()) return;
    this.core.feeds.onLate(this.machine.id, this.isolated(response));
  }

  reportSecondResponse(response: SecondResponse): void {
    if (!this.isOpen && this.isMuted()) return;
    this.core.feeds.onSecondResponse(this.machine.id, this.isolated(response));
  }

  runsProgram(program: Program): void {
    this.programs.push(program);
  }

  hasPendingFault(): boolean {
    return this.core.deferred.length > 0;
  }

  programPhase(): DrawnPhase | null {
    return this.machine.incarnation === 1 ? this.simulation.programPhaseOf(this.machine) : null;
  }

  serves(): void {
    this.simulation.programs.servers.add(this.machine.id);
    this.simulation.serviceManager.reach(this.machine.id, 'listening');
  }

  computed(jobs: number, iterations: number): void {
    this.simulation.programs.jobs += jobs;
    this.simulation.programs.iterations += iterations;
  }

  loadsCode(path: string): void {
    this.simulation.programs.loadedCode.add(path);
  }

  nextTape(): Tape | null {
    return this.simulation.programs.nextTape?.(this.machine.id) ?? null;
  }

  finishesProgram(threadException: string | null = null): void {
    if (threadException !== null) this.simulation.programs.threadExceptions.set(this.machine.id, threadException);
    this.finishesMain();
    this.simulation.programs.exited.add(this.machine.id);
  }

  losesExitCode(code: number): void {
    this.simulation.programs.lostExitCodes.set(this.machine.id, code);
  }

  finishesMain(): void {
    this.simulation.programs.finishedMains.add(this.machine.id);
    this.simulation.serviceManager.reach(this.machine.id, 'finish');
  }

  stderr(read: () => readonly string[], format?: (line: string) => string): void {
    const { feeds } = this.core;
    if (!feeds.readsStderr || this.machine.doomed) return;
    for (const text of read()) feeds.onStderr(this.machine.id, format?.(text) ?? text, text);
  }

  mark(name: string): void {
    this.observe({ kind: 'mark', name });
  }

  becomes(role: string, epoch: number, lacksEpoch = false): void {
    if (!this.isOpen && this.isMuted()) return;
    this.machine.role = role;
    this.machine.epoch = epoch;
    this.core.report(
      this.machine.id,
      lacksEpoch ? { kind: 'role', role, epoch, lacksEpoch } : { kind: 'role', role, epoch },
    );
  }

  /** Returns true if the node crashed during the current handler, in which case its remaining effects are discarded. */
  private isMuted(): boolean {
    // The fault that crashed this node may also have restarted others, whose handlers have reset `core.active`.
    if (this.machine.doomed && this.machine.host === this) return true;
    if (this.core.active !== this) this.refuse();
    return false;
  }

  private refuse(): never {
    throw new Error(outsideHandlerError(this.machine.name));
  }
}

/**
 * Copies the options, including any arrays. Other object values are shared, because they are distributions and models,
 * which have no state.
 */
function ownOptions(options: object): object {
  return Object.fromEntries(
    Object.entries(options).map(([name, value]) => [name, Array.isArray(value) ? [...value] : value]),
  );
}

function invalidMessageError(name: string, message: unknown): string {
  return `${name} sent ${String(message)}: expected an object with a type, such as { type: 'Ping' }`;
}

function outsideHandlerError(name: string): string {
  return `${name} acted outside its handlers, probably from a real timer, a promise or an async function. Use setTimer and synchronous handlers.`;
}
