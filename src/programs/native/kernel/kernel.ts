import { rethrowIfInternal } from '../../../core/base/assert.ts';
import { drawIndex, type RandomStream } from '../../../core/sim/random/random.ts';
import { LimitExceeded } from '../../os/errno.ts';
import type { Storage } from '../../os/fs/storage.ts';
import type { Sockets } from '../../os/net/sockets.ts';
import { NotSimulatedError } from '../../shared/errors.ts';
import * as C from '../abi/constants.ts';
import type { UnixSocket } from '../descriptions/unix-socket.ts';
import { E, resultOf } from '../errno.ts';
import { Files } from '../files/files.ts';
import { Locks } from '../files/locks.ts';
import { Mappings } from '../files/mappings.ts';
import type { FileNode } from '../files/nodes.ts';
import { LIMITS } from '../limits.ts';
import { type SharedClock, type Software, STOP, type TracedThread, type Tracer } from '../tracer.ts';
import { Futexes } from './futexes.ts';
import { Gaps, type Survived } from './gaps.ts';
import { endProcess } from './lifecycle.ts';
import { BLOCKED, Scheduler } from './scheduler.ts';
import type { Segments } from './segments.ts';
import { interrupt, type Signal, sendSignal, takeSignal } from './signals.ts';
import { type Call, Process, Thread } from './tasks.ts';

/** The virtual time that one system call takes. A loop of calls that never block therefore still lets time pass. */
const NS_PER_CALL = 500;
/** A thread that has only read the clock for this many turns is waiting for a time, which then passes in larger steps. */
const BUSY_WAIT = { polls: 5000, stepNs: 1_000_000 };

/** What the kernel of one node is built from. */
export interface KernelParts {
  readonly hostName: string;
  readonly cpus: number;
  /** Whether threads may stall at system calls. */
  readonly stalls: boolean;
  /** Process IDs start above this number. */
  readonly firstId: number;
  readonly random: RandomStream;
  readonly storage: Storage;
  readonly sockets: Sockets;
  readonly tracer: Tracer;
  readonly software: Software;
  readonly survived: Survived;
  readonly segments: Segments;
  /** Returns the handler of a call by its number. */
  readonly handlerOf: (number: number) => Call;
  /** Called between the turns of threads. Returns false if nothing may run any more. */
  readonly continues: () => boolean;
  /** Whether a fault must take effect before any thread runs again. */
  readonly isPreempted: () => boolean;
  /** Called for each installed file that a program executes, or maps as code. */
  readonly onLoad: (path: string) => void;
  /** Whether the status with which a process is ending becomes that of the node. */
  readonly endsNode: (process: Process) => boolean;
  readonly onBusyWait: (thread: Thread) => void;
  readonly onProcessEnd: (process: Process) => void;
}

/** The processes of one node, and everything that they share. */
export class Kernel {
  readonly parts: KernelParts;
  readonly clock: SharedClock = { ns: 0, wallOffsetUs: 0 };
  /** Includes the ended processes that their parents have not yet waited for. */
  readonly processes = new Map<number, Process>();
  readonly gaps: Gaps;
  readonly locks = new Locks();
  readonly scheduler: Scheduler;
  readonly futexes: Futexes;
  readonly files: Files;
  readonly mappings: Mappings;
  /** The bound Unix sockets, by the inode of their path or by their abstract name. */
  readonly unixSockets = new Map<object | string, UnixSocket>();
  /**
   * The threads of the process whose failure has ended the node, starting with the one that was running. The real
   * process is kept, so that it can be inspected.
   */
  failed: readonly Thread[] = [];
  private lastId: number;

  constructor(parts: KernelParts) {
    this.parts = parts;
    this.lastId = parts.firstId;
    this.gaps = new Gaps(parts.survived);
    const { continues, isPreempted } = parts;
    const steps = { step: (thread: Thread) => this.guardedStep(thread), finish, interrupt, continues, isPreempted };
    this.scheduler = new Scheduler(this.clock, parts.random, steps, parts.stalls);
    this.futexes = new Futexes(this.scheduler);
    this.files = new Files(this);
    this.mappings = new Mappings(this);
  }

  /** Linux waits for the direct transfers of a file, from any process, before it truncates the file or allocates space. */
  finishDirectTransfers(file: FileNode): void {
    for (const process of this.processes.values()) process.aioWork.finish(this, file);
  }

  randomBytes(count: number): Uint8Array {
    const words = new Uint32Array(Math.ceil(count / 4));
    for (let index = 0; index < words.length; index += 1) words[index] = drawIndex(this.parts.random, 2 ** 32);
    return new Uint8Array(words.buffer, 0, count);
  }

  get threads(): readonly Thread[] {
    return [...this.processes.values()].flatMap(({ threads }) => threads).filter(({ hasEnded }) => !hasEnded);
  }

