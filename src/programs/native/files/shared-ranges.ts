import { assert } from '../../../core/base/assert.ts';
import { type Description, release, retain } from '../../os/descriptors.ts';
import { PAGE_BYTES } from '../../os/fs/image.ts';
import type { RegularFile } from '../../os/fs/inodes.ts';

/** What a shared mapping refers to. */
export interface SharedMemory {
  /** The same for every mapping of the same memory. */
  readonly key: string;
  /** The file, if the mapping can change it. */
  readonly file?: RegularFile;
  /** The open file, which stays open and keeps its locks while it is mapped. */
  readonly holds?: Description;
  /** Called when mprotect allows stores. */
  readonly onWritable?: () => void;
}

export interface SharedRange {
  readonly start: number;
  readonly end: number;
  readonly memory: SharedMemory;
  /** The offset of `start` in the memory. */
  readonly offset: number;
}

type RangeChange = (ranges: SharedRanges) => void;

export function wholePages(length: number): number {
  return Math.ceil(length / PAGE_BYTES) * PAGE_BYTES;
}

/** Returns the part of a range that lies between two addresses, if there is one. */
function clipped(range: SharedRange, from: number, to: number): SharedRange[] {
  const start = Math.max(range.start, from);
  const end = Math.min(range.end, to);
  return start < end ? [{ start, end, memory: range.memory, offset: range.offset + start - range.start }] : [];
}

function heldBy(ranges: readonly SharedRange[]): Description[] {
  return ranges.flatMap(({ memory }) => memory.holds ?? []);
}

function outside(ranges: readonly SharedRange[], start: number, length: number): readonly SharedRange[] {
  const end = start + wholePages(length);
  const overlaps = (range: SharedRange) => length > 0 && range.start < end && range.end > start;
  if (!ranges.some(overlaps)) return ranges;
  return ranges.flatMap((range) =>
    overlaps(range) ? [...clipped(range, 0, start), ...clipped(range, end, range.end)] : range,
  );
}

/** The shared mappings of one address space. They never overlap. Lengths are rounded up to whole pages. */
export class SharedRanges {
  all: readonly SharedRange[];
  /** If set, this list collects what the tracer does, so that a tape can repeat it. */
  changes: RangeChange[] | null = null;
  /** The number of processes that have this address space. It is more than 1 after vfork. */
  private users = 0;

  constructor(inherited: readonly SharedRange[] = []) {
    this.all = inherited;
  }

  addUser(): void {
    this.users += 1;
    if (this.users === 1) heldBy(this.all).forEach(retain);
  }

  removeUser(): void {
    if (this.users === 1) this.replace([]);
    this.users -= 1;
  }

  private replace(ranges: readonly SharedRange[]): void {
    const old = this.all;
    this.all = ranges;
    // A fork that only serves inspection has no user, and must not affect the simulation.
    if (this.users === 0 || ranges === old) return;
    heldBy(ranges).forEach(retain);
    heldBy(old).forEach(release);
  }

  at(address: number): SharedRange | undefined {
    return this.all.find(({ start, end }) => address >= start && address < end);
  }

  within(start: number, length: number): readonly SharedRange[] {
    return this.all.flatMap((range) => clipped(range, start, start + wholePages(length)));
  }

  add(start: number, length: number, memory: SharedMemory, offset: number): void {
    assert(start % PAGE_BYTES === 0 && offset % PAGE_BYTES === 0, 'a mapping starts at a page');
    this.replace([...outside(this.all, start, length), { start, end: start + wholePages(length), memory, offset }]);
  }

  /** Follows an mprotect that allows stores. */
  allowStores(start: number, length: number): void {
    this.changes?.push((ranges) => ranges.allowStores(start, length));
    for (const { memory } of this.within(start, length)) memory.onWritable?.();
  }

  remove(start: number, length: number): void {
    this.changes?.push((ranges) => ranges.remove(start, length));
    this.replace(outside(this.all, start, length));
  }

  /** Follows a successful mremap. An old length of 0 keeps the old mapping. */
  move(from: number, oldLength: number, to: number, length: number): void {
    this.changes?.push((ranges) => ranges.move(from, oldLength, to, length));
    const range = this.at(from);
    const others = outside(outside(this.all, from, oldLength), to, length);
    if (range === undefined) this.replace(others);
    else {
      const offset = range.offset + from - range.start;
      this.replace([...others, { start: to, end: to + wholePages(length), memory: range.memory, offset }]);
    }
  }
}
