import type { FileInfo } from '../../../node-files.ts';
import { system } from '../support.ts';

export const USER_ID = 1000;
/** The start of virtual time, which is also the time of files that the node has not changed. */
export const EPOCH_MS = system.port.epochMs;
const BLOCK_BYTES = 4096;
const [S_IFDIR, S_IFREG] = [0o40000, 0o100000];
const TIMES = ['atime', 'mtime', 'ctime', 'birthtime'] as const;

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

  constructor(info: FileInfo, usesBigints = false) {
    super();
    const { inode: ino, links: nlink, isDirectory } = info;
    this.mode = (isDirectory ? S_IFDIR : S_IFREG) | info.permissions;
    this.size = isDirectory ? BLOCK_BYTES : info.size;
    Object.assign(this, { dev: 1, ino, nlink, uid: USER_ID, gid: USER_ID, rdev: 0, blksize: BLOCK_BYTES });
    Object.assign(this, { blocks: Math.ceil(this.size / BLOCK_BYTES) * 8 });
    for (const time of TIMES)
      Object.assign(this, { [time]: new Date(EPOCH_MS + info[time]), [`${time}Ms`]: EPOCH_MS + info[time] });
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
    return (Number(this.mode) & S_IFDIR) !== 0;
  }
}
for (const time of TIMES)
  Object.defineProperty(Stats.prototype, `${time}Instant`, {
    configurable: true,
    get() {
      return this[time].toTemporalInstant();
    },
  });

export class Dirent extends Entry {
  readonly name: string;
  readonly parentPath: string;
  readonly #isDirectory: boolean;

  constructor(name: string, parentPath: string, isDirectory: boolean) {
    super();
    this.name = name;
    this.parentPath = parentPath;
    this.#isDirectory = isDirectory;
  }

  isDirectory(): boolean {
    return this.#isDirectory;
  }
}
