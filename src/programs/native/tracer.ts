/**
 * The only way in which the simulated kernel reaches real processes and real files. Everything that crosses this
 * interface is plain data, and paths and arguments are strings with one character per byte.
 */

import type { CoreDump } from '../../core/sim/process/programs.ts';
import type { SharedRanges } from './files/shared-ranges.ts';

/** Why a thread has stopped. A positive number is the signal of a fault, such as SIGSEGV. */
export const STOP = {
  /** The thread has made a system call. */
  call: 0,
  /** The thread has read the clock many times without making a call. */
  polls: -1,
  /** The thread has entered a loop that only another thread or a signal can end. */
  spins: -2,
  /** The thread is still in that loop. */
  stillSpins: -3,
} as const;

/** The clock that threads read without a system call. Each reading advances it a little. */
export interface SharedClock {
  /** The monotonic time. */
  ns: number;
  /** The Unix time minus the monotonic time. */
  wallOffsetUs: number;
}

/** A signal whose handler a thread is about to run. */
export interface Delivery {
  readonly signal: number;
  /** The `struct sigaction`. */
  readonly action: Uint8Array;
  /** The `siginfo_t`. */
  readonly info: Uint8Array;
  /** The signal mask of a call such as ppoll, which applies until the handler starts. */
  readonly mask: bigint | null;
}

/** A real file by its path, or a file in memory by its handle. */
export type Backing = string | number;

export interface Mapping {
  /** Null for anonymous memory. */
  readonly backing: Backing | null;
  readonly address: number;
  readonly length: number;
  readonly protection: number;
  readonly flags: number;
  readonly offset: number;
  /** Whether stores can reach the backing. */
  readonly isWritable: boolean;
}

export interface Launch {
  readonly executable: Backing;
  readonly args: readonly string[];
  readonly variables: readonly string[];
  /** The 16 bytes that replace those of AT_RANDOM. */
  readonly random: Uint8Array;
}

export interface NativeFrame {
  /** The function, if the file has a symbol for it. */
  readonly name: string | null;
  /** The name of the real executable or library, without its directory. */
  readonly file: string | null;
  /** The address within that file. */
  readonly offset: number;
  /** Whether a signal handler returns to this frame. */
  readonly isSignal: boolean;
}

/** A process as its program sees it. */
export interface ProcessIdentity {
  readonly id: number;
  readonly name: string;
  /** The signal that has ended the process, or 0. */
  readonly signal: number;
  readonly threads: readonly { readonly id: number; readonly real: TracedThread }[];
}

/** One real thread. It is stopped except during `resume`. */
export interface TracedThread {
  /** The number and the six arguments of the call at which the thread has stopped. */
  readonly call: Float64Array;
  /** The shared mappings of the process. The kernel adds them, and the tracer follows munmap, mremap and mprotect. */
  readonly shared: SharedRanges;
  /** The signals that the thread blocks. Bit 0 is signal 1. */
  mask: bigint;
  /**
   * Runs the thread until its next stop.
   *
   * @param signal a signal to handle first, or the number of the fault at which the thread has stopped
   * @throws LimitExceeded if the thread computes for too long or uses too much memory
   */
  resume(clock: SharedClock, signal: Delivery | number | null): number;
  setResult(result: number): void;
  /** Makes the thread repeat its call when it resumes. */
  repeatCall(): void;
  /** Returns null if the memory is not readable. The result is valid until the next access to any thread. */
  read(address: number, length: number): Uint8Array | null;
  /** Like `read` for a few bytes, but allocates nothing. The view may be longer than asked for. */
  view(address: number, length: number): DataView | null;
  /** Returns false if the memory is not writable. */
  write(address: number, bytes: Uint8Array): boolean;
  /** Installs the handler of a signal that the processor can raise. */
  handleFault(signal: number, action: Uint8Array): void;
  /** Returns the address, or a negative error number. */
  map(mapping: Mapping): number;
  unmap(address: number, length: number): void;
  /** Whether every page of a range belongs to a mapping. */
  isMapped(address: number, length: number): boolean;
  /** Returns the text of /proc/self/maps. */
  memoryMap(): string;
  /** Creates a thread or a process, as clone(2) does. The new thread is stopped. */
  clone(flags: number, stack: number, tls: number): TracedThread;
  /** Ends this thread. Another thread of its process must remain. */
  exit(): void;
  /** Ends the whole process. */
  kill(): void;
  /** The base of the thread's local storage. */
  readonly threadPointer: number;
  /**
   * Whether one of several threads of the process has computed for a long time without a system call. This depends on
   * the speed of the real machine, so it may explain a failure, but must not change a run or its verdict.
   */
  readonly hasStarvedThreads: boolean;
  /** Returns the thread's frames, innermost first. */
  stack(): readonly NativeFrame[];
  /** Returns the address of a function or an ELF section of the process, or null. */
  find(name: string): number | null;
  /** Makes the thread call a function when it resumes, and fault when that function returns. */
  startCall(address: number, args: readonly number[]): void;
}

/** Files in real memory, which back the mappings of simulated files. */
export interface MemoryFiles {
  create(size: number): number;
  resize(file: number, size: number): void;
  read(file: number, offset: number, into: Uint8Array): void;
  write(file: number, offset: number, bytes: Uint8Array): void;
  /** Returns false only if no program has changed the file since the previous call. */
  mayHaveStores(file: number, size: number): boolean;
  /** Returns the first range at or after `offset` that has ever been accessed, or null. */
  nextExtent(file: number, offset: number): readonly [start: number, end: number] | null;
  close(file: number): void;
}

export interface Tracer {
  readonly memoryFiles: MemoryFiles;
  /** Starts a program and stops it before its first instruction. Returns a negative error number if that fails. */
  launch(launch: Launch): TracedThread | number;
  coreDump(process: ProcessIdentity): CoreDump;
}

export interface InstalledEntry {
  /** The type and permissions, as in `st_mode`. */
  readonly mode: number;
  readonly size: number;
  readonly modifiedSeconds: number;
  /** The target of a symbolic link. */
  readonly target: string | null;
  /** The path on the real machine. */
  readonly realPath: string;
  /** Whether this is only a directory on the way to something that programs may read. */
  readonly isAncestor: boolean;
}

/** The real files that programs may read. No path that is passed to it contains a symbolic link. */
export interface Software {
  /** The value of PATH. */
  readonly searchPath: string;
  /** The path at which programs see the scenario's directory. */
  readonly scenarioDirectory: string;
  /** Returns null if the path does not exist or is hidden from programs. */
  entry(path: string): InstalledEntry | null;
  /** Returns the names in a directory, in order. */
  list(path: string): readonly string[];
  /** The result is valid until the next call. */
  read(path: string, offset: number, length: number): Uint8Array;
  /** Returns the path at which programs see a real file, or an empty string. */
  visiblePath(realPath: string): string;
  /** Whether the real machine has this path, although programs cannot see it. */
  hides(path: string): boolean;
  /** Like `hides`, for the settings and state of the real machine, on which no run depends unless it mounts them. */
  hidesSetting(path: string): boolean;
}
