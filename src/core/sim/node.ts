import type { DiskDamage } from './disk/disk-health.ts';
import type { Disk } from './disk/disk-types.ts';
import type { DiskDevice, FileStore } from './disk/file-store.ts';
import type { LateResponse, SecondResponse } from './listening/listener.ts';
import type { Observation } from './listening/observation.ts';
import type { Message, Microseconds, NodeId, Timeouts } from './message.ts';
import type { NodeFact, ProgramFailure } from './process/node-facts.ts';
import type { OperatingSystem, ProcessEnd } from './process/operating-system.ts';
import type { OperatorCommand, Program } from './process/programs.ts';
import type { OperationReporter } from './process/reported-operations.ts';
import type { Tape } from './process/tape.ts';
import type { Distribution } from './random/distribution.ts';
import type { Signed } from './signatures.ts';
import type { DrawnPhase } from './time/timer-phase.ts';
import type { Status } from './world.ts';

/** A node's only interface to the simulation. Each incarnation of each node has its own host. */
export interface Host {
  readonly id: NodeId;
  /** All servers, including this one. */
  readonly nodes: readonly NodeId[];
  /**
   * The servers that are cluster members at the start of the run. All servers are initial members unless a fault adds
   * members later.
   */
  readonly initialMembers: readonly NodeId[];
  readonly disk: Disk;
  readonly options: unknown;
  nodesOf(role: string): readonly NodeId[];
  /** Returns a node's name, as scenarios and reports use it. */
  nodeName?(node: NodeId): string;
  now(): Microseconds;
  wallClock(): Microseconds;
  random(): number;
  send(to: NodeId, message: Message): void;
  sendUnforced(to: NodeId, message: Message): void;
  setTimer(name: string, delayUs: Microseconds, about?: string | number): void;
  cancelTimer(name: string, about?: string | number): void;
  observe(observation: Observation): void;
  /** Reports an observation once the node's earlier writes are durable. A crash before then discards it. */
  observeWhenDurable?(observation: Observation): void;
  mark(name: string): void;
  /** Reports a probable error in the protocol's code. The warning does not affect the run. */
  warn?(message: string): void;
  /** @internal Adds a fact to the result, without affecting the run. */
  reportFact?(fact: NodeFact): void;
  /** @internal Tells the checkers of a response that a client no longer waits for. */
  reportLate?(response: LateResponse): void;
  /** @internal Tells the checkers of a further response to a request. */
  reportSecondResponse?(response: SecondResponse): void;
  /**
   * Adds an external program's standard error to the trace, without changing the trace hash. `read` returns the new
   * lines, and is called only if the run is being recorded. `format` rewrites a line for timelines.
   */
  stderr?(read: () => readonly string[], format?: (line: string) => string): void;
  /** Reports that the main function of an async program has finished. The report does not affect the run. */
  finishesMain?(): void;
  /** Reports that a user's program has exited by itself with code 0. The report does not affect the run. */
  finishesProgram?(threadException?: string | null): void;
  /** @internal Reports that a program was ended before it could exit with the nonzero code that it had set. */
  losesExitCode?(code: number): void;
  /** Reports that a user's program accepts requests. The report does not affect the run. */
  serves?(): void;
  /** @internal Returns the phase of the program's periodic timers. Only a server's first process can have one. */
  programPhase?(): DrawnPhase | null;
  /** @internal Reports the promise jobs and the loop iterations of an async program. The report does not affect the run. */
  computed?(jobs: number, iterations: number): void;
  /** Reports that a native program has loaded a real executable or library. The report does not affect the run. */
  loadsCode?(path: string): void;
  /** @internal Returns the tape for the native program that is starting, if the run has one. */
  nextTape?(): Tape | null;
  /** @internal Lets reports inspect a user's program until this process ends. */
  runsProgram?(program: Program): void;
  /** Whether the running handler has triggered a fault that takes effect when the handler returns. */
  hasPendingFault?(): boolean;
  /** @param lacksEpoch true if the node gave no epoch, so that `epoch` only orders the leaders */
  becomes(role: string, epoch: number, lacksEpoch?: boolean): void;
  /**
   * Ends the process as soon as its writes are durable. This method has no effect until `onShutdownSignal` has been
   * called.
   */
  exit?(): void;
  /**
   * Ends the process as soon as its writes are durable, although no fault is stopping it. The node stays down until a
   * fault restarts it.
   */
  quit?(): void;
  /** @internal Like `quit`, but the node starts again after a delay. `failure` describes the exit if the program failed. */
  quitAndRestart?(delayUs: Microseconds, failure: ProgramFailure | null): void;
  /** @internal Called when a program exits with a failure. If a disk error waives that, restarts the node and returns true. */
  restartsAfterDiskError?(failure: ProgramFailure): boolean;
  /** @internal Returns null unless the node is one of the scenario's clients. */
  operationReporter?(): OperationReporter | null;
  /** The number of times that the node has started, which is 1 for its first process. */
  readonly incarnation?: number;
  /** @internal How the node's previous process ended, or null for its first process. */
  readonly previousEnd?: ProcessEnd | null;
  /** @internal Returns the node's operating system, which is created on first use and again after each crash. */
  operatingSystem?<System extends OperatingSystem>(create: () => System): System;
  /**
   * Returns the time at which everything sent to a node so far will have left the queue of a rate-limited link. Returns
   * the current time if nothing is queued, and null if the time is unknown because messages are waiting for a sync.
   */
  departureTime?(to: NodeId): Microseconds | null;
  /** @internal Returns the send buffer of a rate-limited link, oldest message first, or null if it is empty. */
  untransmitted?(to: NodeId): readonly Message[] | null;
  /** @internal Returns the factor by which `slow` lengthens work that starts now. */
  slowness?(): number;
  /** @internal Returns the options with which a server is deployed, for settings that a whole cluster knows. */
  deployedOptions?(server: NodeId): unknown;
  /** @internal Returns the file system on the node's disk, which is created on first use. */
  fileStore?<Store extends FileStore>(create: (device: DiskDevice) => Store): Store;
  /**
   * Makes each later message of these types occupy the process for a randomly drawn service time. Other messages and
   * timers wait during that time.
   */
  setServiceTime?(types: readonly string[], serviceTime: Distribution): void;
  work(name: string, durationUs: Microseconds, argument: unknown): boolean;
  openWork(): number;
  sign<Content>(content: Content): Signed<Content>;
  signedBy(signed: Signed<unknown>): NodeId | null;
}

