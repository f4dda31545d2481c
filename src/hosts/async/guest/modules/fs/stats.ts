import type { FileInfo } from '../../../node-files.js';

/** The time of files that have not been changed since the node booted. It is the start of virtual time. */
const EPOCH_MS = Date.UTC(2025, 0, 1);
const BLOCK_BYTES = 4096;

/** Every entry is a regular file or a directory. */
abstract class Entry {
  abstract isDirectory(): boolean;

  isFile(): boolean {
    return !this.isDirectory();
  }
}
for (const kind of ['SymbolicLink', 'BlockDevice', 'CharacterDevice', 'FIFO', 'Socket'])
  Object.defineProperty(Entry.prototype, `is${kind}`, { value: () => false, writable: true, configurable: true });

export class Stats extends Entry {
  readonly mode: number;
  readonly size: number;

  constructor({ inode, size, isDirectory, modifiedMs = EPOCH_MS }: FileInfo, usesBigints = false) {
    super();
    this.mode = isDirectory ? 0o40755 : 0o100644;
    this.size = isDirectory ? BLOCK_BYTES : size;
    Object.assign(this, { dev: 1, ino: inode, nlink: 1, uid: 1000, gid: 1000, rdev: 0, blksize: BLOCK_BYTES });
    Object.assign(this, { blocks: Math.ceil(this.size / BLOCK_BYTES) * 8 });
    for (const time of ['atime', 'mtime', 'ctime', 'birthtime'])
      Object.assign(this, { [time]: new Date(modifiedMs), [`${time}Ms`]: modifiedMs });
    for (const [name, value] of usesBigints ? Object.entries(this) : []) {
      if (typeof value !== 'number') continue;
      const exact = BigInt(Math.floor(value));
      Object.assign(
        this,
        { [name]: exact },
        name.endsWith('Ms') && { [name.replace(/Ms$/, 'Ns')]: exact * 1_000_000n },
      );
    }
  }

  isDirectory(): boolean {
    return Number(this.mode) === 0o40755;
  }
}

export class Dirent extends Entry {
  readonly name: string;
  readonly parentPath: string;
  readonly path: string;
  readonly #stat: () => Stats;

  /** @param stat is called only on demand, because it copies a file of the project to the node */
  constructor(name: string, parentPath: string, stat: () => Stats) {
    super();
    this.name = name;
    this.parentPath = parentPath;
    this.path = parentPath;
    this.#stat = stat;
  }

  isDirectory(): boolean {
    return this.#stat().isDirectory();
  }
}

/** The entries that a directory had when it was opened. */
export class Dir {
  readonly path: string;
  readonly #entries: Dirent[];

  constructor(path: string, entries: readonly Dirent[]) {
    this.path = path;
    this.#entries = [...entries];
  }

  readSync(): Dirent | null {
    return this.#entries.shift() ?? null;
  }

  closeSync(): void {}

  async read(done?: (error: null, entry: Dirent | null) => void): Promise<Dirent | null> {
    const entry = this.readSync();
    if (done) setImmediate(done, null, entry);
    return entry;
  }

  async close(done?: () => void): Promise<void> {
    if (done) setImmediate(done);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Dirent> {
    yield* this.#entries.splice(0);
  }
}
