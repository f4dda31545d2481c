import { fail } from '../errno.js';
import { FILE_LIMITS } from './limits.js';
import type { Storage } from './storage.js';
import { Directory, type Inode, type Link, RegularFile } from './tree.js';

export interface OpenMode {
  readonly create?: boolean;
  readonly exclusive?: boolean;
  readonly truncate?: boolean;
  readonly directory?: boolean;
  readonly read?: boolean;
  readonly write?: boolean;
  readonly append?: boolean;
  /** Whether every write is followed by a sync. */
  readonly sync?: boolean;
}

export interface OpenFile {
  readonly inode: Inode;
  /** The path under which the file was opened. */
  readonly path: string;
  readonly mode: OpenMode;
  position: number;
  /** The entries of a directory, as of when reading it began. */
  listing?: readonly (readonly [string, Inode])[];
}

/** A resolved path. */
interface Place extends Link {
  /** Undefined if the directory has no entry with this name. */
  readonly inode: Inode | undefined;
  readonly path: string;
  /** The directories through which the path leads. */
  readonly ancestors: readonly Inode[];
}

/** Lower descriptors belong to the standard streams. */
const FIRST_FD = 3;
/** Stands for the root directory where the descriptor of a base directory is expected. */
export const ROOT = -1;
const LONGEST_NAME = 255;
const LONGEST_PATH = 4095;

/**
 * The POSIX file operations of one process. Paths are relative to `ROOT` or to the descriptor of a directory, and
 * have one character per byte. Operations report errors by throwing a SystemError.
 */
export class FileSystem {
  private readonly storage: Storage;
  private readonly descriptors = new Map<number, OpenFile>();

  constructor(storage: Storage) {
    this.storage = storage;
  }

  opened(fd: number): OpenFile {
    return this.descriptors.get(fd) ?? fail('EBADF');
  }

  open(base: number, path: string, mode: OpenMode): number {
    if (this.descriptors.size >= FILE_LIMITS.open) fail('EMFILE');
    const place = this.resolve(base, path);
    if (place.inode !== undefined && mode.create && mode.exclusive) fail('EEXIST');
    if (place.inode === undefined && mode.create) {
      if (path.endsWith('/')) fail('EISDIR');
      this.storage.change({ op: 'create', path: place.path, to: linkOf(place), inode: this.storage.nextInode });
    }
    const inode = this.lookUp(base, path);
    if (inode instanceof Directory && (mode.write || mode.create)) fail('EISDIR');
    if (inode instanceof RegularFile && mode.directory) fail('ENOTDIR');
    const open = { inode, path: place.path, mode, position: 0 };
    if (inode instanceof RegularFile && mode.truncate) this.resize(open, 0);
    let fd = FIRST_FD;
    while (this.descriptors.has(fd)) fd += 1;
    this.descriptors.set(fd, open);
    return fd;
  }

  close(fd: number): void {
    if (!this.descriptors.delete(fd)) fail('EBADF');
  }

  /** @param at the offset, or null to use and advance the descriptor's position */
  read(fd: number, into: Uint8Array, at: number | null): number {
    const open = this.opened(fd);
    if (open.inode instanceof Directory) fail('EISDIR');
    if (!open.mode.read) fail('EBADF');
    const count = open.inode.read(at ?? open.position, into);
    if (at === null) open.position += count;
    return count;
  }

  /** @param offset the offset, or null to use and advance the descriptor's position */
  write(fd: number, bytes: Uint8Array, offset: number | null): void {
    const open = this.opened(fd);
    if (open.inode instanceof Directory || !open.mode.write) fail('EBADF');
    if (bytes.length === 0) return;
    const at = open.mode.append ? open.inode.size : (offset ?? open.position);
    if (at + bytes.length > FILE_LIMITS.size) fail('EFBIG');
    // Copy at most one byte more than the write limit. That is enough to exceed the limit, so the rest is not needed.
    const data = textOf(bytes.subarray(0, FILE_LIMITS.written + 1));
    this.storage.change({ op: 'write', path: open.path, inode: open.inode.inode, at, data });
    if (offset === null) open.position = at + bytes.length;
  }

  /** @param whence 0 for the start of the file, 1 for the current position and 2 for the end */
  seek(fd: number, offset: number, whence: number): number {
    const open = this.opened(fd);
    const origin = [0, open.position, sizeOf(open.inode)][whence] ?? fail('EINVAL');
    if (origin + offset < 0) fail('EINVAL');
    open.position = origin + offset;
    return open.position;
  }

  truncate(fd: number, size: number): void {
    const open = this.opened(fd);
    if (!open.mode.write || size < 0) fail('EINVAL');
    if (size > FILE_LIMITS.size) fail('EFBIG');
    this.resize(open, size);
  }

