import { readFileSync } from 'node:fs';
import { userCode } from '../../../../io/process-state.ts';
import { LimitExceeded } from '../../../os/errno.ts';
import * as C from '../../abi/constants.ts';
import { SharedRanges } from '../../files/shared-ranges.ts';
import { bitOf } from '../../kernel/signals.ts';
import { LIMITS, USER_ID } from '../../limits.ts';
import { placeInWords } from '../../stacks.ts';
import {
  type Delivery,
  type Mapping,
  type NativeFrame,
  type SharedClock,
  STOP,
  type TracedThread,
} from '../../tracer.ts';
import { backtrace, LoadedCode } from '../inspection/backtrace.ts';
import type { DumpedThread } from '../inspection/core-file.ts';
import { hasRandomAddresses, peakResidentBytes } from './address-space.ts';
import { type Loop, SIGTRAP, Stepper, TICK } from './busy-loops.ts';
import { Layout } from './layout.ts';
import { get64, SYS, set64 } from './linux.ts';
import { MemoryCalls } from './memory-calls.ts';
import { EVENT, Ptrace, R, REGISTER_WORDS } from './ptrace.ts';
import { replaceRandomDevice } from './random-device.ts';
import { GADGET, GADGET_ADDRESS, POLLS, RETURN, SHARED, SHARED_BYTES } from './shared-pages.ts';
import type { Supervisor } from './supervisor.ts';

const ARGUMENTS = [R.di, R.si, R.dx, R.r10, R.r8, R.r9];
/** A timer interrupts each process after this much real computation. The program never sees the timer's signal. */
const TICK_US = 20_000;
/** Linux would have let other threads run many times during a computation of this length. */
const STARVATION_US = 1_000_000;
/** Tracing raises these signals. If one of them were blocked, Linux would remove the program's handler for it. */
const NEVER_BLOCKED = bitOf(SIGTRAP) | bitOf(C.SIGSEGV) | bitOf(C.SIGSYS) | bitOf(TICK);
/** Trapping CPUID slows every context switch, so it lasts only while new code is likely to probe the processor. */
const CPUID_STOPS = 20_000;
/** The simulated kernel implements the other flags. */
const REAL_CLONE_FLAGS =
  C.CLONE_VM | C.CLONE_FS | C.CLONE_FILES | C.CLONE_SIGHAND | C.CLONE_THREAD | C.CLONE_SYSVSEM | C.CLONE_SETTLS;
/** Roughly as many calls on memory as the supervisor performs during one tick. */
const MEMORY_CALLS_PER_TICK = 1000;
const STOPS_PER_HEARTBEAT = 16;

interface RealProcess {
  /** In the order of their creation. Linux keeps the first thread until the process ends. */
  readonly threads: Tracee[];
  /** The number of stops for which CPUID is still trapped. */
  cpuidStops: number;
  hasStarvedThreads?: boolean;
  readonly provenLoops: Set<string>;
  readonly shared: SharedRanges;
}

/** One real thread under ptrace. */
export class Tracee implements TracedThread {
  readonly call = new Float64Array(7);
  private readonly supervisor: Supervisor;
  private readonly thread: Ptrace;
  private readonly process: RealProcess;
  /** The registers with which the thread will resume. */
  private readonly registers = new Int32Array(REGISTER_WORDS);
  private readonly memoryCalls: MemoryCalls;
  private trapsCpuid = false;
  private stops = 0;
  /** The ticks since the simulated kernel last resumed the thread. */
  private ticks = 0;
  /** The bit of SIGSYS, if the program has asked to block that signal. */
  private pretendedMask = 0n;
  private loop: Loop | null = null;

  private constructor(supervisor: Supervisor, thread: Ptrace, process: RealProcess) {
    this.supervisor = supervisor;
    this.thread = thread;
    this.process = process;
    this.memoryCalls = new MemoryCalls(
      thread.pid,
      this.inject.bind(this),
      process.shared,
      supervisor.choosesAddresses!,
    );
    process.threads.push(this);
  }

