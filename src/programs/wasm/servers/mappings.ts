import { LimitExceeded } from '../../os/errno.ts';
import type { Mapping, RegularFile } from '../../os/fs/inodes.ts';
import { megabytes } from '../limits.ts';
import type { Memory } from '../memory.ts';

/** How much a file may grow while it is mapped, if the mapping is longer than the file. */
const GROWTH_BYTES = 24 * 2 ** 20;
const LARGEST_BYTES = 256 * 2 ** 20;

interface MappedRange {
  readonly file: RegularFile;
  readonly offset: number;
  /** `length` is the requested length, and `size` is the number of those bytes that are backed by memory. */
  readonly length: number;
  readonly size: number;
}

/**
 * The memory-mapped files of one process. A mapping is a copy that is updated whenever its file changes. Memory backs
 * every byte of the file within the mapping, so an access can fall outside the copy only if it is beyond the end of the
 * file. Such an access is an error on Linux too.
 */
export class Mappings {
  private readonly memory: Memory;
  private readonly byAddress = new Map<number, MappedRange & Mapping>();

  constructor(memory: Memory) {
    this.memory = memory;
  }

  /** Returns how much memory a mapping needs. */
  sizeFor(file: RegularFile, offset: number, length: number): number {
    const size = Math.min(length, Math.max(0, file.size - offset) + GROWTH_BYTES);
    if (size > LARGEST_BYTES) throw new LimitExceeded(`mapped more than ${megabytes(LARGEST_BYTES)} of a file`);
    return size;
  }

  /** @param at the address of memory that is filled with zeros */
  add(at: number, range: MappedRange): void {
    const mapping = { ...range, follow: (from: number, to: number) => this.follow(at, range, from, to) };
    range.file.read(range.offset, this.memory.slice(at, range.size));
    range.file.mappings.add(mapping);
    this.byAddress.set(at, mapping);
  }

  /** Returns the size of the mapping, or null if there is none at this address. */
  remove(at: number): number | null {
    const mapping = this.byAddress.get(at);
    mapping?.file.mappings.delete(mapping);
    this.byAddress.delete(at);
    return mapping?.size ?? null;
  }

  private follow(at: number, { file, offset, length, size }: MappedRange, start: number, end: number): void {
    if (Math.min(length, file.size - offset) > size)
      throw new LimitExceeded(`extended ${file.path} by more than ${megabytes(GROWTH_BYTES)} while it was mapped`);
    const [from, to] = [Math.max(0, start - offset), Math.min(size, end - offset)];
    if (from >= to) return;
    const part = this.memory.slice(at + from, to - from);
    part.fill(0, file.read(offset + from, part));
  }
}