/** A method of a process that handles one kind of event. */
export type Handler = (this: unknown, from?: unknown, message?: unknown) => unknown;

/** The engine's view of a running node. Message and timer handlers are looked up by name. */
export interface Process {
  onStart(): void;
  onDurable?(): void;
  onCorruption?(damage: DiskDamage): void;
  onDisconnect?(peer: NodeId): void;
  /** @param notice a `ResetNotice`, if the peer has `orphanedSockets` */
  onConnectionReset?(peer: NodeId, notice?: Message): void;
  /**
   * Returns the data that the operating system still delivers to peers after the process is killed or exits. This
   * method must have no side effects.
   */
  orphanedSockets?(): Message;
  onShutdownSignal?(): void;
  /**
   * Queues SIGKILL for the node's own processes with this name, and returns whether there is one. The timer `Signal`
   * then expires.
   */
  queueKill?(name: string): boolean;
  /** @internal Queues a command, and returns whether the node can run one. The timer `Signal` then expires. */
  queueCommand?(command: OperatorCommand): boolean;
  /** Whether the process waits for a time on the wall clock. If so, a jump of that clock makes `Signal` expire. */
  watchesWallClock?(): boolean;
  /** If defined, handles all messages instead of the per-type handlers. */
  onAnyMessage?(from: NodeId, message: Message): void;
  /** Called when the process crashes or the run ends. Actions taken in this callback do not affect the simulation. */
  onStop?(): void;
  /** Called when the process is paused or resumed, so that it can manage resources outside the simulation. */
  onPause?(): void;
  onResume?(): void;
  status(): Status;
}

