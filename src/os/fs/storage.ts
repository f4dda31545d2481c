/**
 * The files of one node, for the whole run. Every change is also a record in the journal of the node's disk, which times
 * the syncs and shows the change in traces.
 */
import {
  type Corruption,
  type CrashState,
  type DiskDamage,
  endErrors,
  type FileFault,
} from '../../sim/disk/disk-health.js';
import type { DiskDevice, FileStore, UndoneChange } from '../../sim/disk/file-store.js';
import { drawIndex, type RandomStream, randomStream } from '../../sim/random/random.js';
import { assert } from '../assert.js';
import { textOf } from '../data.js';
import { fail, LimitExceeded } from '../errno.js';
import { DiskSpace } from './disk-space.js';
import { type Durability, type NameChange, type Step, Unsynced } from './durability.js';
import type { ByteRange } from './file-crash.js';
import { type DirectoryImage, type FileImage, type Image, PAGE_BYTES } from './image.js';
import { Directory, type Inode, imageOf, RegularFile, SpecialFile, SymbolicLink } from './inodes.js';
import { FILE_LIMITS } from './limits.js';
import { matchesPath } from './path-pattern.js';

/** The name under which traces and triggers know the changes to files. */
export const FILES = 'files';

/** A change as traces show it. Paths and data have one character per byte. */
export type FileRecord =
  | { readonly op: 'start'; readonly seed: number }
  | ({ readonly path: string; readonly inode: number } & (
      | { readonly op: 'write'; readonly at: number; readonly data: string; readonly short?: true }
      | { readonly op: 'truncate'; readonly size: number }
      | { readonly op: 'create' | 'mkdir' | 'link' | 'remove' | 'sync' }
      | { readonly op: 'fail'; readonly code: FileFault['code'] }
      | { readonly op: 'rename'; readonly newPath: string }
    ));

export interface Sync {
  readonly isDone: boolean;
  readonly error: 'EIO' | null;
  /** For a blocking sync, the node's monotonic time at which it is due to end. */
  readonly endsAtUs?: number | undefined;
}

export interface SyncOptions {
  readonly dataOnly?: boolean;
  /** Limits the sync of a file to the pages that contain these bytes. */
  readonly range?: ByteRange;
  /** Says that the caller continues at once, but would in reality have waited for the sync. */
  readonly blocks?: boolean;
  /** How many of the file's failures the caller has seen. Default: those that any sync has reported. */
  readonly reportedFailures?: number;
}

interface StartedSync {
  /** The number of the sync's record in the journal. */
  record: number;
  readonly sequence: number;
  readonly inode: Inode | null;
  readonly dataOnly: boolean;
  readonly blocks: boolean;
  readonly range: ByteRange | undefined;
}

export interface StorageOptions {
  readonly durability: Durability;
  /** Returns the files that exist before the run. */
  image(): DirectoryImage;
  /** The time of files whose image has none. */
  readonly epochUs: number;
}

/** What the storage takes from the running process. */
export interface StorageUser {
  /** Only the first change after each boot draws a number, so reading a file does not affect the run. */
  random(): number;
  dateUs(): number;
}

type Attributes = Partial<Pick<Inode, 'mode' | 'uid' | 'gid' | 'atimeUs' | 'mtimeUs'>>;
type Entry = { readonly directory: Directory; readonly name: string };

const FIRST_INODE = 4;
/** The inodes of an image have numbers that start at this value. */
const FIRST_INSTALLED = 2 ** 30;
const DAY_US = 86_400_000_000;
const WRITEBACK_INTERVAL_US = 1_000_000;

