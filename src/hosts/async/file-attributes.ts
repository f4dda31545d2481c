import type { Change } from '../../os/fs/tree.js';

/** The permission bits and times of a file or directory. Times are in milliseconds since the start of the run. */
export interface Attributes {
  readonly permissions: number;
  readonly atime: number;
  readonly mtime: number;
  readonly ctime: number;
  readonly birthtime: number;
}

const DAY_MS = 86_400_000;

/** The attributes of one node's files, by inode. A change is durable at once, so it is not part of the disk's log. */
export class AttributeTable {
  readonly #changed = new Map<number, Partial<Attributes>>();

  of(inode: number, isDirectory: boolean): Attributes {
    const permissions = isDirectory ? 0o755 : 0o644;
    return { permissions, atime: 0, mtime: 0, ctime: 0, birthtime: 0, ...this.#changed.get(inode) };
  }

  set(inode: number, attributes: Partial<Attributes>): void {
    this.#changed.set(inode, { ...this.#changed.get(inode), ...attributes });
  }

  follow(change: Change, now: number): void {
    const modified = { mtime: now, ctime: now };
    if ('from' in change) this.set(change.from.directory, modified);
    if ('to' in change) this.set(change.to.directory, modified);
    if (change.op === 'write' || change.op === 'truncate') this.set(change.inode, modified);
    // An inode number can be reused after a crash, so discard any attributes that an earlier file left.
    if (change.op === 'create' || change.op === 'mkdir')
      this.#changed.set(change.inode, { ...modified, atime: now, birthtime: now });
  }

  /** Updates the access time as the mount option `relatime` does, which is Linux's default. */
  followRead(inode: number, now: number): void {
    const { atime, mtime, ctime } = this.of(inode, false);
    if (atime <= Math.max(mtime, ctime, now - DAY_MS)) this.set(inode, { atime: now });
  }
}
