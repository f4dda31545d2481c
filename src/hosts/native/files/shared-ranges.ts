import { assert } from '../../../os/assert.js';
import { PAGE_BYTES } from '../../../os/fs/image.js';
import type { RegularFile } from '../../../os/fs/inodes.js';

/** What a shared mapping refers to. */
export interface SharedMemory {
  /** The same for every mapping of the same memory. */
  readonly key: string;
  /** The file, if the mapping can change it. */
  readonly file?: RegularFile;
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

export function wholePages(length: number): number {
  return Math.ceil(length / PAGE_BYTES) * PAGE_BYTES;
}

/** Returns the part of a range that lies between two addresses, if there is one. */
function clipped(range: SharedRange, from: number, to: number): SharedRange[] {
  const start = Math.max(range.start, from);
  const end = Math.min(range.end, to);
  return start < end ? [{ start, end, memory: range.memory, offset: range.offset + start - range.start }] : [];
}

/** The shared mappings of one address space. They never overlap. Lengths are rounded up to whole pages. */
export class SharedRanges {
  all: readonly SharedRange[];

  constructor(inherited: readonly SharedRange[] = []) {
    this.all = inherited;
  }

  at(address: number): SharedRange | undefined {
    return this.all.find(({ start, end }) => address >= start && address < end);
  }

  within(start: number, length: number): readonly SharedRange[] {
    return this.all.flatMap((range) => clipped(range, start, start + wholePages(length)));
  }

  add(start: number, length: number, memory: SharedMemory, offset: number): void {
    assert(start % PAGE_BYTES === 0 && offset % PAGE_BYTES === 0, 'a mapping starts at a page');
    this.remove(start, length);
    this.all = [...this.all, { start, end: start + wholePages(length), memory, offset }];
  }

  remove(start: number, length: number): void {
    const end = start + wholePages(length);
    if (length === 0 || !this.all.some((range) => range.start < end && range.end > start)) return;
    this.all = this.all.flatMap((range) => [...clipped(range, 0, start), ...clipped(range, end, range.end)]);
  }

  /** Follows a successful mremap. An old length of 0 keeps the old mapping. */
  move(from: number, oldLength: number, to: number, length: number): void {
    const range = this.at(from);
    this.remove(from, oldLength);
    if (range === undefined) this.remove(to, length);
    else this.add(to, length, range.memory, range.offset + from - range.start);
  }
}