  /** Starts a sync of a file or directory. Returns a number for `Storage.hasSynced`. */
  sync(fd: number): number {
    const { path, inode } = this.opened(fd);
    this.storage.checkRoom();
    return this.storage.sync({ op: 'sync', path, inode: inode.inode });
  }

  lookUp(base: number, path: string): Inode {
    const inode = this.resolve(base, path).inode ?? fail('ENOENT');
    return path.endsWith('/') && inode instanceof RegularFile ? fail('ENOTDIR') : inode;
  }

  makeDirectory(base: number, path: string): void {
    const place = this.resolve(base, path);
    if (place.inode !== undefined) fail('EEXIST');
    this.storage.change({ op: 'mkdir', path: place.path, to: linkOf(place), inode: this.storage.nextInode });
  }

  unlink(base: number, path: string): void {
    if (this.lookUp(base, path) instanceof Directory) fail('EISDIR');
    this.remove(this.resolve(base, path));
  }

  removeDirectory(base: number, path: string): void {
    const inode = this.lookUp(base, path);
    if (inode instanceof RegularFile) fail('ENOTDIR');
    if (inode.entries.size > 0) fail('ENOTEMPTY');
    this.remove(this.resolve(base, path));
  }

  link(fromBase: number, fromPath: string, toBase: number, toPath: string): void {
    const inode = this.lookUp(fromBase, fromPath);
    const to = this.resolve(toBase, toPath);
    if (to.inode !== undefined) fail('EEXIST');
    if (inode instanceof Directory) fail('EPERM');
    this.storage.change({ op: 'link', path: to.path, to: linkOf(to), inode: inode.inode });
  }

  rename(fromBase: number, fromPath: string, toBase: number, toPath: string): void {
    const [from, to] = [this.resolve(fromBase, fromPath), this.resolve(toBase, toPath)];
    const inode = this.lookUp(fromBase, fromPath);
    if (to.inode === inode) return;
    if (to.ancestors.includes(inode)) fail('EINVAL');
    if (to.inode instanceof RegularFile && inode instanceof Directory) fail('ENOTDIR');
    if (to.inode instanceof Directory && inode instanceof RegularFile) fail('EISDIR');
    if (to.inode instanceof Directory && to.inode.entries.size > 0) fail('ENOTEMPTY');
    this.storage.change({ op: 'rename', path: from.path, newPath: to.path, from: linkOf(from), to: linkOf(to) });
  }

  private remove(place: Place): void {
    this.storage.change({ op: 'remove', path: place.path, from: linkOf(place) });
  }

  private resize({ inode, path }: OpenFile, size: number): void {
    if (size !== sizeOf(inode)) this.storage.change({ op: 'truncate', path, inode: inode.inode, size });
  }

  /** Resolves all but the last component, which need not exist. `..` does not lead above the base directory. */
  private resolve(base: number, path: string): Place {
    const start = base === ROOT ? { inode: this.storage.tree.root, path: '' } : this.opened(base);
    if (path.length > LONGEST_PATH) fail('ENAMETOOLONG');
    const names: string[] = [];
    const inodes: (Inode | undefined)[] = [start.inode];
    for (const name of path.split('/').filter((each) => each !== '')) {
      const directory = inodes.at(-1) ?? fail('ENOENT');
      if (directory instanceof RegularFile) fail('ENOTDIR');
      if (name.length > LONGEST_NAME) fail('ENAMETOOLONG');
      if (name === '..') {
        if (names.pop() !== undefined) inodes.pop();
      } else if (name !== '.') {
        names.push(name);
        inodes.push(directory.entries.get(name));
      }
    }
    const inode = inodes.pop();
    return {
      directory: inodes.at(-1)?.inode ?? NO_DIRECTORY,
      name: names.at(-1) ?? '',
      inode,
      path: [start.path, ...names].join('/'),
      ancestors: inodes as readonly Inode[],
    };
  }
}

/** The placeholder for the parent directory when a path resolves to the base directory itself. */
const NO_DIRECTORY = 0;

function linkOf({ directory, name }: Place): Link {
  return directory === NO_DIRECTORY ? fail('EINVAL') : { directory, name };
}

export function sizeOf(inode: Inode): number {
  return inode instanceof RegularFile ? inode.size : 0;
}

/** Encodes each byte as one character, because the simulated disk stores JSON values. */
export function textOf(bytes: Uint8Array): string {
  const chunk = 8192;
  let text = '';
  for (let at = 0; at < bytes.length; at += chunk) {
    text += String.fromCharCode.apply(null, bytes.subarray(at, at + chunk) as unknown as number[]);
  }
  return text;
}