  /** The events that the contexts of all processes have reserved with io_setup. */
  get aioEvents(): number {
    const contexts = [...this.processes.values()].flatMap(({ aioContexts }) => [...aioContexts.values()]);
    return contexts.reduce((sum, { requested }) => sum + requested, 0);
  }

  /** @throws LimitExceeded if the node cannot have another thread or process */
  requireRoom(): void {
    if (this.processes.size >= LIMITS.processes) throw new LimitExceeded(`has more than ${LIMITS.processes} processes`);
    if (this.threads.length >= LIMITS.threads) throw new LimitExceeded(`has more than ${LIMITS.threads} threads`);
  }

  addProcess(directory: Process['directory']): Process {
    const process = new Process(++this.lastId, this.clock.ns, directory);
    this.processes.set(process.id, process);
    return process;
  }

  addThread(process: Process, real: TracedThread, name: string): Thread {
    const thread = new Thread(this, process, real, process.threads.length === 0 ? process.id : ++this.lastId, name);
    this.scheduler.add(thread);
    return thread;
  }

  signal(process: Process, signal: Signal): void {
    sendSignal(process, signal);
  }

  onProcessEnd(process: Process): void {
    this.gaps.onEnded(process);
    this.files.watches.onLeft(process.directory);
    this.parts.onProcessEnd(process);
  }

  /** No code of the user's runs in this process during a step, so an exception is never the program's failure. */
  private guardedStep(thread: Thread): void {
    try {
      this.step(thread);
    } catch (error) {
      rethrowIfInternal(error);
      if (error instanceof LimitExceeded) throw error;
      throw new NotSimulatedError(`met an error in the simulator: ${(error as Error).stack ?? JSON.stringify(error)}`);
    }
  }

  /** Runs a thread up to its next stop, and handles that stop. */
  private step(thread: Thread): void {
    const { clock, scheduler } = this;
    const { process, real } = thread;
    takeSignal(thread);
    if (thread.hasEnded || process.isStopped) return;
    const { delivering } = thread;
    const startNs = clock.ns;
    thread.delivering = null;
    thread.callMask = null;
    let stop = real.resume(clock, delivering);
    while (stop > 0) {
      const action = process.actions.get(stop);
      if (action === undefined || action.handler <= C.SIG_IGN) {
        endProcess(process, stop);
        return;
      }
      if (action.flags & C.SA_RESETHAND) process.actions.delete(stop);
      stop = real.resume(clock, stop);
    }
    clock.ns += NS_PER_CALL;
    process.cpuNs += clock.ns - startNs;
    if (stop !== STOP.stillSpins) scheduler.releaseSpinning();
    const { storage } = this.parts;
    if (storage.watchesMappings) this.mappings.collectFromDisk();
    if (stop === STOP.call) this.handleCall(thread);
    else if (stop === STOP.polls) this.handlePolling(thread);
    else scheduler.spin(thread);
    while (storage.afterCall.length > 0) storage.afterCall.shift()!();
  }

  private handlePolling(thread: Thread): void {
    this.scheduler.isYielding = true;
    thread.polls += 1;
    if (thread.polls === BUSY_WAIT.polls) this.parts.onBusyWait(thread);
    if (thread.polls >= BUSY_WAIT.polls) this.clock.ns += BUSY_WAIT.stepNs;
  }

  private handleCall(thread: Thread): void {
    const { real } = thread;
    // The return from a handler is not trapped, so it may have unblocked a signal that must be handled first.
    if (takeSignal(thread) !== null) real.repeatCall();
    if (thread.hasEnded || thread.delivering !== null) return;
    const { call } = real;
    const number = call[0]!;
    thread.repeats = number === thread.lastCall ? thread.repeats + 1 : 0;
    thread.lastCall = number;
    thread.polls = 0;
    let result: number;
    try {
      result = this.parts.handlerOf(number)(thread, call[1]!, call[2]!, call[3]!, call[4]!, call[5]!, call[6]!);
    } catch (error) {
      result = resultOf(error);
    }
    if (result === E.EMFILE && thread.process.descriptors.limit === LIMITS.descriptors)
      this.gaps.refuse(thread.process, `more than ${LIMITS.descriptors} open descriptors`, result);
    if (result !== BLOCKED && !thread.hasEnded) finish(thread, result);
  }

  /** Kills the real processes. This has no effect on the simulation. */
  release(): void {
    for (const { threads } of this.processes.values()) threads[0]?.real.kill();
    this.failed[0]?.real.kill();
    this.mappings.release();
    this.parts.segments.suspend();
  }
}

function finish(thread: Thread, result: number): void {
  thread.real.setResult(result);
  if (thread.delivering === null) thread.callMask = null;
}
