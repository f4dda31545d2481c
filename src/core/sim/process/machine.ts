import { NodeDisk } from '../disk/node-disk.ts';
import type { ReservedSyncs } from '../disk/reserved-syncs.ts';
import type { SimulationEvent, Timer } from '../events/event.ts';
import { Fifo, type Linked } from '../events/fifo.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { Interception } from '../network/message-types.ts';
import type { Handler, Process } from '../node.ts';
import type { NodePlan } from '../node-plan.ts';
import { type RandomStream, randomStream } from '../random/random.ts';
import { NodeClock } from '../time/clock.ts';
import { Stopwatch } from '../time/stopwatch.ts';
import type { DeployedVersion } from './deployed-version.ts';
import type { EventLoop } from './event-loop.ts';
import type { OperatingSystem, ProcessEnd } from './operating-system.ts';
import type { ProcessHost } from './process-host.ts';
import type { Workload } from './workload.ts';

/** A message that is held until the sender's earlier writes are durable. */
export class HeldMessage implements Linked<HeldMessage> {
  readonly to: NodeId;
  readonly message: Message;
  /** The number of writes that must be durable before the message is sent. */
  readonly barrier: number;
  /** True if the sender has since learned that the connection on which it sent this message is broken. */
  isOrphaned = false;
  next: HeldMessage | null = null;

  constructor(to: NodeId, message: Message, barrier: number) {
    this.to = to;
    this.message = message;
    this.barrier = barrier;
  }
}

/** A graceful stop in progress. */
export interface Shutdown {
  /** The time at which the process is killed if it has not yet exited. */
  readonly deadline: Microseconds;
  /** How many writes must be durable before the process exits; null until it asks to exit. */
  barrier: number | null;
}

/**
 * The engine's state for one node across all its incarnations, including both persistent state (disk, clock) and
 * volatile state.
 */
