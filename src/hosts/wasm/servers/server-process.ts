import { encode } from '../../../os/data.js';
import { LimitExceeded } from '../../../os/errno.js';
import type { Segment } from '../../../os/net/segment.js';
import { NetStack } from '../../../os/net/stack.js';
import type { Message, Microseconds, NodeId } from '../../../sim/message.js';
import type { Host } from '../../../sim/node.js';
import { NotSimulatedError } from '../../async/not-simulated.js';
import { ProgramError } from '../../programs/child.js';
import type { Instance, InstancePool } from '../instance.js';
import { GuestExit, GuestFailure } from '../limits.js';
import type { Environment } from '../wasi.js';
import { type LogReader, readableLine } from './log-patterns.js';
import { ServerWasi } from './server-wasi.js';
import { Sockets } from './sockets.js';

/** Segments are larger than Ethernet's, as with jumbo frames, because each one costs several events. */
const STACK = { segmentBytes: 8192, sendBufferBytes: 2 ** 20 };
/**
 * The maximum number of times that a process is resumed in one event. The limit is needed because messages from a
 * process to itself take no virtual time.
 */
const MOST_ROUNDS = 100_000;
const SIGTERM = 15;

/** The settings that can differ between processes of the same program. */
export interface ProcessPlan {
  readonly environment: Environment;
  readonly log: LogReader;
  /** The non-zero exit codes that do not count as a failure. */
  readonly exitCodes: readonly number[];
}

/** One process of a Go server, with its network stack. After any input, `run` lets the process handle it. */
export class ServerProcess {
  readonly net: NetStack;
  hasEnded = false;
  private readonly host: Host;
  private readonly pool: InstancePool;
  private readonly plan: ProcessPlan;
  private readonly sockets: Sockets;
  private readonly wasi: ServerWasi;
  private instance: Instance | null;
  /** The segments of the process's connections to itself. They bypass the kernel, so traces omit them. */
  private readonly loopback: Segment[] = [];
  private readonly timers = new Map<number, () => void>();
  private lastTimer = 0;
  private wakesAt: Microseconds | null = null;
  private isStopping = false;

  constructor(host: Host, pool: InstancePool, plan: ProcessPlan) {
    this.host = host;
    this.pool = pool;
    this.plan = plan;
    this.net = new NetStack(
      {
        id: host.id,
        names: host.nodes.map((node) => host.nodeName!(node)),
        random: plan.environment.random,
        send: (to, segment) => this.send(to as NodeId, encode(segment) as Segment),
        startTimer: (delayUs, callback) => {
          this.timers.set(++this.lastTimer, callback);
          host.setTimer('Socket', delayUs, this.lastTimer);
          return this.lastTimer;
        },
        stopTimer: (id) => void (this.timers.delete(id) && host.cancelTimer('Socket', id)),
      },
      STACK,
    );
    this.sockets = new Sockets(this.net);
    this.instance = pool.take();
    this.wasi = new ServerWasi(this.instance.memory, plan.environment, this.sockets, (bytes) => plan.log.add(bytes));
  }

  /**
   * Sends a segment without waiting for the disk, so that the simulation can expose a server that responds before its
   * sync completes.
   */
  private send(to: NodeId, segment: Segment): void {
    if (to === this.host.id && this.owns(segment)) this.loopback.push(segment);
    else this.host.sendUnforced(to, segment as Message);
  }

  /** Whether a segment is for this process, and not for a connection that the node's driver has opened. */
  owns({ $to }: Segment): boolean {
    return $to === undefined || this.net.hasConnection($to);
  }

  onSocketTimeout(id: number): void {
    const callback = this.timers.get(id);
    this.timers.delete(id);
    callback?.();
  }

  onWakeTimeout(): void {
    // With clock drift, the clock may read one microsecond less than the requested time.
    this.wasi.advanceTo(this.wakesAt!);
    this.wakesAt = null;
  }

  terminate(): void {
    this.isStopping = true;
    if (!this.wasi.signal(SIGTERM)) this.end();
  }

  /**
   * Runs the program until all its goroutines wait.
   *
   * @throws ProgramError if the program fails
   */
  run(): void {
    if (this.hasEnded) return;
    const { wasi, host } = this;
    wasi.advanceTo(host.now());
    wasi.streams.beginEvent();
    this.plan.environment.storage.beginEvent();
    try {
      this.runUntilIdle();
      this.scheduleWake();
    } catch (error) {
      this.onFailure(error);
    } finally {
      host.stderr?.(() => wasi.streams.errorLines().map(readableLine));
    }
  }

  private runUntilIdle(): void {
    for (let round = 0; round < MOST_ROUNDS; round += 1) {
      while (this.loopback.length > 0) this.net.receive(this.host.id, this.loopback.shift()!);
      if (!this.wasi.canRun) return;
      this.instance!.run(this.wasi);
      this.plan.log.report(this.host);
      this.sockets.flush();
    }
    throw new GuestFailure(`exchanged ${MOST_ROUNDS} messages with itself without waiting`);
  }

  private scheduleWake(): void {
    const { wakesAtUs } = this.wasi;
    if (wakesAtUs === this.wakesAt) return;
    this.wakesAt = wakesAtUs;
    if (wakesAtUs === null) this.host.cancelTimer('Wake');
    else this.host.setTimer('Wake', Math.max(0, wakesAtUs - this.host.now()));
  }

  private onFailure(error: unknown): void {
    const name = this.net.hostName;
    if (error instanceof GuestExit && this.isExpected(error.code)) {
      this.plan.log.report(this.host);
      this.sockets.flush();
      this.end();
      return;
    }
    // A trap may leave the instance in any state, so it is not reused.
    this.instance = null;
    if (error instanceof NotSimulatedError) throw new NotSimulatedError(`${name} ${error.message}`);
    if (!(error instanceof GuestFailure)) throw error;
    if (error.cause instanceof LimitExceeded)
      throw new NotSimulatedError(`${name} exceeded a limit of the simulator: it ${error.message}`);
    const logged = this.wasi.streams.excerpt(readableLine).map((line) => `  ${line}`);
    const lines = [`${name} ${error.message}.`, ...(logged.length === 0 ? [] : ['From its log:', ...logged])];
    throw new ProgramError([...lines, ...(error.hint === null ? [] : [error.hint])].join('\n'));
  }

  /**
   * Whether an exit code is not a failure. During a stop, this includes the code for SIGTERM, because some servers end
   * their shutdown by raising that signal again.
   */
  private isExpected(code: number): boolean {
    return code === 0 || this.plan.exitCodes.includes(code) || (this.isStopping && code === 128 + SIGTERM);
  }

  private end(): void {
    this.hasEnded = true;
    this.net.orphans();
    this.host.quit!();
  }

  release(): void {
    if (this.instance !== null) this.pool.release(this.instance);
    this.instance = null;
    this.plan.environment.storage.onChange = null;
  }
}
