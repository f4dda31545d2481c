import type { Message, Microseconds, NodeId } from '../../core/sim/message.ts';
import type { OperatorCommand, Progress } from '../../core/sim/process/programs.ts';
import { LimitExceeded } from '../os/errno.ts';
import { processIdOf } from '../os/machine.ts';
import { Sockets } from '../os/net/sockets.ts';
import { GuestExit, GuestFailure, NotSimulatedError, ProgramError } from '../shared/errors.ts';
import { describeGaps, describeHiddenPaths } from '../shared/gaps.ts';
import { LogCapture } from '../shared/log-capture.ts';
import { ObservationReporter } from '../shared/observations/reporter.ts';
import { EventsReader } from './events/events-file.ts';
import type { Guest, GuestContext, ServerProgram } from './guest.ts';
import { LogReader, readableLine } from './log-patterns.ts';
import { OperatorCommands } from './operator-commands.ts';

const SIGKILL = 9;
const SIGTERM = 15;
/** The mark that a node reaches when its restart policy waives a failure. */
const FAILED_AND_RESTARTED = 'restarted-after-failure';
const FRAMES_SHOWN = 6;
/** A program that continues within this time is probably computing, and may be in the middle of a line of its log. */
const BUSY_US = 2_000;
/** The same for a program whose threads can stall. */
const STALLED_US = 3_000;

/** The settings that can differ between processes of the same program. */
export type ProcessPlan = Pick<GuestContext, 'name' | 'host' | 'machine' | 'options' | 'args' | 'variables' | 'random'>;

/** Runs one guest after each input, and turns its log, its timers and its end into events of the simulation. */
export class ServerProcess {
  hasEnded = false;
  private readonly context: GuestContext;
  private readonly guest: Guest;
  private readonly reporter: ObservationReporter;
  private readonly events: EventsReader;
  private readonly logReader: LogReader;
  private readonly commands = new OperatorCommands();
  private wakesAt: Microseconds | null = null;
  /** With clock drift, the clock may read one microsecond less than the time for which a timer was set. */
  private reachedUs = 0;
  private isStopping = false;
  private hasKilled = false;
  private hasServed = false;
  private hasSucceeded = false;

  constructor(program: ServerProgram, plan: ProcessPlan) {
    const { host, machine, options, random } = plan;
    const reporter = new ObservationReporter(host);
    const reader = new LogReader(options.logs, host, reporter);
    const events = new EventsReader(host, options, machine.storage, reporter);
    const net = machine.net.attach({
      timerName: 'Socket',
      // Segments are larger than Ethernet's, as with jumbo frames, because each one costs several events.
      segmentBytes: 8192,
      sendBufferBytes: 2 ** 20,
      hasDirectLoopback: true,
      random,
      // Segments do not wait for the disk, so that a server that responds before its sync completes is exposed.
      send: (to, segment) => host.sendUnforced(to as NodeId, segment as Message),
      enter: (input) => {
        input();
        this.run();
      },
    });
    const sockets = new Sockets(net);
    this.reporter = reporter;
    this.events = events;
    this.logReader = reader;
    this.context = {
      ...plan,
      sockets,
      processId: processIdOf(host),
      log: new LogCapture((bytes) => {
        reader.add(bytes);
        events.onLog(bytes);
      }),
      flush() {
        events.report();
        reader.report();
        sockets.flush();
      },
      onSdk: () => events.onSdk(),
      deliverLoopback: () => net.deliverLoopback(),
    };
    if (program.hasSdk) events.onSdk();
    this.guest = program.start(this.context);
    host.runsProgram?.({
      isPreemptible: this.guest.isPreemptible === true,
      progress: () => ({
        kind: this.kind,
        isFinished: this.hasSucceeded,
        isLoaded: false,
      }),
      distortion: () => this.describeGaps(),
      lastLines: () => this.context.log.excerpt(readableLine),
      runningCommands: () => this.commands.running,
      hasSilentSdk: () => !this.hasEnded && events.hasSilentSdk,
      unreadLine: () => (this.hasEnded ? null : (events.describeUnreadLine() ?? reader.describeUnreadLine())),
      waits: () => (this.hasEnded ? [] : (this.guest.waits?.() ?? [])),
      currentCall: () => this.guest.currentCall?.() ?? null,
      cores: () => (this.hasEnded ? [] : (this.guest.cores?.() ?? [])),
    });
  }

  /** A client and a program that is always restarted may run for ever, as a server does. */
  private get kind(): Progress['kind'] {
    const { isFinalCheck, restart } = this.context.options;
    if (this.hasSucceeded || isFinalCheck) return 'test';
    return this.hasServed || this.hasEnded || this.events.isClient || restart === 'always' ? 'server' : 'unknown';
  }

  /** Explains why the simulator may have caused a failure, or returns null. */
  describeGaps(): string | null {
    const { name, log } = this.context;
    return describeGaps(name, this.guest.gaps?.(), () => log.excerpt(readableLine));
  }

  /** The role that the program has last reported, if any. */
  get heldRole(): ObservationReporter['held'] {
    return this.reporter.held;
  }

  onWakeTimeout(): void {
    this.reachedUs = this.wakesAt ?? this.reachedUs;
    this.wakesAt = null;
    this.run();
  }

