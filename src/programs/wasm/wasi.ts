import type { Host } from '../../core/sim/node.ts';
import { drawIndex, type RandomStream } from '../../core/sim/random/random.ts';
import { textOf } from '../os/data.ts';
import { type Description, DescriptorTable } from '../os/descriptors.ts';
import { fail, SystemError } from '../os/errno.ts';
import { FileSystem } from '../os/fs/file-system.ts';
import type { Directory, Inode } from '../os/fs/inodes.ts';
import { OpenFile } from '../os/fs/open-file.ts';
import type { Sync } from '../os/fs/storage.ts';
import type { GuestMachine } from '../os/machine.ts';
import { GuestExit } from '../shared/errors.ts';
import type { LogCapture } from '../shared/log-capture.ts';
import { concat } from './binary.ts';
import type { BlockingCall } from './go-module.ts';
import type { Memory } from './memory.ts';
import { Streams } from './streams.ts';

/** Everything that a process can observe, apart from its input and its monotonic clock. */
export interface Environment {
  readonly args: readonly string[];
  /** Entries of the form `NAME=value`. */
  readonly variables: readonly string[];
  readonly processId: number;
  readonly random: RandomStream;
  readonly host: Pick<Host, 'now'>;
  readonly machine: GuestMachine;
  readonly log: LogCapture;
}

/** The system call in which a process is suspended. */
export type Wait =
  | { readonly call: 'poll_oneoff'; readonly untilNs: number; readonly subscriptions: number; readonly length: number }
  | { readonly call: Exclude<BlockingCall, 'poll_oneoff'>; readonly file: OpenFile; sync?: Sync };

/** Thrown through the program to suspend it. It is not an Error, because a stack trace would cost time. */
export const SUSPEND = {};

/** Go treats a monotonic time of 0 as an error. */
const BOOT_NS = 1e9;

const [STDIN, STDOUT, STDERR] = [0, 1, 2];
/** The descriptor of the root directory, which is open from the start. */
const ROOT_FD = 3;
const FOLLOWS_LINKS = 1;
const SET_TIME = { access: 1, accessNow: 2, modification: 4, modificationNow: 8 } as const;
const WALL_CLOCK = 0;
const EVENT = { clock: 0, readable: 1 } as const;
const FILE_TYPE = { characterDevice: 2, directory: 3, regular: 4, symlink: 7 } as const;
const OPEN = { create: 1, directory: 2, exclusive: 4, truncate: 8 } as const;
const FLAG = { append: 1, dataSync: 2, nonblocking: 4, sync: 16 } as const;
const RIGHT = { read: 2n, write: 64n } as const;
const SIZE = { subscription: 48, event: 32, fileStatus: 64, directoryEntry: 24 } as const;
/** The files that Linux has and a node lacks. WASI's paths are relative to the root directory. */
const SYSTEM_FILE = /^\/?(dev|proc|sys|usr\/share\/zoneinfo)\//;

const encoder = new TextEncoder();

/**
 * The system calls of one process, as WASI preview 1 defines them. Time, randomness, standard streams and files all
 * come from the simulation, and no call reaches the machine. A call that returns has succeeded; it reports an error by
 * throwing a SystemError. Calls that are not defined here fail with ENOSYS.
 */
export class Wasi {
  readonly streams = new Streams();
  readonly log: LogCapture;
  /** The monotonic time. Every reading advances it by a nanosecond, so that no two readings are equal. */
  nowNs = BOOT_NS;
  /** Null while the process is running. A resumed process repeats the call, which then clears this field. */
  wait: Wait | null = null;
  hasReadInput = false;
  /**
   * The missing features that the program has asked for. As for a native program, they waive a failure until the
   * program sends data, which shows that it can do without them.
   */
  readonly refused = new Set<string>();
  protected readonly memory: Memory;
  protected readonly environment: Environment;
  protected readonly files: FileSystem;
  /** The standard streams are not in the table, which starts at the root directory. */
  protected readonly descriptors = new DescriptorTable(1024 + ROOT_FD);
  /** The entries of each open directory, as of when reading it began. */
  private readonly listings = new WeakMap<OpenFile, readonly (readonly [string, Inode])[]>();
  /** Programs seed generators with the time of day, so nodes that start together must not read the same time. */
  private readonly skewNs: number;
  /** The result of the last write to a file, which is needed again if that write has waited for its sync. */
  private written = 0;

