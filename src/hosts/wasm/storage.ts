/**
 * Keeps a node's files on its simulated disk, as a log of changes, and decides what a crash leaves of them.
 *
 * - Syncing a file makes its own writes durable, but not the writes to other files.
 * - Directory changes become durable in order, and syncing any file or directory makes all earlier ones durable.
 * - Of the changes that were not synced, each file and the directory tree keep a prefix, which is often empty. The last
 *   write of such a prefix may be torn at a sector boundary.
 *
 * The disk first discards the records that it had not persisted, as it does for any log. A sync persists the whole log,
 * so recovery drops more records to give each file only the guarantee of its own syncs.
 */
import type { Log } from '../../sim/disk/disk-types.js';
import { drawIndex, type RandomStream, randomStream } from '../../sim/random/random.js';
import { type Change, FIRST_INODE, FileTree } from './file-tree.js';
import { GuestFailure, LIMITS, megabytes } from './limits.js';

export interface Sync {
  readonly op: 'sync';
  readonly path: string;
  readonly inode: number;
}

/**
 * Begins the records of one process. Its seed decides which of that process's unsynced changes survive, so that every
 * later recovery reaches the same result.
 */
interface Start {
  readonly op: 'start';
  readonly seed: number;
}

export type FileRecord = Change | Sync | Start;

/** The name of the log on the simulated disk. */
export const FILES = 'files';
const SECTOR = 512;
/** Stands for the directory tree where an inode number is expected. */
const TREE = 0;

export class Storage {
  readonly tree = new FileTree();
  private readonly log: Log<FileRecord>;
  private readonly random: RandomStream;
  private hasStarted = false;
  private written = 0;
  private changesInEvent = 0;

  /** Recovers the files that earlier processes left on the disk. */
  constructor(log: Log<FileRecord>, random: RandomStream) {
    this.log = log;
    this.random = random;
    const processes: { readonly seed: number; readonly records: (Change | Sync)[] }[] = [];
    for (const record of log.slice(1, log.length)) {
      if (record.op === 'start') processes.push({ seed: record.seed, records: [] });
      else processes.at(-1)!.records.push(record);
      if (record.op === 'write') this.written += record.data.length;
    }
    for (const { seed, records } of processes) {
      for (const change of survivors(records, randomStream(String(seed), FILES))) this.tree.apply(change);
    }
  }

  /** An inode number that no earlier record has used. */
  get nextInode(): number {
    return FIRST_INODE + this.log.length + (this.hasStarted ? 0 : 1);
  }

  beginEvent(): void {
    this.changesInEvent = 0;
  }

  /** @throws GuestFailure if the node has exceeded a limit */
  change(change: Change): void {
    if (change.op === 'write') this.written += change.data.length;
    if (this.written > LIMITS.written)
      throw new GuestFailure(`wrote more than ${megabytes(LIMITS.written)} to files in one run`);
    this.changesInEvent += 1;
    if (this.changesInEvent > LIMITS.fileChangesAtOnce)
      throw new GuestFailure(`made more than ${LIMITS.fileChangesAtOnce} file changes without blocking`);
    this.checkRoom();
    this.start();
    this.log.appendUnforced(change);
    this.tree.apply(change);
  }

  /** @throws GuestFailure if the log may not grow */
  checkRoom(): void {
    if (this.log.length >= LIMITS.fileChanges)
      throw new GuestFailure(`made more than ${LIMITS.fileChanges} file changes and syncs in one run`);
  }

  /** Starts a sync, which is complete when `isDurable` is true. */
  sync(sync: Sync): void {
    this.start();
    this.log.append(sync);
  }

  get isDurable(): boolean {
    return this.log.durableLength === this.log.length;
  }

  /**
   * Flips one bit that a write left in an existing file. The write is the last one up to this index, or else the first
   * one after it.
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

/** Returns the changes of one process that survive its crash, in order. */
function survivors(records: readonly (Change | Sync)[], random: RandomStream): readonly Change[] {
  const kept = records.map((record) => (record.op === 'sync' ? null : record));
  const unsynced = new Map<number, number[]>();
  for (const [index, record] of records.entries()) {
    if (record.op === 'sync') {
      unsynced.delete(record.inode);
      unsynced.delete(TREE);
      continue;
    }
    const owner = record.op === 'write' || record.op === 'truncate' ? record.inode : TREE;
    if (!unsynced.has(owner)) unsynced.set(owner, []);
    unsynced.get(owner)!.push(index);
  }
  for (const indexes of unsynced.values()) {
    const count = random() < 0.5 ? 0 : 1 + drawIndex(random, indexes.length);
    for (const index of indexes.slice(count)) kept[index] = null;
    const last = indexes[count - 1];
    if (last !== undefined) kept[last] = torn(kept[last]!, random);
  }
  return kept.filter((change) => change !== null);
}

/** Keeps the first sectors of a write, possibly all of them. */
function torn(change: Change, random: RandomStream): Change {
  if (change.op !== 'write') return change;
  const first = Math.floor(change.at / SECTOR);
  const sectors = Math.ceil((change.at + change.data.length) / SECTOR) - first;
  const end = (first + 1 + drawIndex(random, sectors)) * SECTOR;
  return { ...change, data: change.data.slice(0, end - change.at) };
}