export class Storage implements FileStore {
  readonly name = FILES;
  root!: Directory;
  /** The paths of the real files that have been copied to this disk. The originals are no longer visible. */
  readonly copiedPaths = new Set<string>();
  user!: StorageUser;
  space!: DiskSpace;
  /** How often the node has lost power. */
  crashes = 0;
  discardedRecords = 0;
  /** How many syncs have had data to write. Only these can fail. */
  flushes = 0;
  private readonly device: DiskDevice;
  private readonly options: StorageOptions;
  private unsynced!: Unsynced;
  private installed = new Map<Image, Inode>();
  private volatileRoots: Directory[] = [];
  private nextInstalled = FIRST_INSTALLED;
  private sequence = 0;
  /** Chooses what the next crash keeps. Null until the first change after a boot. */
  private seed: number | null = null;
  private syncs: StartedSync[] = [];
  private lastRecord = 0;
  /** The first change that a process made after a fault had ended it. */
  private firstUnreal: number | null = null;
  /** The last write to each file, oldest first. */
  private readonly lastWrites = new Map<RegularFile, { readonly at: number; readonly length: number }>();
  private readonly mapped = new Set<RegularFile>();
  private isCollecting = false;
  private nextWritebackUs = 0;
  private readonly inEvent = { changes: 0, bytes: 0 };

  constructor(device: DiskDevice, options: StorageOptions) {
    this.device = device;
    this.options = options;
    this.replace(undefined);
  }

  // --- Contents ---

  read(file: RegularFile, at: number, into: Uint8Array): number {
    this.collect(file);
    // Linux's default mount option, relatime.
    const nowUs = this.user.dateUs();
    if (file.atimeUs <= Math.max(file.mtimeUs, file.ctimeUs, nowUs - DAY_US)) file.atimeUs = nowUs;
    return file.read(at, into);
  }

  write(file: RegularFile, at: number, bytes: Uint8Array, isShort = false): void {
    const { length } = bytes;
    if (length === 0) return;
    this.collect(file);
    assert(Number.isSafeInteger(at) && at >= 0, 'a write has a valid offset');
    const step = this.begin(length);
    // Stores to a mapping are also collected at the end of a process, which must not fail.
    if (!this.isCollecting) this.space.requireMemory();
    const [sizeBefore, before] = [file.size, at < file.size ? [[at, file.slice(at, length)] as const] : []];
    file.write(at, bytes);
    this.space.noteChange(file);
    this.touch(file, at, at + length);
    if (file.isVolatile) return;
    this.unsynced.addData(file, { sequence: step.sequence, timeUs: step.timeUs, at, length, sizeBefore, before });
    this.lastWrites.delete(file);
    this.lastWrites.set(file, { at, length });
    this.record(() => ({
      op: 'write',
      path: file.path,
      inode: file.number,
      at,
      data: textOf(bytes),
      ...(isShort && { short: true }),
    }));
  }

  resize(file: RegularFile, size: number): void {
    this.collect(file);
    const sizeBefore = file.size;
    const step = size === sizeBefore ? null : this.begin();
    const before = file.resize(size);
    this.space.noteChange(file);
    this.touch(file, Math.min(size, sizeBefore), Math.max(size, sizeBefore));
    if (step === null || file.isVolatile) return;
    this.unsynced.addData(file, { ...step, at: size, length: null, sizeBefore, before });
    this.record(() => ({ op: 'truncate', path: file.path, inode: file.number, size }));
  }

  /** Writes the pages of a mapping that differ from the file. Bytes beyond the end of the file are ignored. */
  store(file: RegularFile, at: number, bytes: Uint8Array): void {
    const page = new Uint8Array(PAGE_BYTES);
    for (let done = 0; done < Math.min(bytes.length, file.size - at); done += PAGE_BYTES) {
      const stored = bytes.subarray(done, done + file.read(at + done, page));
      if (!startsWith(page, stored)) this.write(file, at + done, stored);
    }
  }

  /** Notes that a file may be mapped, so that its mappings are collected when the process ends. */
  noteOpen(file: RegularFile): void {
    this.mapped.add(file);
    this.space.update(file, 1);
  }

  noteClosed(file: RegularFile): void {
    this.space.update(file, -1);
    if (!this.device.isEnding()) this.unsynced.addClose({ sequence: this.sequence, timeUs: this.device.now() }, file);
    if (file.mappings.size === 0 && file.nameCount === 0) this.mapped.delete(file);
  }

  private collect(file: RegularFile): void {
    if (file.mappings.size === 0 || this.isCollecting) return;
    this.isCollecting = true;
    try {
      for (const mapping of file.mappings) mapping.collect?.();
    } finally {
      this.isCollecting = false;
    }
  }

