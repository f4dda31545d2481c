/** Runs an unmodified Linux program, with all its threads and child processes, as the server of a node. */

import type { Microseconds } from '../../core/sim/message.ts';
import type { CoreDump, Wait } from '../../core/sim/process/programs.ts';
import { textOf } from '../os/data.ts';
import { LimitExceeded } from '../os/errno.ts';
import { type DirectoryImage, directoryImage } from '../os/fs/image.ts';
import type { Storage } from '../os/fs/storage.ts';
import type { Guest, GuestContext, ProcessRequest, ServerProgram } from '../servers/guest.ts';
import { GuestExit, NotSimulatedError } from '../shared/errors.ts';
import type { Gaps } from '../shared/gaps.ts';
import * as C from './abi/constants.ts';
import { exitCodeOf, fatalSignalOf } from './abi/wait-status.ts';
import { launch, threadNameOf } from './calls/exec.ts';
import { handlerOf } from './calls/table.ts';
import { Description } from './descriptions/description.ts';
import { attempt, E } from './errno.ts';
import { HOME } from './files/paths.ts';
import { Device } from './files/special-files.ts';
import type { Survived } from './kernel/gaps.ts';
import { Kernel } from './kernel/kernel.ts';
import { NEVER } from './kernel/scheduler.ts';
import { Segments } from './kernel/segments.ts';
import { continueAfterStop } from './kernel/signals.ts';
import type { Process, Thread } from './kernel/tasks.ts';
import { BOOT_NS } from './kernel/time.ts';
import { INIT_ID, LIMITS } from './limits.ts';
import { callOf, framesAtFailure, placeInWords, waitsOf } from './stacks.ts';
import { TapedTracer } from './taped-tracer.ts';
import type { Software, Tracer } from './tracer.ts';

/** A program on the real machine, and the means to run it. */
export interface NativeProgram {
  /** The path at which the node sees the program. */
  readonly path: string;
  readonly software: Software;
  readonly tracer: () => Tracer;
}

type Output = Pick<ProcessRequest, 'write'>;

/** The state that survives a kill, but not a crash. */
interface Boot {
  readonly segments: Segments;
  /** What must be added to the node's own time to get its monotonic clock. */
  readonly clockOffsetNs: number;
}

/** Standard output and standard error. */
class Log extends Description {
  override mode = C.S_IFIFO | 0o600;
  override flags: number = C.O_WRONLY;
  readonly label = 'the log';
  private readonly output: Output;

  constructor(output: Output) {
    super();
    this.output = output;
  }

  override events(): number {
    return C.POLLOUT;
  }

  override write(bytes: Uint8Array, thread: Thread): number {
    thread.logWrites += 1;
    if (thread.logWrites > LIMITS.logWrites)
      throw new LimitExceeded(
        `wrote to its log ${LIMITS.logWrites} times without waiting, in ${placeInWords(thread.real.stack())}`,
      );
    this.output.write(bytes);
    return bytes.length;
  }
}

/**
 * The node lives until its last process has ended, so a daemon may leave its parent behind. The node fails as soon as
 * the first process does, unless a fault has killed that process.
 */
class NativeGuest implements Guest {
  readonly isPreemptible = true;
  private readonly context: GuestContext;
  private readonly program: NativeProgram;
  private readonly kernel: Kernel;
  private readonly clockOffsetNs: number;
  private first: Process | null = null;
  /** The processes that a fault is about to kill. */
  private readonly victims: Process[] = [];
  /** The processes that faults have asked for, before and after their start. */
  private readonly requests: ProcessRequest[] = [];
  private readonly requested = new Map<Process, ProcessRequest>();
  private isFirstKilled = false;
  /** The wait status of the node. */
  private status: number | null = null;

  constructor(context: GuestContext, program: NativeProgram, survived: Survived, { segments, clockOffsetNs }: Boot) {
    const { name, options, random, sockets, machine, processId } = context;
    this.context = context;
    this.program = program;
    this.clockOffsetNs = clockOffsetNs;
    const tape = context.host.nextTape?.();
    const tracer = tape ? new TapedTracer(program.tracer(), tape) : program.tracer();
    this.kernel = new Kernel({
      ...{
        hostName: name,
        cpus: options.cpus ?? 1,
        stalls: options.stalls ?? true,
        firstId: processId,
        random,
        sockets,
        survived,
        segments,
      },
      ...{ storage: machine.storage, software: program.software, tracer, handlerOf },
      continues: () => this.continues(),
      isPreempted: () => context.host.hasPendingFault?.() === true,
      onLoad: (path) => context.host.loadsCode?.(path),
      onBusyWait: ({ real }) =>
        context.host.warn?.(
          `${name} reads the clock in a loop, so its time passes in larger steps: ${placeInWords(real.stack())}`,
        ),
      endsNode: (process) => this.endsNode(process),
      onProcessEnd: (process) => {
        this.requested.get(process)?.onExit(exitOf(process.status!));
        if (this.endsNode(process)) this.status ??= this.statusAfter(process);
      },
    });
  }

