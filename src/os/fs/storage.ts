/**
 * Keeps a node's files on its simulated disk, as a log of changes. One Storage lasts until the node crashes, and acts as
 * its page cache.
 *
 * The disk first discards the records that it had not persisted, as it does for any log. A sync persists the whole log,
 * but should protect only the synced file, so recovery then drops further records.
 */
import type { Log } from '../../sim/disk/disk-types.js';
import { drawIndex, type RandomStream, randomStream } from '../../sim/random/random.js';
import { LimitExceeded } from '../errno.js';
import { type Durability, type Sync, survivors } from './durability.js';
import { FILE_LIMITS } from './limits.js';
import { type Change, FIRST_INODE, FileTree } from './tree.js';

/**
 * The first record after each crash. Its seed selects the unsynced changes that will survive the next crash. The seed
 * is stored so that every later recovery reaches the same result.
 */
interface Start {
  readonly op: 'start';
  readonly seed: number;
}

export type FileRecord = Change | Sync | Start;

/** The name of the log on the simulated disk. */
export const FILES = 'files';

export interface StorageOptions {
  readonly durability: Durability;
  /** The files that exist before the run, by absolute path, with one character per byte. */
  readonly installed?: Readonly<Record<string, string>>;
}

export class Storage {
  readonly tree = new FileTree();
  /** Called after each change, so that memory mappings can follow it. */
  onChange: ((change: Change) => void) | null = null;
  private readonly log: Log<FileRecord>;
  private readonly random: RandomStream;
  private hasStarted = false;
  private written = 0;
  private changesInEvent = 0;

  /** Recovers the files that earlier crashes left on the disk. */
  constructor(log: Log<FileRecord>, random: RandomStream, { durability, installed = {} }: StorageOptions) {
    this.log = log;
    this.random = random;
    for (const [path, data] of Object.entries(installed)) this.tree.install(path, data);
    const boots: { readonly seed: number; readonly records: (Change | Sync)[] }[] = [];
    for (const record of log.slice(1, log.length)) {
      if (record.op === 'start') boots.push({ seed: record.seed, records: [] });
      else boots.at(-1)!.records.push(record);
      if (record.op === 'write') this.written += record.data.length;
    }
    for (const { seed, records } of boots) {
      for (const change of survivors(records, durability, randomStream(String(seed), FILES))) this.tree.apply(change);
    }
  }

  /** An inode number that no earlier record has used. */
  get nextInode(): number {
    return FIRST_INODE + this.log.length + (this.hasStarted ? 0 : 1);
  }

  beginEvent(): void {
    this.changesInEvent = 0;
  }

  /** @throws LimitExceeded if the node has exceeded a limit */
  change(change: Change): void {
    if (change.op === 'write') this.written += change.data.length;
    if (this.written > FILE_LIMITS.written)
      throw new LimitExceeded(`wrote more than ${FILE_LIMITS.written / 2 ** 20} MB to files in one run`);
    this.changesInEvent += 1;
    if (this.changesInEvent > FILE_LIMITS.changesAtOnce)
      throw new LimitExceeded(`made more than ${FILE_LIMITS.changesAtOnce} file changes without blocking`);
    this.checkRoom();
    this.start();
    this.log.appendUnforced(change);
    this.tree.apply(change);
    this.onChange?.(change);
  }

  /** @throws LimitExceeded if the log may not grow */
  checkRoom(): void {
    if (this.log.length >= FILE_LIMITS.changes)
      throw new LimitExceeded(`made more than ${FILE_LIMITS.changes} file changes and syncs in one run`);
  }

  /** Starts a sync, and returns a number for `hasSynced`. */
  sync(sync: Sync): number {
    this.start();
    this.log.append(sync);
    return this.log.length;
  }

  hasSynced(sync: number): boolean {
    return this.log.durableLength >= sync;
  }

  /** Whether anything has been written or synced since the last crash. */
  get isUsed(): boolean {
    return this.hasStarted;
  }

  get isDurable(): boolean {
    return this.log.durableLength === this.log.length;
  }

  /**
   * Flips one bit in the data of a write to a file that still exists. It chooses the last such write at or before
   * `index`, or else the first one after `index`.
   *
   * @returns false if no file has any data
   */
  corrupt(index: number): boolean {
    const existing = new Set(this.tree.paths().map(([, file]) => file.inode));
    const isLive = (record: FileRecord): record is Extract<Change, { op: 'write' }> =>
      record.op === 'write' && existing.has(record.inode) && record.at < this.tree.file(record.inode)!.size;
    const write = this.log.slice(1, index).findLast(isLive) ?? this.log.slice(1, this.log.length).find(isLive);
    if (write === undefined) return false;
    const { path, inode } = write;
    const file = this.tree.file(inode)!;
    const at = write.at + drawIndex(this.random, Math.min(write.data.length, file.size - write.at));
    const byte = new Uint8Array(1);
    file.read(at, byte);
    const data = String.fromCharCode(byte[0]! ^ (1 << drawIndex(this.random, 8)));
    this.change({ op: 'write', path, inode, at, data });
    this.sync({ op: 'sync', path, inode });
    return true;
  }

  private start(): void {
    if (!this.hasStarted) this.log.appendUnforced({ op: 'start', seed: drawIndex(this.random, 2 ** 31) });
    this.hasStarted = true;
  }
}