  private touch(inode: Inode, from = 0, to = 0): void {
    inode.mtimeUs = inode.ctimeUs = this.user.dateUs();
    if (inode.type === 'file' && from < to) for (const mapping of inode.mappings) mapping.follow(from, to);
  }

  /** Attributes are durable at once. */
  setAttributes(inode: Inode, attributes: Attributes): void {
    Object.assign(inode, attributes, { ctimeUs: this.user.dateUs() });
  }

  // --- Names. `FileSystem` checks that these changes are valid. ---

  create(entry: Entry, image: Image): Inode {
    const step = this.begin();
    const inode = this.inodeOf(FIRST_INODE + step.sequence - 1, image, this.user.dateUs());
    const op = image.type === 'directory' ? 'mkdir' : 'create';
    this.changeNames(step, 'create', inode, [[entry, inode]], () => ({ op, path: inode.path, inode: inode.number }));
    return inode;
  }

  /** Creates a file that has no name. Reports call it `#` and its number, as Linux does. */
  createUnnamed(directory: Directory, image: FileImage): RegularFile {
    const file = new RegularFile(FIRST_INODE + this.begin().sequence - 1, image, this.user.dateUs());
    return Object.assign(file, { parent: directory, name: `#${file.number}`, isVolatile: directory.isVolatile });
  }

  link(entry: Entry, inode: Inode): void {
    this.changeNames(this.begin(), 'create', inode, [[entry, inode]], () => ({
      op: 'link',
      path: inode.path,
      inode: inode.number,
    }));
  }

  remove(entry: Entry, inode: Inode): void {
    const path = entry.directory.pathOf(entry.name);
    this.changeNames(this.begin(), 'remove', inode, [[entry, undefined]], () => ({
      op: 'remove',
      path,
      inode: inode.number,
    }));
  }

  rename(from: Entry, to: Entry, inode: Inode): void {
    const path = from.directory.pathOf(from.name);
    const record = (): FileRecord => ({ op: 'rename', path, newPath: inode.path, inode: inode.number });
    this.changeNames(
      this.begin(),
      'rename',
      inode,
      [
        [from, undefined],
        [to, inode],
      ],
      record,
    );
  }

  private changeNames(
    step: Step,
    op: NameChange['op'],
    inode: Inode,
    changes: readonly (readonly [Entry, Inode | undefined])[],
    record: () => FileRecord,
  ): void {
    const entries = changes.map(([{ directory, name }, after]) => {
      const before = directory.get(name);
      directory.set(name, after);
      this.touch(directory);
      if (before?.type === 'file' && before !== after && op === 'remove' && before.nameCount === 0)
        this.lastWrites.delete(before);
      return { directory, name, ...(before && { before }) };
    });
    for (const { before } of entries) if (before?.type === 'file') this.space.update(before);
    inode.ctimeUs = this.user.dateUs();
    if (entries[0]!.directory.isVolatile) return;
    this.unsynced.addNames(step, { op, inode, entries });
    this.record(record);
  }

  private inodeOf(number: number, image: Image, nowUs: number): Inode {
    if (image.type === 'file') return new RegularFile(number, image, nowUs);
    if (image.type === 'symlink') return new SymbolicLink(number, image, nowUs);
    if (image.type !== 'directory') return new SpecialFile(number, image, nowUs);
    const directory = new Directory(number, image, nowUs, (inner) => this.load(inner));
    if (image.isVolatile) this.volatileRoots.push(directory);
    return directory;
  }

  private load(image: Image): Inode {
    const inode = this.installed.get(image) ?? this.inodeOf(this.nextInstalled++, image, this.options.epochUs);
    if (image.type !== 'directory') this.installed.set(image, inode);
    return inode;
  }

  /** Adds or replaces a name as if it had been there before the run: no fault affects the change, and no crash undoes it. */
  install(directory: Directory, name: string, image: Image): Inode {
    const inode = this.load(image);
    directory.set(name, inode);
    return inode;
  }

  // --- Syncs ---