  constructor(memory: Memory, environment: Environment) {
    this.memory = memory;
    this.log = environment.log;
    this.environment = environment;
    this.files = new FileSystem(environment.machine.storage);
    this.addDescriptor(this.files.open(environment.machine.storage.root, '/', { read: true }));
    this.skewNs = drawIndex(environment.random, 1e6);
  }

  advanceTo(nowUs: number): void {
    this.nowNs = Math.max(this.nowNs, BOOT_NS + nowUs * 1000);
  }

  /** The time of the suspended process's next timer, if it has one. */
  get wakesAtUs(): number | null {
    const { wait } = this;
    const hasTimer = wait?.call === 'poll_oneoff' && wait.untilNs <= Number.MAX_SAFE_INTEGER;
    return hasTimer ? Math.ceil((wait.untilNs - BOOT_NS) / 1000) : null;
  }

  /**
   * False if the process is waiting for timers or descriptors and none is ready, so that resuming it would be useless.
   */
  get canRun(): boolean {
    const { wait } = this;
    if (wait?.call !== 'poll_oneoff' || wait.untilNs <= this.nowNs) return true;
    for (let index = 0; index < wait.length; index += 1)
      if (this.isSubscriptionReady(wait.subscriptions + index * SIZE.subscription)) return true;
    return false;
  }

  private isSubscriptionReady(at: number): boolean {
    const kind = this.memory.bytes[at + 8];
    return kind !== EVENT.clock && this.isReady(this.memory.get32(at + 16), kind === EVENT.readable);
  }

  protected isReady(fd: number, forReading: boolean): boolean {
    return !forReading || fd !== STDIN || this.streams.hasInput;
  }

  protected addDescriptor(description: Description): number {
    return this.descriptors.add(description, { lowest: ROOT_FD });
  }

  protected opened(fd: number): OpenFile {
    const open = this.descriptors.get(fd);
    return open instanceof OpenFile ? open : fail('EINVAL');
  }

  private directory(fd: number): Directory {
    const { inode } = this.opened(fd);
    return inode.type === 'directory' ? inode : fail('ENOTDIR');
  }

  private suspend(wait: Wait): never {
    this.wait = wait;
    throw SUSPEND;
  }

  // --- Time, randomness and scheduling ---

  clock_time_get(clock: number, _precision: bigint, result: number): void {
    this.nowNs += 1;
    if (clock !== WALL_CLOCK) {
      this.memory.set64(result, this.nowNs);
      return;
    }
    const { machine, host } = this.environment;
    const offsetNs = BigInt(Math.round(machine.dateUs() - host.now())) * 1000n;
    this.memory.view.setBigUint64(result, offsetNs + BigInt(this.nowNs - BOOT_NS + this.skewNs), true);
  }

  random_get(at: number, length: number): void {
    const bytes = this.memory.slice(at, length);
    for (let index = 0; index < length; index += 1) bytes[index] = drawIndex(this.environment.random, 256);
  }

  sched_yield(): void {}