  /**
   * Prepares a program that has not yet executed an instruction. Returns 'again' if it must be started once more, and
   * 'refused' if Linux does not let its addresses repeat.
   */
  static started(supervisor: Supervisor, thread: Ptrace, random: Uint8Array): Tracee | 'again' | 'refused' {
    supervisor.choosesAddresses ??= hasRandomAddresses(thread.pid);
    const tracee = new Tracee(supervisor, thread, {
      threads: [],
      cpuidStops: CPUID_STOPS,
      provenLoops: new Set(),
      shared: new SharedRanges(),
    });
    tracee.load();
    tracee.set(R.ax, 0);
    const layout = supervisor.choosesAddresses ? new Layout(thread, tracee.get(R.sp)) : null;
    if (layout?.collides) {
      tracee.kill();
      return 'again';
    }
    tracee.mapSharedPages();
    if (layout !== null && !tracee.moveTo(layout)) {
      tracee.kill();
      return 'refused';
    }
    tracee.startTicks();
    tracee.replaceAuxiliaryVector(random);
    return tracee;
  }

  /** The code for injected calls is in those pages, so this one call borrows the program's entry point. */
  private mapSharedPages(): void {
    const { thread } = this;
    const entry = this.get(R.ip);
    const original = Buffer.from(thread.read(entry, GADGET.length)!);
    thread.poke(entry, GADGET);
    const protection = C.PROT_READ | C.PROT_WRITE | C.PROT_EXEC;
    this.inject(SYS.mmap, [SHARED, SHARED_BYTES, protection, C.MAP_SHARED | C.MAP_FIXED, 0, 0], entry);
    thread.poke(entry, original);
  }

  private moveTo(layout: Layout): boolean {
    const stack = layout.apply(this.inject.bind(this), (bytes) => this.supervisor.shared.scratch(bytes));
    if (stack === null) return false;
    this.set(R.ip, layout.moved(this.get(R.ip)));
    this.set(R.sp, stack);
    return true;
  }

  /** Installs the virtual clock, and replaces what Linux has told the program about the real machine. */
  private replaceAuxiliaryVector(random: Uint8Array): void {
    const { thread } = this;
    const stack = this.get(R.sp);
    const put = (at: number, value: number) =>
      thread.write(at, new Uint8Array(BigUint64Array.of(BigInt(value)).buffer));
    let at = stack + 8 * (thread.readWord(stack)! + 2);
    while (thread.readWord(at) !== 0) at += 8;
    for (at += 8; thread.readWord(at) !== 0; at += 16) {
      const type = thread.readWord(at)!;
      if (type === C.AT_SYSINFO_EHDR) put(at + 8, SHARED);
      else if (type === C.AT_RANDOM) thread.write(thread.readWord(at + 8)!, random);
      else if (type === C.AT_EXECFN) put(at + 8, thread.readWord(stack + 8)!);
      else if (type >= C.AT_UID && type <= C.AT_EGID) put(at + 8, USER_ID);
    }
  }

  get shared(): SharedRanges {
    return this.process.shared;
  }

  private get(register: number): number {
    return get64(this.registers, register);
  }

  private set(register: number, value: number): void {
    set64(this.registers, register, value);
  }

  private load(words = this.thread.getRegisters()): void {
    const { registers } = this;
    for (let index = 0; index < REGISTER_WORDS; index += 1) registers[index] = words[index]!;
  }

  /** Copies the saved registers to the supervisor's buffer. The call number -1 makes Linux skip the trapped call. */
  private stage(): Int32Array {
    const { words } = this.supervisor.linux;
    words.set(this.registers);
    set64(words, R.call, -1);
    return words;
  }

  /** Starts a real system call in the thread. Returns at the end of the call, or at an event that interrupts it. */
  private enter(number: number, args: readonly number[], gadget = GADGET_ADDRESS): number {
    const { thread } = this;
    const words = this.stage();
    set64(words, R.ip, gadget);
    set64(words, R.bx, number);
    for (let index = 0; index < 6; index += 1) set64(words, ARGUMENTS[index]!, args[index] ?? 0);
    for (;;) {
      const event = thread.proceedWithRegisters(0);
      if (event === EVENT.call ? get64(words, R.call) === RETURN : event !== EVENT.other && event !== TICK)
        return event;
    }
  }

  /** Makes the thread execute a real system call, and returns its result. The saved registers do not change. */
  private inject(number: number, args: readonly number[], gadget?: number): number {
    this.expect(this.enter(number, args, gadget), EVENT.call);
    return get64(this.supervisor.linux.words, R.di);
  }