export class Machine {
  readonly id: NodeId;
  readonly name: string;
  readonly plan: NodePlan;
  /** See `NodePlan.copies`. */
  readonly copies: boolean;
  readonly disk: NodeDisk;
  clock: NodeClock;
  random: RandomStream;
  private readonly seed: string;
  private diskStream: RandomStream | null = null;
  faultStream: RandomStream | null = null;
  /** The role that the node last announced, and its epoch. */
  role: string;
  epoch = 0;
  /** The number of faults that keep the node down, and the number that keep it paused. */
  downHolds = 0;
  pauseHolds = 0;
  /** The number of times the process has started. */
  incarnation = 0;
  /** The time of the latest start. */
  startedUs: Microseconds = 0;
  /** The running process and its host, or null while the node is down. */
  process: Process | null = null;
  host: ProcessHost | null = null;
  /** A cache of the running process's handlers, indexed by message type. */
  handlers: (Handler | undefined)[] = [];
  timers: Timer[] = [];
  /** Timers that have an `about` key, indexed by name and key. The map is created on first use. */
  timersAbout: Map<string | number, Timer> | null = null;
  /** The process's running and queued jobs. This object is created on first use. */
  work: Workload | null = null;
  /** This field is null unless the process has set a service time. */
  eventLoop: EventLoop | null = null;
  /** This field is null unless the process is shutting down gracefully. */
  shutdown: Shutdown | null = null;
  /** True if the process has ended on its own, which counts as one of the `downHolds`. */
  hasQuit = false;
  /** True from the moment at which a stopping node calls `exit` until its writes are durable. No handler runs meanwhile. */
  hasExited = false;
  /** True if the process has been killed or stopped since it last started. */
  hasClosedPorts = false;
  /** How many of the `downHolds` also keep the host without power. */
  powerCuts = 0;
  /**
   * The data that the host still delivers on behalf of the last process that ended. Every connection reset carries this
   * data.
   */
  orphanedSockets: Message | null = null;
  /** How the running process will end if it is ended now. */
  ending: ProcessEnd = 'crash';
  previousEnd: ProcessEnd | null = null;
  /** The node's operating system, or null if no process has requested it since the last crash. */
  system: OperatingSystem | null = null;
  /** The duration of a new job is multiplied by the product of these factors. */
  readonly slowFactors: number[] = [];
  /** If set, the disk is replaced with an empty disk or the latest backup when the process crashes. */
  exchange: 'empty' | 'backup' | null = null;
  /** The versions installed on this node, in deployment order. */
  readonly versions: DeployedVersion[] = [];
  /**
   * The outgoing messages that are waiting for writes to become durable, ordered by the last write that each one waits
   * for.
   */
  outbox = new Fifo<HeldMessage>();
  /** The messages that a pause stopped before they left. `caught` is set if an interceptor has already seen one. */
  unsent: { readonly to: NodeId; readonly message: Message; readonly caught: Interception | null }[] = [];
  /** The events that arrived while the node was paused, in order. */
  backlog: SimulationEvent[] = [];
  /**
   * True if a crash fault fired during the current handler. The handler's remaining effects are discarded, and the
   * process crashes when the handler returns.
   */
  doomed = false;
  /** The number of disk faults that keep the node down after a failed write or sync. */
  diskHolds = 0;
  /** The sync completion event that a stalled disk is holding back. */
  stalledSync: SimulationEvent | null = null;
  /** The completion time of the latest sync that a slow disk delayed. */
  slowSyncEnds: Microseconds = 0;
  /** The time at which the latest sync is due to end. */
  syncEnds: Microseconds = 0;
  /** @internal Null until the process has called a blocking sync. */
  reservedSyncs: ReservedSyncs | null = null;
  /** @internal Runs from the start of the latest sync, and stands still while the disk is stalled. */
  readonly syncStopwatch = new Stopwatch();
  /** True if the next crash preserves a random prefix of the unsynced writes. */
  torn = false;
  /** True if the node has been Byzantine at any time in the run, so its reports cannot be trusted. */
  hasLied = false;
  /** True if a sync completed while the node was paused. */
  missedSync = false;

  constructor(id: NodeId, plan: NodePlan, seed: string, drift: number, offset: number, instantDisk: boolean) {
    this.id = id;
    this.name = plan.name;
    this.plan = plan;
    this.copies = plan.copies === true;
    this.role = plan.role;
    this.disk = new NodeDisk(instantDisk);
    this.clock = new NodeClock(drift, offset);
    this.random = randomStream(seed, `node ${plan.name}`);
    this.seed = seed;
  }

  /** The random stream for sync durations. The stream is created lazily because clients never use it. */
  get diskRandom(): RandomStream {
    this.diskStream ??= randomStream(this.seed, `disk ${this.name}`);
    return this.diskStream;
  }

  /**
   * The lazily created random stream for faults on this node. Faults use a separate stream so that injecting them does
   * not change the node's other random values.
   */
  get faultRandom(): RandomStream {
    this.faultStream ??= randomStream(this.seed, `faults on ${this.name}`);
    return this.faultStream;
  }

  get slowness(): number {
    return this.slowFactors.reduce((product, factor) => product * factor, 1);
  }

  /** Whether an incoming or outgoing message, or the timer of this name, has to wait until the process resumes. */
  postpones(input: Message | string): boolean {
    return this.pauseHolds > 0 && this.system?.handlesWhilePaused?.(input) !== true;
  }

  /** True if the host is up without its process, and therefore answers messages with resets. */
  get refusesConnections(): boolean {
    return this.hasClosedPorts && this.powerCuts === 0;
  }

  /** The timers that are set, including those that have a key. */
  get activeTimers(): Timer[] {
    return [...this.timers, ...(this.timersAbout?.values() ?? [])].filter(({ active }) => active);
  }

  get isUp(): boolean {
    return this.process !== null && this.pauseHolds === 0;
  }
}
