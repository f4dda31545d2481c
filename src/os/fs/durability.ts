/**
 * Decides which changes to files survive a crash.
 *
 * - Syncing a file makes its own writes durable, but not the writes to other files.
 * - Of the changes that were not synced, each file and each directory keeps a prefix, which is often empty. The last
 *   write of such a prefix may be torn at a sector boundary.
 */
import { drawIndex, type RandomStream } from '../../sim/random/random.js';
import type { Change } from './tree.js';

/**
 * When the creation, renaming or removal of a file becomes durable.
 *
 * - `posix`: when its directory is synced, which is all that fsync(2) promises. Syncing a directory also makes the
 *   creation of that directory and of its ancestors durable.
 * - `ext4`: when any file or directory is synced, because all directory changes share one ordered journal.
 */
export type Durability = 'posix' | 'ext4';

export interface Sync {
  readonly op: 'sync';
  readonly path: string;
  readonly inode: number;
}

const SECTOR = 512;
/** Stands for all directories where an inode number is expected. */
const JOURNAL = 0;

/** Returns the changes that survive a crash, in order. */
export function survivors(
  records: readonly (Change | Sync)[],
  durability: Durability,
  random: RandomStream,
): readonly Change[] {
  const kept = records.map((record) => (record.op === 'sync' ? null : record));
  const unsynced = new Map<number, number[]>();
  for (const [index, record] of records.entries()) {
    if (record.op === 'sync') {
      unsynced.delete(record.inode);
      unsynced.delete(JOURNAL);
      continue;
    }
    const owner = ownerOf(record, durability);
    if (!unsynced.has(owner)) unsynced.set(owner, []);
    unsynced.get(owner)!.push(index);
  }
  for (const indexes of unsynced.values()) {
    const count = random() < 0.5 ? 0 : 1 + drawIndex(random, indexes.length);
    for (const index of indexes.slice(count)) kept[index] = null;
    const last = indexes[count - 1];
    if (last !== undefined) kept[last] = torn(kept[last]!, random);
  }
  if (durability === 'posix') keepPrerequisites(records, kept);
  return kept.filter((change) => change !== null);
}

/** Returns the inode whose sync makes a change durable. A rename belongs to the directory of the new name. */
function ownerOf(change: Change, durability: Durability): number {
  const [directory] = directoriesOf(change);
  if (directory === undefined) return (change as { readonly inode: number }).inode;
  return durability === 'ext4' ? JOURNAL : directory;
}

function directoriesOf(change: Change): readonly number[] {
  return [...('to' in change ? [change.to.directory] : []), ...('from' in change ? [change.from.directory] : [])];
}

/**
 * Restores the directory changes on which a surviving change depends: the earlier changes to the same directories, and
 * the creation of the directories and files that it refers to.
 */
function keepPrerequisites(records: readonly (Change | Sync)[], kept: (Change | null)[]): void {
  const [directories, linked] = [new Set<number>(), new Set<number>()];
  for (let index = records.length - 1; index >= 0; index -= 1) {
    const record = records[index]!;
    if (record.op === 'sync') {
      directories.add(record.inode);
      continue;
    }
    const changed = directoriesOf(record);
    const isNeeded =
      changed.some((directory) => directories.has(directory)) ||
      (record.op === 'mkdir' && directories.has(record.inode)) ||
      (record.op === 'create' && linked.has(record.inode));
    if (isNeeded) kept[index] = record;
    if (kept[index] === null) continue;
    for (const directory of changed) directories.add(directory);
    if (record.op === 'link') linked.add(record.inode);
  }
}

/** Keeps the first sectors of a write, possibly all of them. */
function torn(change: Change, random: RandomStream): Change {
  if (change.op !== 'write') return change;
  const first = Math.floor(change.at / SECTOR);
  const sectors = Math.ceil((change.at + change.data.length) / SECTOR) - first;
  const end = (first + 1 + drawIndex(random, sectors)) * SECTOR;
  return { ...change, data: change.data.slice(0, end - change.at) };
}