/**
 * The base class for protocol nodes. An instance lives from a start to a crash. A restart creates a new instance on the
 * same disk, so volatile state is always lost. Each handler takes one event and produces an ordered list of effects
 * (sends, writes, timers and observations). Fields must be plain data (numbers, strings, booleans, arrays, plain
 * objects, Map, Set) or disk handles, so that a node can be cloned, compared and displayed.
 *
 * @typeParam Sends the messages that the node sends, including replies to clients
 * @typeParam Options the values of the protocol's options
 */
export abstract class Node<Sends extends Message = never, Options = unknown> implements Process {
  protected readonly host: Host;
  /** Persistent storage that survives crashes. */
  protected readonly disk: Disk;
  /** This node's ID. */
  protected readonly id: NodeId;
  /** All servers in order, including this one and any that will be added later. */
  protected readonly nodes: readonly NodeId[];
  /** The servers that are members at the start, in order. Other servers are idle until they are added. */
  protected readonly initialMembers: readonly NodeId[];
  /** The other servers. */
  protected readonly peers: readonly NodeId[];
  /** The parsed values of the protocol's options. Durations are in microseconds, and fractions range from 0 to 1. */
  protected readonly options: Options;

  constructor(host: Host) {
    this.host = host;
    this.disk = host.disk;
    this.id = host.id;
    this.nodes = host.nodes;
    this.initialMembers = host.initialMembers;
    this.peers = host.nodes.filter((node) => node !== host.id);
    this.options = host.options as Options;
  }

  /** Called when the process starts, including after a crash. */
  onStart(): void {}

  /** Called when a sync completes and earlier writes are durable, before the messages that waited for them are sent. */
  onDurable?(): void;

  /**
   * Called before `onStart` for each corrupted file. A node without this method stays down until its disk is replaced.
   */
  onCorruption?(damage: DiskDamage): void;

  /**
   * Called when a connection breaks because a message was lost or the peer crashed. Unacknowledged messages may or may
   * not have arrived, and later messages use a new connection. This callback runs only if the protocol's `links` are
   * connections.
   */
  onDisconnect?(peer: NodeId): void;

  /**
   * Called when a `kill` or `stop` fault ends a peer's process, or when the peer's host refuses a message. The peer may
   * already have restarted.
   */
  onConnectionReset?(peer: NodeId): void;

  /**
   * Called when a `stop` fault asks the process to shut down. The process keeps running until it calls
   * `this.host.exit()` or the grace period expires. A node without this method exits immediately.
   */
  onShutdownSignal?(): void;

  /** If defined, handles all messages instead of the per-type handlers. */
  onAnyMessage?(from: NodeId, message: Message): void;

  /**
   * Called when the process crashes or the run ends. Use it to release resources outside the simulation. Actions taken
   * here do not affect the simulation.
   */
  onStop?(): void;

  /**
   * Called when the process is paused or resumed. Like `onStop`, these hooks are for resources outside the simulation.
   */
  onPause?(): void;
  onResume?(): void;

  /** Returns a snapshot of the node's state as plain data, for failure reports. */
  status(): Status {
    return {};
  }

  /** Returns the servers that have a fixed role, or the service with this name. */
  protected nodesOf(role: string): readonly NodeId[] {
    return this.host.nodesOf(role);
  }

  /** Returns the monotonic local time, which advances at the rate of the node's clock. */
  protected now(): Microseconds {
    return this.host.now();
  }

  /** Returns the node's wall-clock time, which may be offset from true time and may jump. */
  protected wallClock(): Microseconds {
    return this.host.wallClock();
  }

  /** Returns a uniform random number in [0, 1) from the node's own seeded stream. */
  protected random(): number {
    return this.host.random();
  }