  terminate(): void {
    if (this.hasEnded) return;
    this.isStopping = true;
    if (this.guest.signal(SIGTERM)) this.run();
    else this.onExit(new GuestExit(0, SIGTERM));
  }

  queueKill(name: string): boolean {
    const isFound = !this.hasEnded && this.guest.queueKill?.(name) === true;
    this.hasKilled ||= isFound;
    return isFound;
  }

  queueCommand(command: OperatorCommand): boolean {
    if (this.hasEnded || this.guest.queueProcess === undefined) return false;
    this.guest.queueProcess(this.commands.requestFor(command, this.context));
    return true;
  }

  watchesWallClock(): boolean {
    return !this.hasEnded && this.guest.watchesWallClock?.() === true;
  }

  onPause(): void {
    this.guest.onPause?.();
  }

  onResume(): void {
    if (this.guest.onResume !== undefined) this.context.sockets.net.notify(() => this.guest.onResume!());
  }

  /**
   * Runs the program until it waits.
   *
   * @throws ProgramError if the program fails
   */
  run(): void {
    if (this.hasEnded) return;
    const { host, log, machine } = this.context;
    log.beginEvent();
    machine.storage.beginEvent();
    try {
      const wakesAt = this.guest.run(Math.max(host.now(), this.reachedUs));
      this.context.flush();
      this.commands.check();
      this.scheduleWake(wakesAt);
      if (wakesAt !== null && wakesAt - host.now() < (this.guest.isPreemptible ? STALLED_US : BUSY_US))
        log.holdUnfinishedLine();
      if (!this.hasServed && this.context.sockets.net.isServer) {
        this.hasServed = true;
        host.serves?.();
      }
    } catch (error) {
      this.onFailure(error);
    } finally {
      host.stderr?.(() => log.lines(), readableLine);
    }
  }

  private scheduleWake(wakesAt: Microseconds | null): void {
    const { host } = this.context;
    if (wakesAt === this.wakesAt) return;
    this.wakesAt = wakesAt;
    if (wakesAt === null) host.cancelTimer('Wake');
    else host.setTimer('Wake', Math.max(0, wakesAt - host.now()));
  }

  private onFailure(error: unknown): void {
    const { name } = this.context;
    if (error instanceof GuestExit) {
      this.onExit(error);
      return;
    }
    if (error instanceof NotSimulatedError) throw new NotSimulatedError(`${name} ${error.message}`);
    if (error instanceof LimitExceeded || (error instanceof GuestFailure && error.cause instanceof LimitExceeded))
      throw new NotSimulatedError(`${name} exceeded a limit of the simulator: it ${error.message}`);
    throw error instanceof GuestFailure ? this.errorFor(error) : error;
  }

  private onExit(exit: GuestExit): void {
    const { host, machine, options } = this.context;
    if (exit.code === 0) {
      this.events.onExit();
      this.logReader.onExit();
    }
    this.events.report();
    this.commands.check();
    const restarts =
      !this.isStopping && (options.restart === 'always' || (options.restart === 'on-failure' && exit.code !== 0));
    const failure = this.isExpected(exit) ? null : this.errorFor(exit);
    if (failure !== null && !restarts) {
      if (exit.isBySignal || !host.restartsAfterDiskError?.(failure)) throw failure;
      this.hasEnded = true;
      return;
    }
    this.context.flush();
    this.hasSucceeded = exit.code === 0 && !this.isStopping;
    if (this.hasSucceeded) host.finishesProgram?.(this.context.log.threadException);
    if (failure !== null) host.mark(FAILED_AND_RESTARTED);
    this.hasEnded = true;
    machine.net.orphans();
    const explained = failure && { cause: failure.cause, message: this.describeGaps() ?? failure.message };
    if (restarts) host.quitAndRestart!(options.restartDelayUs, explained);
    else host.quit!();
  }

  private errorFor(error: GuestFailure): ProgramError {
    const { name, log, host, options } = this.context;
    // A program that ran until a fault ended it has managed without the paths that it does not find.
    const hasRunBefore = options.restart === 'no' && (host.incarnation ?? 1) > 1;
    const hidden = hasRunBefore ? [] : describeHiddenPaths(this.guest.gaps?.());
    const logged = log.excerpt(readableLine).map((line) => `  ${line}`);
    const frames = error instanceof GuestExit && !log.hasStack ? (this.guest.framesAtExit?.() ?? []) : [];
    const stack = frames.slice(0, FRAMES_SHOWN).map((frame) => `  at ${frame}`);
    const lines = [`${name} ${error.message}.`, ...stack, ...(logged.length === 0 ? [] : ['From its log:', ...logged])];
    return new ProgramError(
      [...lines, ...(error.hint === null ? [] : [error.hint]), ...hidden].join('\n'),
      log.causeOf(error, readableLine, frames[0]),
    );
  }

  /**
   * Whether an exit is not a failure. During a stop, this includes an end by SIGTERM, because some servers finish their
   * shutdown by raising that signal again. After a fault has killed a process, it includes an end by SIGKILL, which a
   * shell also passes on as its exit code.
   */
  private isExpected({ code }: GuestExit): boolean {
    const isByFault = (this.isStopping && code === 128 + SIGTERM) || (this.hasKilled && code === 128 + SIGKILL);
    return code === 0 || this.context.options.exitCodes.includes(code) || isByFault;
  }

  release(): void {
    this.guest.release();
  }
}