  /** Go calls this with a timeout when every goroutine is blocked. */
  poll_oneoff(subscriptions: number, events: number, length: number, result: number): void {
    const { memory, wait } = this;
    let untilNs = Number.POSITIVE_INFINITY;
    let count = 0;
    for (let index = 0; index < length; index += 1) {
      const at = subscriptions + index * SIZE.subscription;
      const kind = memory.bytes[at + 8]!;
      if (kind === EVENT.clock) {
        untilNs = wait?.call === 'poll_oneoff' ? wait.untilNs : this.nowNs + memory.get64(at + 24);
        if (untilNs > this.nowNs) continue;
      } else if (!this.isSubscriptionReady(at)) continue;
      const event = events + SIZE.event * count++;
      memory.bytes.copyWithin(event, at, at + 8);
      memory.set32(event + 8, kind << 16);
    }
    if (count === 0) this.suspend({ call: 'poll_oneoff', untilNs, subscriptions, length });
    this.wait = null;
    memory.set32(result, count);
  }

  /** Only programs that splitbrain has built make this call. */
  proc_id(result: number): void {
    this.memory.set32(result, this.environment.processId);
  }

  proc_exit(code: number): never {
    throw new GuestExit(code);
  }

  // --- Arguments and environment variables ---

  args_sizes_get(count: number, size: number): void {
    this.measureStrings(this.environment.args, count, size);
  }

  args_get(pointers: number, at: number): void {
    this.copyStrings(this.environment.args, pointers, at);
  }

  environ_sizes_get(count: number, size: number): void {
    this.measureStrings(this.environment.variables, count, size);
  }

  environ_get(pointers: number, at: number): void {
    this.copyStrings(this.environment.variables, pointers, at);
  }

  private measureStrings(strings: readonly string[], count: number, size: number): void {
    this.memory.set32(count, strings.length);
    this.memory.set32(size, encoder.encode(strings.join('')).length + strings.length);
  }

  private copyStrings(strings: readonly string[], pointers: number, start: number): void {
    let at = start;
    for (const [index, string] of strings.entries()) {
      const bytes = encoder.encode(`${string}\0`);
      this.memory.set32(pointers + 4 * index, at);
      this.memory.bytes.set(bytes, at);
      at += bytes.length;
    }
  }

  // --- Descriptors ---

  fd_read(fd: number, vector: number, _length: number, result: number): void {
    const into = this.memory.buffer(vector);
    if (fd === STDIN) this.hasReadInput = true;
    if (fd === STDIN && !this.streams.hasInput) fail('EAGAIN');
    this.memory.set32(result, fd === STDIN ? this.streams.readInput(into) : this.opened(fd).read(into, null));
  }

  fd_pread(fd: number, vector: number, _length: number, offset: bigint, result: number): void {
    this.memory.set32(result, this.opened(fd).read(this.memory.buffer(vector), Number(offset)));
  }

  fd_write(fd: number, vector: number, _length: number, result: number): void {
    const bytes = this.memory.buffer(vector);
    if (fd === STDOUT) this.streams.writeOutput(bytes);
    else if (fd === STDERR) this.log.write(bytes);
    else this.writeFile('fd_write', fd, bytes, null, result);
    if (fd === STDOUT || fd === STDERR) this.memory.set32(result, bytes.length);
  }

  fd_pwrite(fd: number, vector: number, _length: number, offset: bigint, result: number): void {
    this.writeFile('fd_pwrite', fd, this.memory.buffer(vector), Number(offset), result);
  }

  private writeFile(
    call: 'fd_write' | 'fd_pwrite',
    fd: number,
    bytes: Uint8Array,
    offset: number | null,
    result: number,
  ): void {
    if (this.wait === null) this.written = this.opened(fd).write(bytes, offset);
    this.memory.set32(result, this.written);
    if (this.opened(fd).mode.sync) this.sync(call, fd);
  }

  fd_sync(fd: number): void {
    if (fd <= STDERR) fail('EINVAL');
    this.sync('fd_sync', fd);
  }

  protected sync(call: Exclude<BlockingCall, 'poll_oneoff'>, fd: number): void {
    const wait = this.wait ?? this.suspend({ call, file: this.opened(fd) });
    this.wait = null;
    if (wait.call !== 'poll_oneoff' && wait.sync?.error) fail(wait.sync.error);
  }

