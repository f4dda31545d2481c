import { fail } from './errno.js';
import { Directory, type Inode, type Link, RegularFile } from './file-tree.js';
import { LIMITS } from './limits.js';
import type { Storage } from './storage.js';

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

/** The descriptor of the root directory, which is open from the start. */
export const ROOT_FD = 3;
const LONGEST_NAME = 255;
const LONGEST_PATH = 4095;

/**
 * The POSIX file operations of one process. Paths are relative to the descriptor of a directory, and operations report
 * errors by throwing a CallError.
 */
export class FileSystem {
  private readonly storage: Storage;
  private readonly descriptors = new Map<number, OpenFile>();

  constructor(storage: Storage) {
    this.storage = storage;
    this.descriptors.set(ROOT_FD, { inode: storage.tree.root, path: '', mode: { read: true }, position: 0 });
  }

  opened(fd: number): OpenFile {
    return this.descriptors.get(fd) ?? fail('badf');
  }

  open(base: number, path: string, mode: OpenMode): number {
    if (this.descriptors.size >= LIMITS.openFiles) fail('mfile');
    const place = this.resolve(base, path);
    if (place.inode !== undefined && mode.create && mode.exclusive) fail('exist');
    if (place.inode === undefined && mode.create) {
      if (path.endsWith('/')) fail('isdir');
      this.storage.change({ op: 'create', path: place.path, to: linkOf(place), inode: this.storage.nextInode });
    }
    const inode = this.lookUp(base, path);
    if (inode instanceof Directory && (mode.write || mode.create)) fail('isdir');
    if (inode instanceof RegularFile && mode.directory) fail('notdir');
    const open = { inode, path: place.path, mode, position: 0 };
    if (inode instanceof RegularFile && mode.truncate) this.resize(open, 0);
    let fd = ROOT_FD + 1;
    while (this.descriptors.has(fd)) fd += 1;
    this.descriptors.set(fd, open);
    return fd;
  }

  close(fd: number): void {
    if (!this.descriptors.delete(fd)) fail('badf');
  }

  /** @param at the offset, or null to use and advance the descriptor's position */
  read(fd: number, into: Uint8Array, at: number | null): number {
    const open = this.opened(fd);
    if (open.inode instanceof Directory) fail('isdir');
    if (!open.mode.read) fail('badf');
    const count = open.inode.read(at ?? open.position, into);
    if (at === null) open.position += count;
    return count;
  }

  /** @param offset the offset, or null to use and advance the descriptor's position */
  write(fd: number, bytes: Uint8Array, offset: number | null): void {
    const open = this.opened(fd);
    if (open.inode instanceof Directory || !open.mode.write) fail('badf');
    if (bytes.length === 0) return;
    const at = open.mode.append ? open.inode.size : (offset ?? open.position);
    if (at + bytes.length > LIMITS.fileSize) fail('fbig');
    // A larger write exceeds the limit anyway, and the rest need not be copied.
    const data = textOf(bytes.subarray(0, LIMITS.written + 1));
    this.storage.change({ op: 'write', path: open.path, inode: open.inode.inode, at, data });
    if (offset === null) open.position = at + bytes.length;
  }

  /** @param whence 0 for the start of the file, 1 for the current position and 2 for the end */
  seek(fd: number, offset: number, whence: number): number {
    const open = this.opened(fd);
    const origin = [0, open.position, sizeOf(open.inode)][whence] ?? fail('inval');
    if (origin + offset < 0) fail('inval');
    open.position = origin + offset;
    return open.position;
  }

  truncate(fd: number, size: number): void {
    const open = this.opened(fd);
    if (!open.mode.write || size < 0) fail('inval');
    if (size > LIMITS.fileSize) fail('fbig');
    this.resize(open, size);
  }

  lookUp(base: number, path: string): Inode {
    const inode = this.resolve(base, path).inode ?? fail('noent');
    return path.endsWith('/') && inode instanceof RegularFile ? fail('notdir') : inode;
  }

  makeDirectory(base: number, path: string): void {
    const place = this.resolve(base, path);
    if (place.inode !== undefined) fail('exist');
    this.storage.change({ op: 'mkdir', path: place.path, to: linkOf(place), inode: this.storage.nextInode });
  }

  unlink(base: number, path: string): void {
    if (this.lookUp(base, path) instanceof Directory) fail('isdir');
    this.remove(this.resolve(base, path));
  }

  removeDirectory(base: number, path: string): void {
    const inode = this.lookUp(base, path);
    if (inode instanceof RegularFile) fail('notdir');
    if (inode.entries.size > 0) fail('notempty');
    this.remove(this.resolve(base, path));
  }

  link(fromBase: number, fromPath: string, toBase: number, toPath: string): void {
    const inode = this.lookUp(fromBase, fromPath);
    const to = this.resolve(toBase, toPath);
    if (to.inode !== undefined) fail('exist');
    if (inode instanceof Directory) fail('perm');
    this.storage.change({ op: 'link', path: to.path, to: linkOf(to), inode: inode.inode });
  }

  rename(fromBase: number, fromPath: string, toBase: number, toPath: string): void {
    const [from, to] = [this.resolve(fromBase, fromPath), this.resolve(toBase, toPath)];
    const inode = this.lookUp(fromBase, fromPath);
    if (to.inode === inode) return;
    if (to.ancestors.includes(inode)) fail('inval');
    if (to.inode instanceof RegularFile && inode instanceof Directory) fail('notdir');
    if (to.inode instanceof Directory && inode instanceof RegularFile) fail('isdir');
    if (to.inode instanceof Directory && to.inode.entries.size > 0) fail('notempty');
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
    const start = this.opened(base);
    if (path.length > LONGEST_PATH) fail('nametoolong');
    const names: string[] = [];
    const inodes: (Inode | undefined)[] = [start.inode];
    for (const name of path.split('/').filter((each) => each !== '')) {
      const directory = inodes.at(-1) ?? fail('noent');
      if (directory instanceof RegularFile) fail('notdir');
      if (name.length > LONGEST_NAME) fail('nametoolong');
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

/** The parent of a path that names its own base directory. */
const NO_DIRECTORY = 0;

function linkOf({ directory, name }: Place): Link {
  return directory === NO_DIRECTORY ? fail('inval') : { directory, name };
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