  private expect(event: number, expected: number): void {
    if (event === EVENT.gone && expected !== EVENT.gone)
      throw new LimitExceeded('was killed from outside the simulation, perhaps because this machine ran out of memory');
    if (event !== expected) throw new Error(`a traced thread stopped with status ${this.thread.status.toString(16)}`);
  }

  private startTicks(): void {
    const timer = new Uint8Array(Int32Array.of(0, 0, TICK_US, 0, 0, 0, TICK_US, 0).buffer);
    this.inject(SYS.setitimer, [1, this.supervisor.shared.scratch(timer)]);
  }

  resume(clock: SharedClock, signal: Delivery | number | null): number {
    const { shared } = this.supervisor;
    // The host has its own limits, and every stop advances the clock, so the worker is not hung.
    if (this.stops++ % STOPS_PER_HEARTBEAT === 0) userCode.onProgress?.();
    // An injected call would discard the fault at which the thread has stopped.
    if (typeof signal !== 'number') this.updateCpuid();
    if (typeof signal === 'object' && signal !== null) this.stopAtDelivery(signal);
    shared.setClock(clock);
    this.ticks = 0;
    let stop = this.run(typeof signal === 'number' ? signal : (signal?.signal ?? 0));
    for (let count = 1; ; count += 1) {
      if (stop === C.SIGSEGV && this.emulateInstruction()) stop = shared.hasReadsLeft ? this.run(0) : STOP.polls;
      else if (stop === STOP.call && this.performMemoryCall()) stop = this.run(0);
      else break;
      // The timer does not count the supervisor's work, so it would hardly notice an endless loop of these calls.
      if (count % MEMORY_CALLS_PER_TICK === 0) this.onTick();
    }
    clock.ns = shared.ns;
    if (stop !== STOP.call) return stop;
    if (this.call[0] === SYS.exitGroup) this.checkMemory();
    return this.call[0] === POLLS ? STOP.polls : stop;
  }

  private run(signal: number): number {
    const { thread, loop } = this;
    this.loop = null;
    const words = this.stage();
    if (loop !== null && signal === 0) return this.retry(loop);
    const event = thread.proceedWithRegisters(signal);
    return event === TICK ? this.compute(event) : this.stopAt(event, words);
  }

  /** Lets a thread in a busy loop check its condition again. */
  private retry(loop: Loop): number {
    const { thread } = this;
    thread.setRegisters();
    const stepper = new Stepper(thread);
    return stepper.repeats(loop) ? this.waitIn(loop, STOP.stillSpins) : this.compute(stepper.event ?? thread.proceed());
  }

  /** Lets the thread continue after each tick, unless it is in a busy loop. */
  private compute(firstEvent: number): number {
    const { thread } = this;
    let event = firstEvent;
    for (let ticks = 1; event === TICK; ticks += 1) {
      this.onTick();
      // The first tick may come at any time. Later searches become rarer, so that they slow a long computation little.
      const stepper = ticks > 1 && (ticks & (ticks - 1)) === 0 ? new Stepper(thread) : null;
      const found = stepper?.findLoop(this.process.provenLoops);
      if (found) return this.waitIn(found, STOP.spins);
      event = stepper?.event ?? thread.proceed();
    }
    return this.stopAt(event, thread.getRegisters());
  }

  private stopAt(event: number, registers: Int32Array): number {
    if (event < 0) this.expect(event, EVENT.call);
    this.load(registers);
    if (event === EVENT.call) this.loadCall();
    return event;
  }

  private loadCall(): void {
    const { call } = this;
    call[0] = this.get(R.call);
    for (let index = 0; index < ARGUMENTS.length; index += 1) call[index + 1] = this.get(ARGUMENTS[index]!);
  }

  private performMemoryCall(): boolean {
    const result = this.memoryCalls.perform(this.call);
    if (result !== null) this.set(R.ax, result);
    return result !== null;
  }

  private waitIn(loop: Loop, stop: number): number {
    this.loop = loop;
    this.load();
    return stop;
  }

  private checkMemory(): void {
    if (peakResidentBytes(this.thread.pid) > LIMITS.memoryBytes)
      throw new LimitExceeded(`used more than ${LIMITS.memoryBytes / 2 ** 30} GB of memory in one process`);
  }

