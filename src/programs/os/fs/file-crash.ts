/**
 * Decides what a crash leaves of one file. The file gets one of the sizes that it has had since its last sync, and each
 * block independently gets one of the contents that it has had.
 */

import { assert } from '../../../core/base/assert.ts';
import { drawIndex, type RandomStream } from '../../../core/sim/random/random.ts';
import type { Step, Transaction } from './durability.ts';
import { PAGE_BYTES } from './image.ts';
import type { RegularFile } from './inodes.ts';

const SECTOR_BYTES = 512;

/** A write, or a truncation to the size `at` if `length` is null. */
export interface DataChange extends Step {
  readonly at: number;
  readonly length: number | null;
  readonly sizeBefore: number;
  /** The bytes that the change replaced or removed, by offset. */
  readonly before: readonly (readonly [at: number, bytes: Uint8Array])[];
  /** On ext4, the transaction of a truncation, and the transaction that precedes a write. */
  transaction?: Transaction;
  after?: Transaction | undefined;
  /** Set once the sync of a range has included the change. For a write, it has the numbers of the durable pages. */
  syncedPages?: Set<number>;
  /** Set once the sync of a range has left out some of its pages. */
  isOutsideSync?: true;
}

export interface ByteRange {
  readonly at: number;
  readonly length: number;
}

/** Returns the numbers of the first page of a range and of the page after it. */
export function pagesOf({ at, length }: Pick<DataChange, 'at' | 'length'>): { first: number; end: number } {
  const first = Math.floor(at / PAGE_BYTES);
  return { first, end: length ? Math.ceil((at + length) / PAGE_BYTES) : first };
}

/** Returns the sector boundary nearest to the middle of a write, or null if the write lies within one sector. */
export function tearingPointOf({ at, length }: ByteRange): number | null {
  const boundary = Math.round((at + length / 2) / SECTOR_BYTES) * SECTOR_BYTES;
  return boundary > at && boundary < at + length ? boundary : null;
}

/** Whether syncs of ranges have made all of a change durable. */
export function isSynced(change: DataChange): boolean {
  const { first, end } = pagesOf(change);
  return change.syncedPages?.size === end - first;
}

interface Choices {
  /** Null to keep no more than the journal requires. */
  readonly random: RandomStream | null;
  /** Whether appended data reaches the disk before the size that covers it. */
  readonly writesDataFirst: boolean;
}

/** Undoes all changes, repeats the parts that survive, and returns the changes that were lost in whole or in part. */
export function undoDataChanges(
  file: RegularFile,
  changes: readonly DataChange[],
  choices: Choices | null,
): DataChange[] {
  const written = new Map<DataChange, Uint8Array>();
  for (const change of changes.toReversed()) {
    if ((choices?.random || change.syncedPages) && change.length !== null)
      written.set(change, file.slice(change.at, change.length));
    for (const [at, bytes] of change.before) file.write(at, bytes);
    file.resize(change.sizeBefore);
  }
  if (choices === null) return [];
  const { random, writesDataFirst } = choices;
  // The size is the one after the first `count` changes.
  const least =
    changes.findLastIndex((each) => each.length === null && (each.transaction?.isDurable || isSynced(each))) + 1;
  const firstLost = changes.findIndex(({ transaction }) => transaction?.isDurable === false);
  const most = firstLost < 0 ? changes.length : firstLost;
  assert(least <= most, 'truncations become durable in order');
  const count = random === null ? least : random() < 0.25 ? most : least + drawIndex(random, most - least + 1);
  const blockBytes = random !== null && random() < 0.5 ? SECTOR_BYTES : PAGE_BYTES;
  let size = drawSize(changes, count, file.size, blockBytes, random);
  const blocksOf = ({ at, length }: DataChange) => {
    const first = Math.floor(at / blockBytes);
    return Array.from(
      { length: length === null ? 0 : Math.ceil((at + length) / blockBytes) - first },
      (_, n) => first + n,
    );
  };

  // For each block, find the last write that has reached the disk.
  const lastKept = new Map<number, number>();
  const keepRate = random === null ? 0 : [0, 0.5, 0.5, 0.9][drawIndex(random, 4)]!;
  const lastTruncation = changes.findLastIndex(({ length }, index) => length === null && index < count);
  // Data that was written beyond a lost truncation went to blocks that the file does not have.
  let barrier = Number.POSITIVE_INFINITY;
  for (const [index, change] of changes.entries()) {
    if (random === null) break;
    if (index >= count && change.length === null && change.at < change.sizeBefore)
      barrier = Math.min(barrier, change.at);
    const extendsFile = writesDataFirst && index > lastTruncation && change.sizeBefore < size;
    for (const block of blocksOf(change)) {
      if ((block + 1) * blockBytes > barrier) break;
      const isCovered = Math.min((block + 1) * blockBytes, change.at + change.length!) > change.sizeBefore;
      if ((extendsFile && isCovered && index <= count) || random() < keepRate) lastKept.set(block, index);
    }
  }

  // A synced page survives, and the file is long enough to contain it.
  for (const [index, change] of changes.entries()) {
    if (change.syncedPages === undefined) continue;
    for (const block of blocksOf(change)) {
      if (!change.syncedPages.has(Math.floor((block * blockBytes) / PAGE_BYTES))) continue;
      lastKept.set(block, Math.max(index, lastKept.get(block) ?? index));
      if (index > lastTruncation) size = Math.max(size, Math.min(change.at + change.length!, (block + 1) * blockBytes));
    }
  }

  const lost = changes.filter((change, index) => {
    const { at, length } = change;
    if (length === null) {
      if (index < count) file.resize(at);
      return index >= count;
    }
    let isWhole = index < count || at + length <= size;
    for (const block of blocksOf(change)) {
      const [from, to] = [Math.max(at, block * blockBytes), Math.min(at + length, (block + 1) * blockBytes)];
      if (index <= (lastKept.get(block) ?? -1)) file.write(from, written.get(change)!.subarray(from - at, to - at));
      else isWhole = false;
    }
    return !isWhole;
  });
  file.resize(size);
  return lost;
}

/** Returns the size after `count` changes. If the next change extends the file, it may have done so in part. */
function drawSize(
  changes: readonly DataChange[],
  count: number,
  initial: number,
  blockBytes: number,
  random: RandomStream | null,
): number {
  const [last, next] = [changes[count - 1], changes[count]];
  const size =
    last === undefined ? initial : last.length === null ? last.at : Math.max(last.sizeBefore, last.at + last.length);
  if (random === null || next === undefined || next.length === null || random() < 0.5) return size;
  const first = Math.floor(Math.max(size, next.at) / blockBytes) + 1;
  const boundaries = Math.ceil((next.at + next.length) / blockBytes) - first;
  return boundaries <= 0 ? size : (first + drawIndex(random, boundaries)) * blockBytes;
}
