import type { NodeId } from '../message.ts';
import type { Tape } from './tape.ts';

/** A shell script, or a program and its arguments. */
export type OperatorCommand = string | readonly string[];

/** Where one thread, goroutine or async function waits. */
export interface Wait {
  /** What waits, such as `goroutine` or `thread`. Reports count the waits that have equal fields. */
  readonly what: string;
  /** What it waits for, such as `chan receive` or `read(5)`, if that is known. */
  readonly reason: string | null;
  /** The functions and their positions, innermost first. */
  readonly frames: readonly string[];
}

/** The contents of a file. Whatever no chunk covers is zero. */
export interface SparseFile {
  readonly size: number;
  chunks(): Iterable<readonly [offset: number, bytes: Uint8Array]>;
}

/** The memory and the registers of one native process. It is valid until the process runs or ends. */
export interface CoreDump {
  /** The name and the ID of the process. */
  readonly name: string;
  readonly core: SparseFile;
  /** The real path of the executable, or its contents if it exists only in the simulation. */
  readonly executable: string | SparseFile;
  /** The real paths of libraries. */
  readonly libraries: readonly string[];
}

/** A response that has not arrived, and for which a listener waits. */
export interface AwaitedResponse {
  /** Stays the same object for as long as the program waits. */
  readonly subject: object;
  /** Names the request, or the stream whose end is awaited. */
  readonly name: string;
  /** True if the listener waits for the end of a stream. Any data on the stream then starts a new wait. */
  readonly isEnd?: boolean;
  /** Identifies the waiting code across requests and seeds. It may contain source code. */
  readonly callback: string;
  /** Whether that code has had the response to another request. */
  readonly hasCallbackRun: boolean;
}

/** How far a running program has got. */
export interface Progress {
  /** A test has an end, and a server or an endless loop has none. A scenario's `run.tests` overrides this field. */
  readonly kind: 'test' | 'server' | 'unknown';
  readonly isFinished: boolean;
  /** True if the program has shown that it is past its start-up, so that it may be doing all that it is meant to do. */
  readonly isLoaded: boolean;
  /** True if no timer or connection is left that could make a finished program do more. */
  readonly isDrained?: boolean;
  /** True if a program that awaits nothing has a timer, a request or an exit listener that may still check something. */
  readonly hasPendingWork?: boolean;
  /** True if such a program has a client socket open, even if it is not known to wait for anything on it. */
  readonly hasOpenSocket?: boolean;
  /** Such a program's timers that fire only once. */
  readonly timeouts?: readonly (readonly [id: number, callback: object])[];
  readonly awaitedResponses?: readonly AwaitedResponse[];
  /** True if intervals are all that keeps such a program from exiting. */
  readonly hasOnlyIntervals?: boolean;
  /** The code with which the program would exit now, if it can set one in advance. */
  readonly exitCode?: number;
  /** True if a finished program has a listener that runs when it exits. */
  readonly hasExitListener?: boolean;
}

/** The view that a host gives of a user's program. These methods never change the run. */
export interface Program {
  /** Whether the program stops before its next system call when `Host.hasPendingFault` returns true. */
  readonly isPreemptible?: boolean;
  progress(): Progress;
  /** The waits that keep the program from finishing come first. */
  waits(): readonly Wait[];
  /**
   * Where the program is making a file operation, while a listener is told of that operation. `reason` is the name of the
   * system call.
   */
  currentCall?(): Wait | null;
  cores?(): readonly CoreDump[];
  /** Describes a limitation of the simulator that may have made other programs fail, if there is one. */
  distortion?(): string | null;
  /** The last lines of the program's log. */
  lastLines?(): readonly string[];
  /** The commands that faults have started beside the program, and that have not ended. */
  runningCommands?(): readonly string[];
  /** Describes a line of the events file that the program has begun and not ended, if there is one. */
  unreadLine?(): string | null;
  /** @internal Whether the program has an SDK for assertions, which has written nothing. */
  hasSilentSdk?(): boolean;
}

/** What the programs of a run have reported. Reports do not affect the run. */
export class ProgramLog {
  /** If set, this function is called at each start of a node's native program. */
  nextTape: ((node: NodeId) => Tape | null) | null = null;
  /** The nodes in which the main function or the script of an async program has ended, even if it started a server. */
  readonly finishedMains = new Set<NodeId>();
  /** The nodes in which a program has exited by itself with code 0. */
  readonly exited = new Set<NodeId>();
  /** For those of `exited` in which a thread had died, the uncaught exception. */
  readonly threadExceptions = new Map<NodeId, string>();
  /** The nonzero exit codes that programs had set when a fault ended them. */
  readonly lostExitCodes = new Map<NodeId, number>();
  /** The nodes in which a program has accepted requests, in any incarnation. */
  readonly servers = new Set<NodeId>();
  /** The promise jobs and the loop iterations that async programs have executed. */
  jobs = 0;
  iterations = 0;
  /** The real executables and libraries that native programs have loaded. */
  readonly loadedCode = new Set<string>();
  /** The processes that programs have added to the client history, with the names that the programs use. */
  readonly clientProcesses = new Map<number, string>();
}