  private start(path: string, command: readonly string[], output: Output): Process {
    const { kernel, context, program } = this;
    const { root } = context.machine.storage;
    const process = kernel.addProcess(root.get(HOME.slice(1))!);
    // As under a service manager, the process does not lead its group, so that it can start a session.
    process.group = 1;
    process.session = 1;
    const [input, log] = [new Device('/dev/null'), new Log(output)];
    for (const description of [input, log, log]) process.descriptors.add(description);
    const prepare = (text: string) =>
      textOf(new TextEncoder().encode(text)).replaceAll('{scenario}', program.software.scenarioDirectory);
    const [args, variables] = [[path, ...command.slice(1).map(prepare)], context.variables.map(prepare)];
    const caller = { kernel, process };
    const real = attempt(() =>
      launch(caller, { node: kernel.files.lookUp(caller, root, path), path, args, variables }),
    );
    if (typeof real !== 'number') {
      kernel.addThread(process, real, threadNameOf(path));
      return process;
    }
    const code = Object.entries(E).find(([, result]) => result === real)?.[0] ?? `error ${-real}`;
    throw new NotSimulatedError(
      `cannot execute ${command[0]} (${code}). Check that its interpreter is installed, and is in 'mounts'`,
    );
  }

  private continues(): boolean {
    const { context, kernel } = this;
    context.flush();
    while (this.victims.length > 0) {
      kernel.signal(this.victims.shift()!, { number: C.SIGKILL, code: C.SI_USER, sender: INIT_ID });
      context.flush();
    }
    if (context.deliverLoopback()) kernel.scheduler.hasChanged = true;
    return this.status === null;
  }

  private endsNode(process: Process): boolean {
    const isLast = this.kernel.processes.values().every(({ status }) => status !== null);
    return isLast || (process === this.first && process.status !== 0 && !this.isFirstKilled);
  }

  /** Processes may give up when a fault kills their parent, but a crash of their own is still a failure. */
  private statusAfter({ status }: Process): number | null {
    const hasCrashed = ![0, C.SIGPIPE, C.SIGTERM].includes(fatalSignalOf(status!));
    return this.isFirstKilled && !hasCrashed ? C.SIGKILL : status;
  }

  run(nowUs: Microseconds): Microseconds | null {
    const { kernel, context } = this;
    const { host } = context;
    kernel.scheduler.setWallOffset(this.wallOffsetUs);
    const nowNs = this.clockOffsetNs + 1000 * nowUs;
    kernel.clock.ns = Math.max(kernel.clock.ns, nowNs);
    this.first ??= this.start(this.program.path, context.args, context.log);
    while (this.requests.length > 0) {
      const request = this.requests.shift()!;
      this.requested.set(this.start(request.args[0]!, request.args, request), request);
    }
    const next = kernel.scheduler.run(nowNs);
    const { unusual } = kernel.gaps;
    if (unusual.size > 0)
      host.warn?.(`${context.name} asked for something that is not simulated: ${[...unusual].join('; ')}`);
    if (kernel.files.misses.hasSdk) context.onSdk?.();
    if (this.status !== null) {
      if (kernel.failed[0]?.real.hasStarvedThreads)
        host.warn?.(
          `${context.name} computed for a long time before it failed. Its other threads could not run meanwhile, ` +
            'because the simulator does not preempt a thread between system calls',
        );
      kernel.mappings.collect();
      throw exitOf(this.status);
    }
    // The program itself may have triggered a jump, and begun to wait afterwards.
    if (kernel.clock.wallOffsetUs !== this.wallOffsetUs && this.watchesWallClock()) return nowUs;
    return next === NEVER ? null : Math.ceil((next - this.clockOffsetNs) / 1000);
  }

  private get wallOffsetUs(): Microseconds {
    const { host, machine } = this.context;
    return Math.round(machine.dateUs() - host.now()) - this.clockOffsetNs / 1000;
  }

  watchesWallClock(): boolean {
    return this.kernel.scheduler.watchesWallClock;
  }

