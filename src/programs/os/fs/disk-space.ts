/** Counts the space of the files that a node has changed. Names, and files that it only reads, take none. */
import { assert } from '../../../core/base/assert.ts';
import { LimitExceeded } from '../errno.ts';
import type { Inode, RegularFile } from './inodes.ts';
import { FILE_LIMITS } from './limits.ts';

/** What a disk without a size reports. Many servers refuse to work on a disk that looks small or nearly full. */
const ROOMY = { totalBytes: 256 * 2 ** 30, freeBytes: 192 * 2 ** 30 };

const inMegabytes = (bytes: number) => `${Math.round(bytes / 2 ** 20)} MB`;

interface Account {
  opens: number;
  isChanged: boolean;
  /** What the file contributes to the two totals. */
  usedBytes: number;
  heldBytes: number;
}

export class DiskSpace {
  /** How often a file has taken more space. */
  allocations = 0;
  private readonly size: number | undefined;
  private readonly accounts = new Map<RegularFile, Account>();
  /** The space on the disk, which includes reservations. */
  private usedBytes = 0;
  /** The data in the simulator's memory, which includes files in a tmpfs. */
  private heldBytes = 0;

  constructor(size: number | undefined) {
    this.size = size;
  }

  get isLimited(): boolean {
    return this.size !== undefined;
  }

  /** Stores to mappings can exceed the size, because they cannot fail. */
  get isExceeded(): boolean {
    return this.size !== undefined && this.usedBytes > this.size;
  }

  freeBytesFor({ isVolatile }: Pick<Inode, 'isVolatile'>): number {
    return this.size === undefined || isVolatile ? Number.POSITIVE_INFINITY : Math.max(0, this.size - this.usedBytes);
  }

  reportFor(inode: Inode | null): { readonly totalBytes: number; readonly freeBytes: number } {
    if (this.size === undefined || inode === null || inode.isVolatile) return ROOMY;
    return { totalBytes: this.size, freeBytes: this.freeBytesFor(inode) };
  }

  noteChange(file: RegularFile): void {
    this.update(file, 0, true);
  }

  /** Counts a file again. A file without a name keeps its space until it is closed. */
  update(file: RegularFile, changeOfOpens = 0, isChanged = false): void {
    const account = this.accounts.get(file) ?? { opens: 0, isChanged, usedBytes: 0, heldBytes: 0 };
    account.opens = Math.max(0, account.opens + changeOfOpens);
    account.isChanged ||= isChanged;
    const exists = file.nameCount > 0 || account.opens > 0;
    if (exists && account.isChanged) this.charge(account, file.isVolatile ? 0 : file.allocatedBytes, file.dataBytes);
    else this.charge(account, 0, 0);
    if (exists) this.accounts.set(file, account);
    else this.accounts.delete(file);
  }

  private charge(account: Account, usedBytes: number, heldBytes: number): void {
    if (usedBytes > account.usedBytes) this.allocations += 1;
    this.usedBytes += usedBytes - account.usedBytes;
    this.heldBytes += heldBytes - account.heldBytes;
    account.usedBytes = usedBytes;
    account.heldBytes = heldBytes;
    assert(this.usedBytes >= 0 && this.heldBytes >= 0, 'no file frees more space than it has taken');
  }

  /** Counts every file again when the node has no process left. */
  recount({ hasCrashed }: { readonly hasCrashed: boolean }): void {
    for (const [file, account] of this.accounts) {
      if (hasCrashed && file.isVolatile) {
        this.charge(account, 0, 0);
        this.accounts.delete(file);
      } else this.update(file, -account.opens);
    }
  }

  /** @throws LimitExceeded if the files take too much of the simulator's memory */
  requireMemory(): void {
    const limit = FILE_LIMITS.totalBytes + (this.size ?? 0);
    if (this.heldBytes <= limit) return;
    const [largest] = [...this.accounts].reduce((a, b) => (b[1].heldBytes > a[1].heldBytes ? b : a));
    throw new LimitExceeded(
      `has more than ${inMegabytes(limit)} in files. The largest is ${largest.path}, with ${inMegabytes(largest.dataBytes)}. ` +
        "To allow more, or to let the disk fill up, set 'disk.size'",
    );
  }
}