  private onTick(): void {
    // On a busy machine, the watchdog would otherwise end a long computation before it reaches its limit.
    userCode.onProgress?.();
    this.checkMemory();
    this.ticks += 1;
    if (this.ticks * TICK_US >= STARVATION_US && this.process.threads.length > 1) this.process.hasStarvedThreads = true;
    if (this.ticks * TICK_US < LIMITS.computeSeconds * 1e6) return;
    this.load();
    throw new LimitExceeded(
      `computed for ${LIMITS.computeSeconds} s without a system call, in ${placeInWords(this.stack())}. ` +
        'If this loop waits for another thread, it must call sched_yield or read the clock',
    );
  }

  private updateCpuid(): void {
    const { processor } = this.supervisor;
    const isWanted = processor.trapsCpuid && this.process.cpuidStops-- > 0;
    if (isWanted === this.trapsCpuid) return;
    processor.trapsCpuid = this.inject(SYS.archPrctl, [C.ARCH_SET_CPUID, Number(!isWanted)]) === 0;
    this.trapsCpuid = isWanted && processor.trapsCpuid;
  }

  /** Emulates RDTSC, RDTSCP and CPUID, which trap. Returns false for any other instruction. */
  private emulateInstruction(): boolean {
    const { processor, shared } = this.supervisor;
    const ip = this.get(R.ip);
    const [prefix, code] = this.thread.read(ip, 2) ?? [];
    const isWithCore = prefix === 0x0f && code === 0x01 && this.thread.read(ip + 2, 1)?.[0] === 0xf9;
    if (prefix === 0x0f && code === 0xa2) {
      const result = processor.cpuid(this.registers[2 * R.ax]!, this.registers[2 * R.cx]!);
      for (const [index, register] of [R.ax, R.bx, R.cx, R.dx].entries()) this.set(register, result[index]! >>> 0);
    } else if (isWithCore || (prefix === 0x0f && code === 0x31)) {
      const ticks = shared.readClock();
      this.set(R.ax, ticks >>> 0);
      this.set(R.dx, Math.floor(ticks / 2 ** 32));
      if (isWithCore) this.set(R.cx, 0);
    } else return false;
    this.set(R.ip, ip + (isWithCore ? 3 : 2));
    return true;
  }

  /** Sends a real signal, so that Linux builds the handler's stack frame. Handlers are installed only when needed. */
  private stopAtDelivery({ signal, action, info, mask }: Delivery): void {
    const { thread } = this;
    this.handleFault(signal, action);
    // These two would look like a tick or a call, so the thread is stopped with another signal, which `run` replaces.
    const sent = signal === TICK || signal === C.SIGSYS ? SIGTRAP : signal;
    thread.send(sent);
    const during = new Uint8Array(BigUint64Array.of((mask ?? thread.mask) & ~NEVER_BLOCKED).buffer);
    // rt_sigsuspend stops the thread at the delivery, and makes the handler return to the thread's own mask.
    this.expect(this.enter(SYS.sigsuspend, [this.supervisor.shared.scratch(during), 8]), sent);
    thread.setSignalInfo(info);
  }

  handleFault(signal: number, action: Uint8Array): void {
    const bytes = Buffer.from(action);
    bytes.writeBigUInt64LE(bytes.readBigUInt64LE(24) & ~NEVER_BLOCKED, 24);
    this.inject(SYS.sigaction, [signal, this.supervisor.shared.scratch(bytes), 0, 8]);
  }

  setResult(result: number): void {
    this.set(R.ax, result);
  }

  repeatCall(): void {
    this.set(R.ax, this.call[0]!);
    this.set(R.ip, this.get(R.ip) - 2);
  }

  get mask(): bigint {
    return this.thread.mask | this.pretendedMask;
  }

  set mask(mask: bigint) {
    this.pretendedMask = mask & bitOf(C.SIGSYS);
    this.thread.mask = mask & ~NEVER_BLOCKED;
  }

  read(address: number, length: number): Uint8Array | null {
    return this.thread.read(address, length);
  }

  view(address: number, length: number): DataView | null {
    return this.thread.view(address, length);
  }

  write(address: number, bytes: Uint8Array): boolean {
    return this.thread.write(address, bytes);
  }

