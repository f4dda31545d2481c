import { spawn } from 'node:child_process';
import { closeSync, fstatSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { seconds } from '../../../core/base/text/quantities.ts';
import { causeOfEnding } from '../../shared/causes.ts';
import { ProgramError } from '../../shared/errors.ts';
import { STDERR_BYTES_PER_EVENT, stderrLines } from '../../shared/stderr.ts';
import { type Child, isIdle, type Time } from '../child.ts';
import type { Guard } from './guard.ts';
import { InputQueue } from './input-queue.ts';
import type { Pipes } from './pipes.ts';
import { endingOf, HAS_PROC, recordedEnding, recordingStatus } from './process-status.ts';
import type { Watchdog } from './watchdog.ts';

/** The maximum size of one response, in bytes. */
const MOST_ANSWERED = 16 * 2 ** 20;
/** The maximum size of standard error in real time, which keeps a program that logs in a loop from filling the disk. */
const MOST_LOGGED_IN_REAL_TIME = 2 ** 30;
/** Limits on the program output that an error message quotes. */
const LINES_SHOWN = 8;
const CHARACTERS_SHOWN = 200;
const BYTES_SHOWN = 4096;
/** The maximum size of the input that waits for a program in real time, in bytes. */
const MOST_UNREAD = 64 * 2 ** 20;

/** The resources that all programs started by this process share. */
export interface ProgramGroup {
  readonly directory: string;
  readonly pipes: Pipes;
  readonly guard: Guard;
  readonly watchdog: Watchdog;
  readonly buffer: Buffer;
}

/** The working directory and time mode of a program. */
interface Place {
  readonly cwd: string;
  readonly time: Time;
  /** Whether reads block until data is available. The default is to block in virtual time. */
  readonly blocks?: boolean;
}

/** The reasons why a program stopped responding. */
const ENDED = 'ended';
const FLOODED = 'flooded standard error';
const SILENT = 'did not respond';
const UNREADY = 'did not answer init with init_ok';
/** The time that a program has to exit after it has closed its output. */
const EXIT_MS = 1000;
/** The time that a program has to exit after its input is closed. */
const LAST_WORDS_MS = 2000;

const FLUSH =
  'Flush standard output after each line: fflush(stdout) in C, STDOUT.sync = true in Ruby, Flush() of a bufio.Writer in Go.';
const NO_LIBRARY =
  'Virtual time requires one of the client libraries (docs/real-software/maelstrom.md), which print {"idle":null} at startup. For other programs, set \'time: real\' in the scenario.';

/**
 * If the simulated clock falls behind real time by more than this many milliseconds, it is reset, so that all nodes
 * lose the same amount of time.
 */
const MOST_BEHIND_MS = 20;

/**
 * A running program and its pipes. Reads and writes block this thread, because the simulation must wait for its nodes.
 */
export class ProgramProcess implements Child {
  private readonly name: string;
  private readonly command: readonly string[];
  private readonly place: Place;
  private readonly group: ProgramGroup;
  private readonly pid: number;
  /** The file descriptor of the program's input pipe, or null after the pipe is closed. */
  private input: number | null;
  private readonly queue: InputQueue;
  private readonly output: number;
  private readonly log: number;
  /** The file that receives the exit status on a system without /proc. */
  private readonly status: number | null;
  /** A multibyte character may be split across two reads. */
  private readonly decoder = new StringDecoder('utf8');
  private rest = '';
  private isGone = false;
  /** The number of bytes of standard error that `stderr` has consumed. */
  private stderrOffset = 0;
  /** The standard error that was unread when the program failed. */
  private finalStderr: readonly string[] = [];
  /** In real time, the lines that were sent to the program before its first output. */
  private unanswered: string[] | null = [];

  /** @throws ProgramError if the program cannot be started */
  constructor(name: string, command: readonly string[], place: Place, group: ProgramGroup) {
    const [file = '', ...args] = HAS_PROC ? command : recordingStatus(command);
    const { cwd, time, blocks = time === 'virtual' } = place;
    const input = group.pipes.open(true, blocks);
    const output = group.pipes.open(blocks);
    this.log = openUnlinked(join(group.directory, `log-${input.write}`));
    this.status = HAS_PROC ? null : openUnlinked(join(group.directory, `status-${input.write}`));
    const env = { ...process.env, SPLITBRAIN: time, PYTHONHASHSEED: '0', PYTHONUNBUFFERED: '1' };
    const child = spawn(file, args, {
      stdio: [input.read, output.write, this.log, this.status ?? 'ignore'],
      cwd,
      env,
      detached: true,
    });
    child.on('error', () => {});
    child.unref();
    closeSync(input.read);
    closeSync(output.write);
    this.name = name;
    this.command = command;
    this.place = place;
    this.group = group;
    this.input = input.write;
    this.queue = new InputQueue(input.write);
    this.output = output.read;
    this.pid = child.pid ?? 0;
    if (child.pid === undefined) {
      this.close();
      throw new ProgramError(
        `${name}: ${file} cannot be started. Check that it is executable (chmod +x) and that the interpreter in its #! line exists.`,
      );
    }
    group.guard.watch(this.pid);
  }

  exchange(line: string | null): readonly string[] {
    const { watchdog } = this.group;
    watchdog.begin(this.pid, this.log);
    if (line !== null) this.write(`${line}\n`);
    const lines: string[] = [];
    for (let bytes = 0; ;) {
      for (let end = this.rest.indexOf('\n'); end >= 0; end = this.rest.indexOf('\n')) {
        const text = this.rest.slice(0, end);
        this.rest = this.rest.slice(end + 1);
        lines.push(text);
        if (!isIdle(text)) continue;
        watchdog.end();
        return lines;
      }
      const count = readSync(this.output, this.group.buffer);
      bytes += count;
      if (count === 0) this.fail(this.reason, line, lines);
      if (bytes > MOST_ANSWERED) this.fail(`printed more than ${MOST_ANSWERED / 2 ** 20} MB`, line, lines);
      this.rest += this.decoder.write(this.group.buffer.subarray(0, count));
    }
  }

  /** The wall-clock time at which the run started, or null until the program's output is first read. */
  private startedMs: number | null = null;

  say(line: string): void {
    this.unanswered?.push(line);
    this.queue.push(`${line}\n`);
    if (this.queue.bytes > MOST_UNREAD)
      this.fail(`left more than ${MOST_UNREAD / 2 ** 20} MB of input unread`, null, []);
  }

  heard(atUs: number | null): readonly string[] {
    if (atUs !== null) this.waitUntil(atUs / 1000);
    const untilMs = performance.now() + this.group.watchdog.patienceMs;
    for (;;) {
      this.queue.flush();
      const lines = this.printed();
      if (lines.length > 0) this.unanswered = null;
      if (atUs !== null || lines.length > 0) return lines;
      if (performance.now() > untilMs) this.fail(UNREADY, null, []);
      sleep(1);
    }
  }

  private waitUntil(atMs: number): void {
    this.startedMs ??= performance.now() - atMs;
    const leftMs = this.startedMs + atMs - performance.now();
    if (leftMs > 0) sleep(leftMs);
    else if (leftMs < -MOST_BEHIND_MS) this.startedMs -= leftMs;
  }

  /** Returns the complete lines that are currently available. */
  private printed(): readonly string[] {
    const { buffer } = this.group;
    try {
      if (fstatSync(this.log).size > MOST_LOGGED_IN_REAL_TIME) this.fail(FLOODED, null, []);
      for (let count = buffer.length; count === buffer.length;) {
        count = readSync(this.output, buffer);
        if (count === 0) this.fail(ENDED, null, []);
        this.rest += this.decoder.write(buffer.subarray(0, count));
        if (this.rest.length > MOST_ANSWERED) this.fail(`printed more than ${MOST_ANSWERED / 2 ** 20} MB`, null, []);
      }
    } catch (error) {
      // There is nothing more to read yet.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    const lines = this.rest.split('\n');
    this.rest = lines.pop()!;
    return lines;
  }

  stderr(): readonly string[] {
    if (this.isGone) return this.finalStderr;
    const unread = fstatSync(this.log).size - this.stderrOffset;
    if (unread <= 0) return [];
    const bytes = Buffer.alloc(Math.min(unread, STDERR_BYTES_PER_EVENT));
    readSync(this.log, bytes, 0, bytes.length, this.stderrOffset);
    this.stderrOffset += unread;
    return stderrLines(bytes.toString('utf8'), unread - bytes.length);
  }

  pause(): void {
    this.signal('SIGSTOP');
  }

  resume(): void {
    this.signal('SIGCONT');
  }

  /** The reason why the program stopped responding. */
  private get reason(): string {
    const { watchdog } = this.group;
    if (!watchdog.hasKilled(this.pid)) return ENDED;
    if (watchdog.exceededMemory) return `used more than ${watchdog.memoryLimit / 2 ** 20} MB of memory`;
    return watchdog.isFlooded(this.log) ? FLOODED : SILENT;
  }

  /** The exit status, which becomes available shortly after the process has closed its output. */
  private get ending(): string {
    const read = () => (this.status === null ? endingOf(this.pid) : recordedEnding(this.status));
    for (let waitedMs = 0; waitedMs < EXIT_MS && read() === null; waitedMs += 1) sleep(1);
    return read() ?? '';
  }

  private write(text: string): void {
    try {
      writeSync(this.input!, text);
    } catch (error) {
      // The program has exited, but its earlier output must still be read.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    }
  }

  private fail(what: string, line: string | null, lines: readonly string[]): never {
    const { watchdog } = this.group;
    const patience = what === SILENT || what === UNREADY ? ` within ${seconds(watchdog.patienceMs * 1000)}` : '';
    watchdog.end();
    const ending = what === ENDED ? this.ending : '';
    const printed = [...lines, this.rest].filter((text) => text !== '').slice(0, LINES_SHOWN);
    const logged = this.lastLogged();
    this.finalStderr = this.stderr();
    this.kill();
    const isNew = line === null && this.unanswered !== null;
    const after = line !== null ? ` after this line: ${line.slice(0, 300)}` : isNew ? ' after it was started.' : '.';
    throw new ProgramError(
      [
        `${this.name} ${what}${ending}${patience}${after}`,
        ...(printed.length === 0 ? ['It printed nothing.'] : ['It printed:', ...printed.map(indented)]),
        ...(logged.length === 0 ? [] : ['On standard error:', ...logged.map(indented)]),
        ...(isNew ? this.hintFor(what, printed) : []),
      ].join('\n'),
      causeOfEnding({ text: `${what}${ending}`, isExit: what === ENDED }, logged),
    );
  }

  /** Suggests causes for a program that never sent its first message. */
  private hintFor(what: string, printed: readonly string[]): readonly string[] {
    if (printed.length > 0) return ['Standard output is for messages; print to standard error instead.'];
    if (what !== SILENT && what !== UNREADY) return [];
    const kept = this.keptBack();
    if (kept.length > 0) return ['The program buffers its output until it exits:', ...kept.map(indented), FLUSH];
    return what === SILENT ? [NO_LIBRARY] : [];
  }

  /**
   * Restarts the program and closes its input immediately. A program that does not flush its output then prints what it
   * has buffered.
   */
  private keptBack(): readonly string[] {
    const { watchdog, buffer } = this.group;
    const again = new ProgramProcess(this.name, this.command, { ...this.place, blocks: true }, this.group);
    watchdog.begin(again.pid, again.log, LAST_WORDS_MS);
    for (const line of this.unanswered ?? []) again.write(`${line}\n`);
    again.closeInput();
    let text = '';
    for (let count = -1; count !== 0 && text.length < BYTES_SHOWN;) {
      count = readSync(again.output, buffer);
      text += again.decoder.write(buffer.subarray(0, count));
    }
    watchdog.end();
    again.kill();
    return text.split('\n', LINES_SHOWN).filter((line) => line !== '');
  }

  private lastLogged(): readonly string[] {
    const { size } = fstatSync(this.log);
    const bytes = Buffer.alloc(Math.min(size, BYTES_SHOWN));
    readSync(this.log, bytes, 0, bytes.length, size - bytes.length);
    const lines = bytes
      .toString('utf8')
      .split('\n')
      .filter((line) => line.trim() !== '');
    const last = lines.slice(-LINES_SHOWN);
    // Go, Rust and Java print the error first, followed by a long stack trace.
    const cause = lines.find((line) => /panic|exception|fatal/i.test(line));
    return cause === undefined || last.includes(cause) ? last : [cause, '…', ...last.slice(2)];
  }

  kill(): void {
    if (this.isGone) return;
    this.signal('SIGKILL');
    this.group.guard.forget(this.pid);
    this.close();
  }

  /** Signals the whole process group, including the program's children. */
  private signal(signal: NodeJS.Signals): void {
    try {
      process.kill(-this.pid, signal);
    } catch {
      // The program has already exited.
    }
  }

  private close(): void {
    this.isGone = true;
    this.closeInput();
    for (const end of [this.output, this.log, this.status]) if (end !== null) closeSync(end);
  }

  private closeInput(): void {
    if (this.input !== null) closeSync(this.input);
    this.input = null;
  }
}

function openUnlinked(path: string): number {
  const file = openSync(path, 'w+');
  unlinkSync(path);
  return file;
}

const sleeper = new Int32Array(new SharedArrayBuffer(4));

function sleep(ms: number): void {
  Atomics.wait(sleeper, 0, 0, ms);
}

function indented(line: string): string {
  return `  ${line.slice(0, CHARACTERS_SHOWN)}`;
}