  /** Starts a sync of a file, of a directory or, with null, of everything. */
  sync(inode: Inode | null, { dataOnly = false, blocks = false, range, reportedFailures }: SyncOptions = {}): Sync {
    for (const file of inode === null ? this.mapped : inode.type === 'file' ? [inode] : []) this.collect(file);
    if (inode?.isVolatile) return { isDone: true, error: null };
    const { journal } = this.device;
    const { sequence } = this.begin();
    if (this.unsynced.dirtyFiles(inode).length > 0) this.flushes += 1;
    let hasFailed = this.device.health.errors.length > 0 && this.failWrites(inode, sequence);
    if (inode?.type === 'file') {
      const { failures } = inode;
      hasFailed = failures.count > (reportedFailures ?? failures.reported);
      failures.reported = failures.count;
    }
    const record = this.firstUnreal === null ? journal.written + 1 : Number.POSITIVE_INFINITY;
    const sync = { record, sequence, inode, dataOnly, blocks, range };
    this.syncs = [...this.syncs.filter((each) => each.record > journal.durable), sync];
    const what = hasFailed ? ({ op: 'fail', code: 'EIO' } as const) : ({ op: 'sync' } as const);
    this.record(() => ({ ...what, path: inode?.path ?? '/', inode: inode?.number ?? 0 }), sync);
    const endsAtUs = blocks && this.firstUnreal === null ? this.device.reserveSync?.() : undefined;
    return new SyncProgress(journal, record, hasFailed ? 'EIO' : null, endsAtUs);
  }

  // --- Errors ---

  private faultOn(code: FileFault['code'], file: Pick<Inode, 'path' | 'isVolatile'>): FileFault | undefined {
    const applies = (fault: FileFault) => fault.code === code && matchesPath(fault.path ?? '/', file.path);
    return file.isVolatile || this.firstUnreal !== null || this.device.isEnding()
      ? undefined
      : this.device.health.errors.find(applies);
  }

  private noteError(code: FileFault['code'], path: string): void {
    const fault = this.faultOn(code, { path, isVolatile: false });
    if (fault?.mayExit) this.device.health.excusesExit = true;
    if (fault?.once) endErrors(this.device.health, fault.id);
    this.device.onError?.();
  }

  freeBytesFor(file: Pick<Inode, 'path' | 'isVolatile'>): number {
    return this.device.health.errors.length > 0 && this.faultOn('ENOSPC', file) ? 0 : this.space.freeBytesFor(file);
  }

  isFullFor(file: Pick<Inode, 'path' | 'isVolatile'>): boolean {
    return this.freeBytesFor(file) < PAGE_BYTES;
  }

  /** A program may treat a short write as the error, or get ENOSPC when it writes the rest. */
  writeShort(file: RegularFile, at: number, bytes: Uint8Array): void {
    const { mayExit = false, once = false } = this.faultOn('ENOSPC', file) ?? {};
    if (mayExit) this.device.health.excusesExit = true;
    this.device.onError?.();
    // The stored payload hashes of other faults do not include the flag.
    this.write(file, at, bytes, mayExit || once);
  }

  failForSpace(path: string, { number: inode }: Inode): never {
    this.begin();
    this.record(() => ({ op: 'fail', code: 'ENOSPC', path, inode }));
    this.noteError('ENOSPC', path);
    fail('ENOSPC');
  }

  /** Fails to write the dirty pages that a sync covers and a fault affects. Returns false if there are none. */
  private failWrites(inode: Inode | null, sequence: number): boolean {
    const failing = () => this.unsynced.dirtyFiles(inode).filter((file) => this.faultOn('EIO', file));
    if (failing().length === 0) return false;
    // The syncs in progress will report success, so their data must not fail.
    if (!this.device.journal.isLying)
      for (const sync of this.syncs) if (sync.record > this.device.journal.durable) this.settle(sync);
    const files = failing();
    for (const file of files) {
      this.unsynced.failWrites(file, sequence);
      file.failures.count += 1;
      this.noteError('EIO', file.path);
    }
    return files.length > 0;
  }

  // --- Bookkeeping ---