  /** Draws a value from a distribution. Durations are whole microseconds. */
  protected draw(distribution: Distribution): number {
    const { min, max } = distribution;
    if (min > max) this.host.warn?.(`a node draws from ${min} to ${max}; the lower bound of uniform() must come first`);
    return distribution.quantile(this.host.random());
  }

  /** Sends a message as soon as this node's earlier writes are durable. */
  protected send(to: NodeId, message: Sends): void {
    this.host.send(to, message);
  }

  /** Sends a message to every other server, as `send` does. */
  protected broadcast(message: Sends): void {
    const { peers } = this;
    for (let index = 0; index < peers.length; index += 1) this.host.send(peers[index]!, message);
  }

  /** Sends a message immediately, without waiting for earlier writes to become durable. */
  protected sendUnforced(to: NodeId, message: Sends): void {
    this.host.sendUnforced(to, message);
  }

  /**
   * Sets a timer in local time, replacing any earlier deadline. A timer named `Election` calls `onElectionTimeout`, and
   * it is a compile error if that method is missing.
   *
   * @param about a key such as a request, round or peer. Timers with the same name and different keys run
   * independently, and the handler receives the key, as in `onRetryTimeout(about)`.
   */
  protected setTimer<K extends string>(
    this: Node<Sends, Options> & Timeouts<K>,
    name: K,
    delayUs: Microseconds,
    about?: string | number,
  ): void {
    this.host.setTimer(name, delayUs, about);
  }

  /** Cancels a timer. This method does nothing if the timer is not set. */
  protected cancelTimer(name: string, about?: string | number): void {
    this.host.cancelTimer(name, about);
  }

  /**
   * Starts a job that takes simulated time. For example, `work('Served', …, job)` calls `onServedTimeout(job)` when it
   * finishes. The protocol's `capacity` limits the number of concurrent jobs, and additional jobs are queued.
   *
   * @returns false if the job was rejected because the queue is full
   */
  protected work<K extends string, Argument = undefined>(
    this: Node<Sends, Options> & Timeouts<K, Argument>,
    name: K,
    durationUs: Microseconds,
    argument?: Argument,
  ): boolean {
    return this.host.work(name, durationUs, argument);
  }

  /** Returns the number of running and queued jobs. */
  protected openWork(): number {
    return this.host.openWork();
  }

  /** Signs plain data as this node. No other node can forge the signature, even a Byzantine one. */
  protected sign<Content>(content: Content): Signed<Content> {
    return this.host.sign(content);
  }

  /** Returns the signer, or null if the signature does not match the content and the claimed signer. */
  protected signedBy(signed: Signed<unknown>): NodeId | null {
    return this.host.signedBy(signed);
  }

  /**
   * Reports an observation to properties, metrics and traces. Reporting an observation never changes the node's
   * behavior.
   */
  protected observe(observation: Observation): void {
    this.host.observe(observation);
  }

  /** Records that a coverage point was reached. A scenario can use `sometimes` to require that the point is reached. */
  protected mark(name: string): void {
    this.host.mark(name);
  }

  /** Records a value, such as a queue length, for a metric that the protocol defines with `defineMetrics`. */
  protected measure(name: string, value: number): void {
    this.host.observe({ kind: 'measure', name, value });
  }

  /** Announces the node's current role. Fault targets, properties and metrics depend on the announced role. */
  protected becomes(role: string, held: { readonly epoch: number }): void {
    // JavaScript callers may omit the epoch if their protocol has none.
    this.host.becomes(role, held?.epoch ?? 0);
  }
}

/**
 * The data that a peer receives with a connection reset: the result of the ended process's `orphanedSockets`, plus
 * details of the reset.
 */
export interface ResetNotice extends Message {
  /** The message that the host refused, if the reset responds to one. */
  readonly refused?: Message;
  /** Whether a new process started while the reset was in flight. */
  readonly hasRestarted: boolean;
}
