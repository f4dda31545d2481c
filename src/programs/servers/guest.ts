import type { Microseconds } from '../../core/sim/message.ts';
import type { Host } from '../../core/sim/node.ts';
import type { CoreDump, Wait } from '../../core/sim/process/programs.ts';
import type { RandomStream } from '../../core/sim/random/random.ts';
import type { DirectoryImage } from '../os/fs/image.ts';
import type { GuestMachine } from '../os/machine.ts';
import type { Sockets } from '../os/net/sockets.ts';
import type { GuestExit } from '../shared/errors.ts';
import type { Gaps } from '../shared/gaps.ts';
import type { LogCapture } from '../shared/log-capture.ts';
import type { ServerOptions } from './options.ts';

/** A running server, with all its threads and child processes. Each host of servers implements this interface. */
export interface Guest {
  /** Whether `run` returns before the program's next system call when the host has a pending fault. */
  readonly isPreemptible?: boolean;
  /**
   * Runs the program until all of it waits. This method is called after every input, and never during a pause.
   *
   * @param nowUs the node's monotonic time
   * @returns the time at which the program must run again even without input, or null
   * @throws GuestExit, GuestFailure, LimitExceeded or NotSimulatedError, with a message whose subject is the node
   */
  run(nowUs: Microseconds): Microseconds | null;
  /** Queues a signal for the next `run`. Returns false if the signal ends the program at once. */
  signal(signal: number): boolean;
  /** Queues SIGKILL for the processes with this name, and returns whether there is one. A `run` may be in progress. */
  queueKill?(name: string): boolean;
  /** Queues a further process, which starts in the next `run` with the program's environment variables. */
  queueProcess?(request: ProcessRequest): void;
  /** Whether the program needs a `run` after a jump of the wall clock. */
  watchesWallClock?(): boolean;
  /** SIGSTOP and SIGCONT. These methods may change only the guest's own state. A `run` follows `onResume`. */
  onPause?(): void;
  onResume?(): void;
  /**
   * Where each thread waits, main thread first, or where it was when the program failed. This method and the next are
   * called between events, and must not change the run.
   */
  waits?(): readonly Wait[];
  cores?(): readonly CoreDump[];
  /** See `Program.currentCall`. */
  currentCall?(): Wait | null;
  /** After `run` has thrown `GuestExit`: the program's own frames in the thread that ended it, innermost first. */
  framesAtExit?(): readonly string[];
  gaps?(): Gaps;
  /** Frees the guest's resources, after an exit, a kill, a crash or the end of the run. */
  release(): void;
}

export interface ProcessRequest {
  /** The absolute path of an executable, and its arguments. */
  readonly args: readonly string[];
  /** Receives standard output and standard error. */
  write(bytes: Uint8Array): void;
  onExit(exit: GuestExit): void;
}

/** Everything that a guest can observe and affect. */
export interface GuestContext {
  /** The name of the node. */
  readonly name: string;
  readonly host: Host;
  readonly machine: GuestMachine;
  readonly options: ServerOptions;
  readonly args: readonly string[];
  /** Entries of the form `NAME=value`. */
  readonly variables: readonly string[];
  readonly processId: number;
  readonly random: RandomStream;
  readonly sockets: Sockets;
  /** Receives standard output and standard error. */
  readonly log: LogCapture;
  /** Reports what the new log lines mean, and sends what has been written to sockets. Every `run` ends with this. */
  flush(): void;
  /** Delivers what the program has sent to itself. Returns false if there was nothing. */
  deliverLoopback(): boolean;
  /** Called when the program turns out to use one of Antithesis's SDKs. */
  onSdk?(): void;
}

/** A program that a scenario names in `run`. */
export interface ServerProgram {
  /** Default environment variables, which `protocol.env` overrides. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The files that the program expects on every node. */
  readonly image?: DirectoryImage;
  /** Whether /etc/hosts also lists the roles. Go's overlay resolves them without that file. */
  readonly resolvesRoles?: true;
  /** Whether the binary contains an SDK that writes assertions. */
  readonly hasSdk?: boolean;
  /** Creates a process. It must not run before the first call of `Guest.run`. */
  start(context: GuestContext): Guest;
}