  /** Whether the disk has completed every sync, and nothing has changed since. */
  get isDurable(): boolean {
    return this.device.journal.durable >= this.lastRecord;
  }

  get unsyncedChanges(): number {
    return this.unsynced.count;
  }

  /** Whether anything has been written or synced since the last crash. */
  get isUsed(): boolean {
    return this.seed !== null;
  }

  beginEvent(): void {
    this.inEvent.changes = this.inEvent.bytes = 0;
  }

  /** @throws LimitExceeded if the node has exceeded a limit */
  private begin(bytes = 0): Step {
    const { device, inEvent } = this;
    inEvent.changes += 1;
    inEvent.bytes += bytes;
    if (inEvent.bytes > FILE_LIMITS.bytesAtOnce)
      throw new LimitExceeded(`wrote more than ${FILE_LIMITS.bytesAtOnce / 2 ** 20} MB to files without blocking`);
    if (inEvent.changes > FILE_LIMITS.changesAtOnce)
      throw new LimitExceeded(`made more than ${FILE_LIMITS.changesAtOnce} file changes without blocking`);
    if (device.journal.unsynced > FILE_LIMITS.unsyncedChanges)
      throw new LimitExceeded(`made more than ${FILE_LIMITS.unsyncedChanges} file changes without a sync`);
    if (device.isEnding()) this.firstUnreal ??= this.sequence + 1;
    if (this.seed === null) {
      const seed = drawIndex(() => this.user.random(), 2 ** 31);
      this.seed = seed;
      this.sequence += 1;
      this.record(() => ({ op: 'start', seed }));
    }
    const timeUs = device.now();
    if (timeUs >= this.nextWritebackUs) this.writeBack();
    return { sequence: ++this.sequence, timeUs };
  }

  private record(describe: () => FileRecord, sync: StartedSync | null = null): void {
    if (this.firstUnreal !== null) return;
    const { journal } = this.device;
    const record = journal.strict === null && journal.watcher === null ? null : describe();
    journal.strict?.(record);
    journal.record(this, sync, sync !== null);
    this.lastRecord = journal.written;
    journal.watcher?.appended(FILES, this.sequence, record, sync !== null);
  }

  // --- Events of the disk ---

  settle(data: unknown): void {
    const sync = data as StartedSync | null;
    if (sync === null) return;
    const { inode, sequence, dataOnly, range } = sync;
    if (range !== undefined && inode?.type === 'file') this.unsynced.syncRange(inode, sequence, dataOnly, range);
    else this.unsynced.sync(inode, sequence, dataOnly);
  }

  undo(): void {
    this.discardedRecords += 1;
  }

  recovered(): void {
    this.syncs = [];
    this.lastRecord = 0;
  }

  writeBack(): void {
    const { health, journal } = this.device;
    this.nextWritebackUs = this.device.now() + WRITEBACK_INTERVAL_US;
    const isWorking = health.stalls === 0 && !health.isBroken && !health.errors.some(({ code }) => code === 'EIO');
    if (health.writesBack && isWorking && !journal.isLying) this.unsynced.writeBack(this.device.now());
  }

  endProcess(): void {
    this.beginEvent();
    for (const file of this.mapped) {
      this.collect(file);
      file.mappings.clear();
    }
    this.mapped.clear();
    if (this.firstUnreal !== null) this.unsynced.revert(this.firstUnreal);
    this.firstUnreal = null;
    this.space.recount({ hasCrashed: false });
  }

  crash(kept: number, isTorn: boolean): readonly UndoneChange[] {
    this.crashes += 1;
    for (const directory of this.volatileRoots) directory.reset();
    const { crashState = null } = this.device.health;
    const undone = crashState === null ? this.loseUnsynced(kept, isTorn) : this.leave(crashState);
    this.space.recount({ hasCrashed: true });
    return undone;
  }