  fd_seek(fd: number, offset: bigint, whence: number, result: number): void {
    if (fd <= STDERR) fail('ESPIPE');
    this.memory.set64(result, this.opened(fd).seek(Number(offset), whence));
  }

  fd_close(fd: number): void {
    if (fd > STDERR) this.descriptors.close(fd);
  }

  /** Standard input is nonblocking, so that Go parks only the goroutine that reads it. */
  fd_fdstat_get(fd: number, result: number): void {
    const open = fd <= STDERR ? null : this.opened(fd);
    const flags = fd === STDIN ? FLAG.nonblocking : open?.mode.append ? FLAG.append : 0;
    this.memory.set32(result, typeOf(open?.inode ?? null) | (flags << 16));
    this.memory.slice(result + 8, 16).fill(255);
  }

  fd_fdstat_set_flags(): void {}

  fd_filestat_get(fd: number, result: number): void {
    this.writeStatus(fd <= STDERR ? null : this.opened(fd).inode, result);
  }

  fd_filestat_set_size(fd: number, size: bigint): void {
    this.opened(fd).truncate(Number(size));
  }

  fd_prestat_get(fd: number, result: number): void {
    if (fd !== ROOT_FD) fail('EBADF');
    this.memory.set32(result, 0);
    this.memory.set32(result + 4, '/'.length);
  }

  fd_prestat_dir_name(_fd: number, result: number): void {
    this.memory.bytes[result] = '/'.charCodeAt(0);
  }

  /** The cookie of an entry is its position in a listing that is taken when reading starts. */
  fd_readdir(fd: number, at: number, length: number, cookie: bigint, result: number): void {
    const open = this.opened(fd);
    const directory = this.directory(fd);
    if (cookie === 0n || !this.listings.has(open))
      this.listings.set(
        open,
        directory.names().map((name) => [name, directory.get(name)!]),
      );
    const listing = this.listings.get(open)!;
    const entries: Uint8Array[] = [];
    for (let index = Number(cookie), size = 0; index < listing.length && size < length; index += 1) {
      const [name, inode] = listing[index]!;
      const header = new DataView(new ArrayBuffer(SIZE.directoryEntry));
      header.setUint32(0, index + 1, true);
      header.setUint32(8, inode.number, true);
      header.setUint32(16, name.length, true);
      header.setUint8(20, typeOf(inode));
      entries.push(concat([new Uint8Array(header.buffer), [...name].map((character) => character.charCodeAt(0))]));
      size += SIZE.directoryEntry + name.length;
    }
    const bytes = concat(entries).subarray(0, length);
    this.memory.bytes.set(bytes, at);
    this.memory.set32(result, bytes.length);
  }

  // --- Paths ---

  feature_missing(at: number, length: number): void {
    this.refused.add(textOf(this.memory.slice(at, length)));
  }

  onSent(): void {
    if (this.refused.size > 0) this.refused.clear();
  }

  private usingPath<Result>(at: number, length: number, call: (path: string) => Result): Result {
    const path = this.path(at, length);
    try {
      return call(path);
    } catch (error) {
      if (error instanceof SystemError && error.code === 'ENOENT' && SYSTEM_FILE.test(path))
        this.refused.add(`the file /${path.replace(/^\//, '')}`);
      throw error;
    }
  }

  path_open(
    base: number,
    lookup: number,
    at: number,
    length: number,
    how: number,
    rights: bigint,
    _inherited: bigint,
    flags: number,
    result: number,
  ): void {
    this.descriptors.lowestFree(ROOT_FD);
    const options = {
      noFollow: (lookup & FOLLOWS_LINKS) === 0,
      create: (how & OPEN.create) !== 0,
      directory: (how & OPEN.directory) !== 0,
      exclusive: (how & OPEN.exclusive) !== 0,
      truncate: (how & OPEN.truncate) !== 0,
      read: (rights & RIGHT.read) !== 0n,
      write: (rights & RIGHT.write) !== 0n,
      append: (flags & FLAG.append) !== 0,
      sync: (flags & (FLAG.sync | FLAG.dataSync)) !== 0,
    };
    const open = this.usingPath(at, length, (path) => this.files.open(this.directory(base), path, options));
    this.memory.set32(result, this.addDescriptor(open));
  }