  /** The descriptor of a mapped file is closed at once, so the program cannot use it. */
  map({ backing, address, length, protection, flags, offset, isWritable }: Mapping): number {
    const mmap = (fd: number) => this.memoryCalls.mmap({ address, length, protection, flags, fd, offset });
    if (backing === null) return mmap(-1);
    const { supervisor } = this;
    if (protection & C.PROT_EXEC) this.process.cpuidStops = CPUID_STOPS;
    const mode = isWritable && typeof backing === 'number' ? C.O_RDWR : C.O_RDONLY;
    const fd = this.inject(SYS.open, [supervisor.shared.scratch(supervisor.pathOf(backing)), mode]);
    if (fd < 0) return fd;
    const result = mmap(fd);
    this.inject(SYS.close, [fd]);
    if (flags & C.MAP_POPULATE) this.checkMemory();
    if (protection & C.PROT_EXEC && result >= 0 && typeof backing === 'string')
      replaceRandomDevice(this.thread, { path: backing, address: result, offset, length });
    return result;
  }

  unmap(address: number, length: number): void {
    this.memoryCalls.munmap(address, length);
  }

  isMapped(address: number, length: number): boolean {
    return this.memoryCalls.isMapped(address, length);
  }

  memoryMap(): string {
    return readFileSync(`/proc/${this.thread.pid}/maps`, 'latin1');
  }

  /** The supervisor is the real parent of every process. */
  clone(flags: number, stack: number, tls: number): Tracee {
    const { supervisor, thread, process } = this;
    const isThread = (flags & C.CLONE_THREAD) !== 0;
    const tid = this.inject(SYS.clone, [
      (flags & REAL_CLONE_FLAGS) | (isThread ? 0 : C.CLONE_PARENT | C.SIGCHLD),
      stack,
      0,
      0,
      tls,
    ]);
    if (tid < 0) throw new LimitExceeded('needs a thread that this machine has no room for; see `ulimit -u`');
    if (!isThread) supervisor.addProcess();
    const shared = flags & C.CLONE_VM ? process.shared : new SharedRanges(process.shared.all);
    const child = new Tracee(
      supervisor,
      new Ptrace(supervisor.requests, isThread ? thread.pid : tid, tid),
      isThread ? process : { threads: [], cpuidStops: process.cpuidStops, provenLoops: new Set(), shared },
    );
    child.thread.wait();
    const fs = child.thread.register(R.fs);
    child.registers.set(this.registers);
    child.pretendedMask = this.pretendedMask;
    child.trapsCpuid = this.trapsCpuid;
    child.set(R.fs, fs);
    child.set(R.ax, 0);
    if (stack !== 0) child.set(R.sp, stack);
    if (!isThread) child.startTicks();
    return child;
  }

  exit(): void {
    const { threads } = this.process;
    if (threads[0] === this) return;
    this.expect(this.enter(SYS.exit, [0]), EVENT.gone);
    threads.splice(threads.indexOf(this), 1);
  }

  kill(): void {
    const threads = this.process.threads.splice(0);
    if (threads.length === 0) return;
    this.supervisor.linux.call(SYS.kill, this.thread.pid, C.SIGKILL, 0, 0, 0, 0);
    for (const { thread } of threads.reverse()) while (thread.wait() !== EVENT.gone);
    this.supervisor.removeProcess();
  }

  get hasStarvedThreads(): boolean {
    return this.process.hasStarvedThreads === true;
  }

  get threadPointer(): number {
    return this.get(R.fs);
  }

  stack(): readonly NativeFrame[] {
    return backtrace(this.thread, this.registers);
  }

  find(name: string): number | null {
    return new LoadedCode(this.thread.pid).find(name);
  }

  startCall(address: number, args: readonly number[]): void {
    // The ABI reserves 128 bytes below the stack pointer, and aligns the stack to 16 bytes before a call.
    const top = Math.floor((this.get(R.sp) - 128) / 16) * 16 - 8;
    this.write(top, new Uint8Array(8));
    this.set(R.sp, top);
    this.set(R.ip, address);
    for (const [index, value] of args.entries()) this.set(ARGUMENTS[index]!, value);
  }

  /** What a core file records about the thread. */
  get state(): Omit<DumpedThread, 'id'> {
    return { ptrace: this.thread, registers: this.registers };
  }
}