  private leave(state: CrashState): readonly UndoneChange[] {
    const {
      unsynced,
      device: { journal },
    } = this;
    this.seed = null;
    this.writeBack();
    // The program has got past its blocking syncs, so they have completed.
    for (const sync of this.syncs)
      if (sync.blocks && sync.record <= this.lastRecord && !journal.isLying) this.settle(sync);
    if (typeof state === 'number') return unsynced.crash(randomStream(String(state), FILES));
    const torn = state === 'partial' ? unsynced.tearLatest() : [];
    if (state === 'latest') unsynced.keepLatest();
    else if (state !== 'lost') unsynced.sync(null, this.sequence, false);
    return [...unsynced.crash(null), ...torn];
  }

  private loseUnsynced(kept: number, isTorn: boolean): readonly UndoneChange[] {
    const { journal } = this.device;
    if (this.seed === null) return [];
    const random = randomStream(String(this.seed), FILES);
    this.seed = null;
    this.writeBack();
    const outcome = isTorn ? 'some' : (['none', 'all', 'some', 'some', 'some', 'some'] as const)[drawIndex(random, 6)];
    if (outcome === 'all' && !journal.isLying) this.unsynced.sync(null, this.sequence, false);
    // What a program does after a blocking sync has happened only if that sync has completed.
    for (const sync of this.syncs.filter(({ record }) => record > journal.durable)) {
      const completes = sync.record <= journal.durable + kept || (sync.blocks && outcome === 'some' && random() < 0.5);
      if (completes && !journal.isLying) this.settle(sync);
      else if (sync.blocks) {
        this.unsynced.revert(sync.sequence);
        break;
      }
    }
    return this.unsynced.crash(outcome === 'none' ? null : random);
  }

  corrupt(how: Corruption, random: RandomStream, path = '/'): DiskDamage | null {
    const files = [...this.lastWrites].filter(
      ([file, { at }]) => file.nameCount > 0 && at < file.size && matchesPath(path, file.path),
    );
    if (files.length === 0) return null;
    const [file, { at, length }] = files.at(how === 'tail' ? -1 : drawIndex(random, files.length))!;
    const [from, to] = [how === 'tail' ? at : 0, Math.min(file.size, at + length)];
    const offset = from + drawIndex(random, to - from);
    if (how === 'truncate') {
      const { size } = file;
      // A crash must not bring the removed bytes back, so the truncation and the changes before it are durable.
      const step = { sequence: ++this.sequence, timeUs: this.device.now() };
      this.unsynced.addData(file, { ...step, at: offset, length: null, sizeBefore: size, before: file.resize(offset) });
      this.unsynced.sync(file, step.sequence, false);
      for (const mapping of file.mappings) mapping.follow(offset, size);
      return { file: file.path, index: offset, truncated: true };
    }
    file.write(offset, Uint8Array.of(file.slice(offset, 1)[0]! ^ (1 << drawIndex(random, 8))));
    for (const mapping of file.mappings) mapping.follow(offset, offset + 1);
    return { file: file.path, index: offset };
  }

  copy(): unknown {
    return imageOf(this.root);
  }

  replace(copy: unknown): void {
    this.unsynced = new Unsynced(this.options.durability);
    [this.installed, this.volatileRoots] = [new Map(), []];
    this.lastWrites.clear();
    this.copiedPaths.clear();
    this.space = new DiskSpace(this.device.health.sizeBytes);
    this.root = this.inodeOf(1, (copy as Image | undefined) ?? this.options.image(), this.options.epochUs) as Directory;
    this.root.nameCount = 1;
  }
}

/** An object literal with a getter would get a new hidden class each time. */
class SyncProgress implements Sync {
  readonly error: Sync['error'];
  readonly endsAtUs: Sync['endsAtUs'];
  private readonly journal: { readonly durable: number };
  private readonly record: number;

  constructor(journal: { readonly durable: number }, record: number, error: Sync['error'], endsAtUs: Sync['endsAtUs']) {
    this.journal = journal;
    this.record = record;
    this.error = error;
    this.endsAtUs = endsAtUs;
  }

  get isDone(): boolean {
    return this.journal.durable >= this.record;
  }
}

function startsWith(bytes: Uint8Array, prefix: Uint8Array): boolean {
  for (let at = 0; at < prefix.length; at += 1) if (bytes[at] !== prefix[at]) return false;
  return true;
}