  gaps(): Gaps {
    const { open, missingPaths } = this.kernel.gaps;
    return { refused: open, missingPaths, hiddenPaths: this.kernel.files.misses.hiddenPaths };
  }

  /** If the first process has left a daemon behind, the daemon gets the signal. */
  signal(number: number): boolean {
    const { kernel, first } = this;
    const targets =
      first!.status === null ? [first!] : [...kernel.processes.values()].filter(({ parent }) => parent === null);
    for (const process of targets) kernel.signal(process, { number, code: C.SI_USER, sender: INIT_ID });
    return true;
  }

  /** Linux keeps only the start of a long name. */
  queueKill(name: string): boolean {
    const named = [...this.kernel.processes.values()].filter(
      ({ status, threads }) => status === null && [name, threadNameOf(name)].includes(threads[0]!.name),
    );
    this.victims.push(...named);
    this.isFirstKilled ||= named.includes(this.first!);
    return named.length > 0;
  }

  queueProcess(request: ProcessRequest): void {
    this.requests.push(request);
  }

  onResume(): void {
    for (const process of this.kernel.processes.values()) if (process.status === null) continueAfterStop(process);
  }

  /** The threads of each process that can be inspected. */
  private get processes(): readonly (readonly Thread[])[] {
    const { failed, processes } = this.kernel;
    const running = [...processes.values()].filter(({ status }) => status === null);
    return [failed, ...running.map(({ threads }) => threads)].filter(({ length }) => length > 0);
  }

  waits(): readonly Wait[] {
    return this.processes.flatMap(waitsOf);
  }

  currentCall(): Wait | null {
    const { current } = this.kernel.scheduler;
    return current === null || current.hasEnded ? null : callOf(current);
  }

  cores(): readonly CoreDump[] {
    const { tracer, software } = this.kernel.parts;
    return this.processes.map((threads) => {
      const { id, status, threads: all } = threads[0]!.process;
      const dump = tracer.coreDump({ id, name: all[0]!.name, signal: fatalSignalOf(status ?? 0), threads });
      // A debugger looks for a library at the path by which the program knows it.
      return { ...dump, libraries: dump.libraries.filter((path) => software.visiblePath(path) !== path) };
    });
  }

  framesAtExit(): readonly string[] {
    const [thread] = this.kernel.failed;
    return thread === undefined ? [] : framesAtFailure(thread, fatalSignalOf(this.status!) !== 0);
  }

  release(): void {
    this.kernel.release();
  }
}

function exitOf(status: number): GuestExit {
  return new GuestExit(exitCodeOf(status), fatalSignalOf(status) || null);
}

/** The directories that programs expect on Linux. */
function usualDirectories(): DirectoryImage {
  const inMemory = () => directoryImage({}, { isVolatile: true });
  const empty = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, directoryImage()]));
  return directoryImage({
    ...empty('mnt', 'srv'),
    dev: directoryImage({ shm: inMemory() }),
    run: inMemory(),
    var: directoryImage({ ...empty('cache', 'lib', 'log', 'tmp'), run: { type: 'symlink', target: '/run' } }),
  });
}

/** A machine first boots with the run, even if its program starts later. */
function bootOf({ host, machine }: GuestContext, { tracer }: NativeProgram): Boot {
  const bootUs = machine.storage.crashes === 0 ? 0 : host.now();
  return { segments: new Segments(tracer().memoryFiles), clockOffsetNs: BOOT_NS - 1000 * bootUs };
}

export function nativeServer(program: NativeProgram): ServerProgram {
  // The storage identifies a node within one run, because it outlives both processes and crashes.
  const survivedOn = new WeakMap<Storage, Survived>();
  // A machine outlives its processes, but each boot has a new one.
  const boots = new WeakMap<GuestContext['machine'], Boot>();
  return {
    // Without TZ, runtimes search thousands of files for the time zone. Python would try to write into its installation.
    variables: {
      PATH: program.software.searchPath,
      USER: 'user',
      LANG: 'C.UTF-8',
      TZ: 'UTC',
      PYTHONDONTWRITEBYTECODE: '1',
      PYTHONUNBUFFERED: '1',
    },
    image: usualDirectories(),
    resolvesRoles: true,
    start(context) {
      const { machine } = context;
      const boot = boots.getOrInsertComputed(machine, () => bootOf(context, program));
      const survived = survivedOn.getOrInsertComputed(machine.storage, () => new Map());
      return new NativeGuest(context, program, survived, boot);
    },
  };
}
