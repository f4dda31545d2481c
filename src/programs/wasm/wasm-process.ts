import { type Child, isIdle } from '../external/child.ts';
import { GuestExit, GuestFailure, NotSimulatedError, ProgramError } from '../shared/errors.ts';
import { describeGaps } from '../shared/gaps.ts';
import type { Instance, InstancePool } from './instance.ts';
import { type Environment, Wasi } from './wasi.ts';

/** The start of every input line of the wire protocol. */
const TIMESTAMP = /^\{"now":(\d+),?/;
const LINE_SHOWN = 300;
const USE_REAL_TIME = "Linux has these features: name a binary from 'go build' in 'run', and set 'time: real'.";

/**
 * One process of a Go program. For an ordinary Maelstrom program, this class acts as the client library: it takes the
 * time from each input line, and reports the next wake-up time. A program that does use the client library receives the
 * lines unchanged.
 */
export class WasmProcess implements Child {
  private readonly name: string;
  private readonly pool: InstancePool;
  private readonly environment: Environment;
  private readonly wasi: Wasi;
  private instance: Instance | null;
  private usesLibrary = false;
  /** Whether the sync for which the process waits has been handed to the disk. */
  private isSyncing = false;

  constructor(name: string, pool: InstancePool, environment: Environment, nowUs: number) {
    this.name = name;
    this.pool = pool;
    this.environment = environment;
    this.instance = pool.take();
    this.wasi = new Wasi(this.instance.memory, environment);
    this.wasi.advanceTo(nowUs);
  }

  exchange(line: string | null): readonly string[] {
    const { streams, log } = this.wasi;
    log.beginEvent();
    this.environment.machine.storage.beginEvent();
    const message = line === null ? null : this.receive(line);
    if (!this.waitsForDisk || this.isSynced) this.run(message);
    const lines = streams.takeOutput();
    if (this.wasi.refused.size > 0 && !lines.every(isIdle)) this.wasi.onSent();
    if (line === null) this.usesLibrary = lines.some(isIdle);
    if (!this.usesLibrary) lines.push(`{"idle":${this.wasi.wakesAtUs}}`);
    return lines;
  }

  /** Sets the clock and queues the input. Returns the message, or null if the line contains none. */
  private receive(line: string): string | null {
    const [prefix, nowUs] = TIMESTAMP.exec(line)!;
    this.wasi.advanceTo(Number(nowUs));
    const rest = line.slice(prefix.length);
    const message = rest === '}' || rest.startsWith('"seed"') ? null : `{${rest}`;
    const input = this.usesLibrary ? line : message;
    if (input !== null) this.wasi.streams.addInput(input);
    return message;
  }

  private run(message: string | null): void {
    this.isSyncing = false;
    try {
      this.instance!.run(this.wasi);
    } catch (error) {
      if (!(error instanceof GuestFailure)) throw error;
      // A trap may leave the instance in any state, so it is not reused.
      this.instance = null;
      const gaps = { refused: [...this.wasi.refused], missingPaths: [], remedy: USE_REAL_TIME };
      const gap = describeGaps(this.name, gaps, () => this.wasi.log.excerpt());
      if (gap !== null) throw new NotSimulatedError(gap);
      throw Object.assign(this.describe(error, message), { isExit: error instanceof GuestExit });
    }
  }

  private describe(failure: GuestFailure, message: string | null): ProgramError {
    const { message: what, hint } = failure;
    const logged = this.wasi.log.excerpt().map((line) => `  ${line}`);
    return new ProgramError(
      [
        `${this.name} ${what}.`,
        ...(message === null ? [] : [`It had just received: ${message.slice(0, LINE_SHOWN)}`]),
        ...(logged.length === 0 ? [] : ['On standard error:', ...logged]),
        ...[hint, this.hint].filter((each) => each !== null),
      ].join('\n'),
      this.wasi.log.causeOf(failure),
    );
  }

  get hint(): string | null {
    if (!this.pool.module.mayListen || this.wasi.hasReadInput) return null;
    return "The program has not read standard input. If it listens on a socket instead, set 'speaks: sockets'.";
  }

  private get pendingSync() {
    const { wait } = this.wasi;
    return wait !== null && wait.call !== 'poll_oneoff' ? wait : null;
  }

  get waitsForDisk(): boolean {
    return this.pendingSync !== null;
  }

  /** Hands the sync for which the process waits, if any, to the disk. */
  startSync(): void {
    const wait = this.pendingSync;
    if (wait === null || this.isSyncing) return;
    this.isSyncing = true;
    wait.sync = wait.file.sync();
  }

  /** Whether the process is blocked in a sync that has completed, so that the next exchange resumes it. */
  get isSynced(): boolean {
    return this.isSyncing && this.environment.machine.storage.isDurable;
  }

  stderr(): readonly string[] {
    return this.wasi.log.lines();
  }

  kill(): void {
    if (this.instance !== null) this.pool.release(this.instance);
    this.instance = null;
  }

  say(): never {
    throw this.notInRealTime();
  }

  heard(): never {
    throw this.notInRealTime();
  }

  pause(): void {}

  resume(): void {}

  private notInRealTime(): ProgramError {
    return new ProgramError("WebAssembly nodes run only in virtual time. Remove 'time: real' from the scenario.");
  }
}
