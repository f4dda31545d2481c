import { DescriptorTable } from '../../os/descriptors.ts';
import * as C from '../abi/constants.ts';
import type { Description } from '../descriptions/description.ts';
import type { FileNode } from '../files/nodes.ts';
import { LIMITS } from '../limits.ts';
import { Memory } from '../memory.ts';
import type { Delivery, TracedThread } from '../tracer.ts';
import { AsynchronousWork } from './asynchronous-work.ts';
import type { Kernel } from './kernel.ts';
import type { Timer, Wait } from './scheduler.ts';
import type { Action, Signal } from './signals.ts';

/** Handles a system call. It returns the call's result, or `BLOCKED`. */
export type Call = (thread: Thread, a: number, b: number, c: number, d: number, e: number, f: number) => number;

/** The process on whose behalf a path is resolved, and its thread if it has one yet. */
export type Caller = Pick<Thread, 'kernel' | 'process'> & { readonly id?: number };

export interface AioContext {
  /** The number of events that the program has asked for, which counts towards the node's limit. */
  readonly requested: number;
  readonly capacity: number;
  inFlight: number;
  /** The events that the program has not collected yet. */
  readonly completed: Uint8Array[];
}

export class Process {
  readonly id: number;
  readonly startedNs: number;
  /** Null for the first process, and for one whose parent has ended. */
  parent: Process | null = null;
  group: number;
  session: number;
  threads: Thread[] = [];
  descriptors = new DescriptorTable<Description>(LIMITS.descriptors);
  directory: FileNode;
  umask = 0o022;
  /** The soft and hard limits that differ from "unlimited". */
  limits = new Map<number, readonly [number, number]>([
    [C.RLIMIT_STACK, [8 * 2 ** 20, C.RLIM_INFINITY]],
    [C.RLIMIT_CORE, [0, C.RLIM_INFINITY]],
    [C.RLIMIT_NOFILE, [LIMITS.descriptors, LIMITS.descriptors]],
  ]);
  /** The values that prctl only stores, by the option that sets them. */
  settings = new Map<number, number>();
  executable: FileNode | null = null;
  args: readonly string[] = [];
  variables: readonly string[] = [];
  /** How many programs the process has executed. */
  execs = 0;
  /** Caches the keys of private futexes, because formatting an address is slow. */
  readonly futexKeys = new Map<number, string>();
  actions = new Map<number, Action>();
  readonly pending: Signal[] = [];
  /** The POSIX timers by ID, and the alarm under -1. */
  readonly timers = new Map<number, Timer>();
  /** The contexts of io_setup, by address. */
  readonly aioContexts = new Map<number, AioContext>();
  readonly aioWork = new AsynchronousWork();
  /** The signal that the process gets when its parent ends. */
  deathSignal = 0;
  /** The signal that the parent gets when this process ends. */
  exitSignal = C.SIGCHLD;
  isStopped = false;
  /** The wait status of a stop or continuation that the parent has not yet collected. */
  change: number | null = null;
  /** The wait status, once the process has ended. */
  status: number | null = null;
  /** The virtual time for which its threads have run. */
  cpuNs = 0;

  constructor(id: number, startedNs: number, directory: FileNode) {
    this.id = id;
    this.startedNs = startedNs;
    this.group = id;
    this.session = id;
    this.directory = directory;
  }
}

export class Thread {
  readonly kernel: Kernel;
  readonly process: Process;
  id: number;
  name: string;
  real: TracedThread;
  memory: Memory;
  wait: Wait | null = null;
  hasEnded = false;
  readonly pending: Signal[] = [];
  /** The signal mask of the call in progress, such as ppoll. */
  callMask: bigint | null = null;
  /** The signal whose handler runs when the thread resumes. */
  delivering: Delivery | null = null;
  /** The address that is cleared when the thread ends. */
  clearsAt = 0;
  /** The list of robust mutexes that the thread holds. */
  robustList = 0;
  /** The settings of sched(7). `cpus` is null while the thread may use all processors. */
  readonly scheduling = { nice: 0, policy: C.SCHED_OTHER, priority: 0, cpus: null as bigint | null };
  lastCall = -1;
  /** How many times in a row the thread has repeated its last system call. */
  repeats = 0;
  /** How many turns in a row the thread has spent reading the clock. */
  polls = 0;
  /** The writes to the log since the thread last waited. */
  logWrites = 0;

  constructor(kernel: Kernel, process: Process, real: TracedThread, id: number, name: string) {
    this.kernel = kernel;
    this.process = process;
    this.id = id;
    this.name = name;
    this.real = real;
    this.memory = new Memory(real);
    process.threads.push(this);
  }

  /** Returns the description of one of the process's descriptors, or fails with EBADF. */
  at(fd: number): Description {
    return this.process.descriptors.get(fd);
  }
}