  path_filestat_get(base: number, lookup: number, at: number, length: number, result: number): void {
    const follows = (lookup & FOLLOWS_LINKS) !== 0;
    const inode = this.usingPath(at, length, (path) => this.files.lookUp(this.directory(base), path, follows));
    this.writeStatus(inode, result);
  }

  path_create_directory(base: number, at: number, length: number): void {
    this.files.makeDirectory(this.directory(base), this.path(at, length));
  }

  path_remove_directory(base: number, at: number, length: number): void {
    this.files.removeDirectory(this.directory(base), this.path(at, length));
  }

  path_unlink_file(base: number, at: number, length: number): void {
    this.files.unlink(this.directory(base), this.path(at, length));
  }

  path_rename(base: number, at: number, length: number, toBase: number, toAt: number, toLength: number): void {
    this.files.rename(this.directory(base), this.path(at, length), this.directory(toBase), this.path(toAt, toLength));
  }

  path_link(base: number, _: number, at: number, length: number, toBase: number, toAt: number, toLength: number): void {
    this.files.link(this.directory(base), this.path(at, length), this.directory(toBase), this.path(toAt, toLength));
  }

  path_symlink(targetAt: number, targetLength: number, base: number, at: number, length: number): void {
    this.files.symlink(this.path(targetAt, targetLength), this.directory(base), this.path(at, length));
  }

  path_readlink(base: number, at: number, length: number, into: number, room: number, result: number): void {
    const target = this.files.readLink(this.directory(base), this.path(at, length)).slice(0, room);
    this.memory.bytes.set(
      Uint8Array.from(target, (character) => character.charCodeAt(0)),
      into,
    );
    this.memory.set32(result, target.length);
  }

  path_filestat_set_times(
    base: number,
    lookup: number,
    at: number,
    length: number,
    accessNs: bigint,
    modificationNs: bigint,
    which: number,
  ): void {
    const { machine } = this.environment;
    const inode = this.files.lookUp(this.directory(base), this.path(at, length), (lookup & FOLLOWS_LINKS) !== 0);
    const timeOf = (ns: bigint, given: number, now: number, before: number) =>
      which & given ? Number(ns / 1000n) : which & now ? machine.dateUs() : before;
    machine.storage.setAttributes(inode, {
      atimeUs: timeOf(accessNs, SET_TIME.access, SET_TIME.accessNow, inode.atimeUs),
      mtimeUs: timeOf(modificationNs, SET_TIME.modification, SET_TIME.modificationNow, inode.mtimeUs),
    });
  }

  private path(at: number, length: number): string {
    return textOf(this.memory.slice(at, length));
  }

  /** @param inode null for a standard stream */
  private writeStatus(inode: Inode | null, at: number): void {
    const { memory } = this;
    memory.slice(at, SIZE.fileStatus).fill(0);
    memory.set64(at + 8, inode?.number ?? 0);
    memory.bytes[at + 16] = typeOf(inode);
    memory.set64(at + 24, inode?.links ?? 1);
    memory.set64(at + 32, inode?.size ?? 0);
    for (const [index, us] of (inode === null ? [] : [inode.atimeUs, inode.mtimeUs, inode.ctimeUs]).entries())
      memory.view.setBigUint64(at + 40 + 8 * index, BigInt(Math.round(us)) * 1000n, true);
  }
}

function typeOf(inode: Inode | null): number {
  if (inode === null) return FILE_TYPE.characterDevice;
  return inode.type === 'directory' || inode.type === 'symlink' ? FILE_TYPE[inode.type] : FILE_TYPE.regular;
}
