import { FileSystem } from '../../os/fs/file-system.ts';
import type { Directory, Inode } from '../../os/fs/inodes.ts';
import * as C from '../abi/constants.ts';
import type { Description } from '../descriptions/description.ts';
import { Pipe, PipeEnd } from '../descriptions/pipe.ts';
import { E, reject } from '../errno.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Caller } from '../kernel/tasks.ts';
import { hasAll } from '../memory.ts';
import { Misses } from './misses.ts';
import { childPath, type FileNode, typeOf } from './nodes.ts';
import { DiskFile, PathFile, VirtualFile } from './open-files.ts';
import { type Intent, type Place, resolve } from './paths.ts';
import { canBeCopied, copyTree, privateCopyOf } from './private-copies.ts';
import { isGap } from './special-files.ts';
import { Watches } from './watches.ts';

/** A name in a directory that programs can change. */
export interface OwnPlace extends Place {
  readonly directory: Directory;
}

/** A name that exists. */
export interface FilePlace extends Place {
  readonly node: FileNode;
}

/** Everything that a node's programs can reach by a path. */
export class Files {
  readonly watches: Watches;
  readonly misses = new Misses();
  private readonly kernel: Kernel;
  private readonly system: FileSystem;
  private readonly numbers = new WeakMap<Description, number>();
  private lastNumber = 0;
  private readonly fifos = new Map<Inode, Pipe>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
    this.system = new FileSystem(kernel.parts.storage);
    this.watches = new Watches(kernel);
  }

  /** Returns the inode number of a description that has no path. */
  numberOf(description: Description): number {
    return this.numbers.getOrInsertComputed(description, () => ++this.lastNumber);
  }

  /** Returns the node's file system, as one process sees it. */
  systemOf({ process }: Caller): FileSystem {
    this.system.umask = process.umask;
    return this.system;
  }

  /** Fails with ENOENT unless the directory exists. */
  place(thread: Caller, base: FileNode, path: string, intent: Intent): Place {
    const place = resolve(thread, base, path, intent);
    return place.unreachable === undefined ? place : this.miss(thread, place);
  }

  lookUp(thread: Caller, base: FileNode, path: string, follows = true): FileNode {
    return this.existing(thread, base, path, follows).node;
  }

  existing(thread: Caller, base: FileNode, path: string, follows: boolean): FilePlace {
    const place = resolve(thread, base, path, { follows });
    return place.node === undefined ? this.miss(thread, place) : (place as FilePlace);
  }

  /** Fails with ENOENT, and records a gap if the real machine would have had the file. */
  miss({ process }: Caller, { directory, name, unreachable = childPath(directory, name) }: Place): never {
    const { gaps, parts } = this.kernel;
    this.misses.add(unreachable, process, parts.software);
    if (isGap(unreachable))
      gaps.refuseProbe(process, `the file ${unreachable.replace(/^\/proc\/\d+/, '/proc/self')}`, 0);
    else if (parts.software.hides(unreachable))
      gaps.refuseProbe(
        process,
        `${unreachable}, which is not in 'mounts' (add 'mounts: [${unreachable}]' to 'protocol')`,
        0,
      );
    else if (directory.type !== 'virtual' && !unreachable.startsWith('/etc/ld.so')) gaps.misses(unreachable);
    return reject(E.ENOENT);
  }

  /** Fails with EROFS unless the place is on the node's own disk, or can be copied there. */
  own(thread: Caller, place: Place): OwnPlace {
    const { name } = place;
    const directory = privateCopyOf(thread, place.directory);
    const isOriginal =
      directory.type === 'directory' && !/^\.\.?$/.test(name) && canBeCopied(thread, childPath(directory, name));
    const node = isOriginal ? copyTree(thread, directory, name) : place.node;
    if (directory.type === 'directory' && node?.type !== 'virtual') return { directory, name, node };
    return this.refuseChange(thread, node?.path ?? childPath(directory, name));
  }

  refuseChange({ process }: Caller, path: string): never {
    const { gaps, parts } = this.kernel;
    const what = `changing ${path}, which is read-only; keep data under the scenario's directory or /var`;
    // A program expects to be able to change its own project, so it may go on to serve wrong answers.
    if (path.startsWith(`/${parts.software.scenarioDirectory.split('/')[1]}/`)) gaps.refuseForGood(what);
    return reject(/^\/(proc|sys)\//.test(path) ? E.EACCES : gaps.refuseProbe(process, what, E.EROFS));
  }

  /** Returns the place for a new name. Fails with EEXIST if it is taken. */
  vacant(thread: Caller, base: FileNode, path: string): OwnPlace {
    const place = this.place(thread, base, path, { follows: false, changes: true });
    return place.node === undefined ? this.own(thread, place) : reject(E.EEXIST);
  }

  /** Returns the inode of a new Unix socket, or null if the path exists. */
  makeSocket(thread: Caller, path: string): Inode | null {
    const { directory } = thread.process;
    if (this.place(thread, directory, path, { follows: false, changes: true }).node !== undefined) return null;
    const place = this.vacant(thread, directory, path);
    const node = this.systemOf(thread).makeSpecial(place.directory, place.name, 'socket', 0o777);
    this.watches.onCreated({ ...place, node });
    return node;
  }

  open(thread: Caller, base: FileNode, path: string, flags: number, permissions = 0o666): Description {
    const has = (flag: number) => (flags & flag) !== 0;
    if (hasAll(flags, C.O_TMPFILE))
      return this.openUnnamed(thread, privateCopyOf(thread, this.lookUp(thread, base, path)), flags, permissions);
    const isExclusive = has(C.O_CREAT) && has(C.O_EXCL);
    const place = this.place(thread, base, path, {
      follows: !has(C.O_NOFOLLOW) && !isExclusive,
      changes: has(C.O_CREAT),
    });
    const { node } = place;
    if (node === undefined && !has(C.O_CREAT)) this.miss(thread, place);
    if (node !== undefined) {
      if (isExclusive) reject(E.EEXIST);
      if (has(C.O_DIRECTORY) && typeOf(node) !== C.S_IFDIR) reject(E.ENOTDIR);
      if (has(C.O_PATH)) return new PathFile(this.kernel, place, flags);
      if (typeOf(node) === C.S_IFLNK) reject(E.ELOOP);
      if (node.type === 'socket') reject(E.ENXIO);
      if (node.type === 'fifo') return this.openFifo(node, flags);
      if (node.type === 'virtual') {
        if (node.open !== undefined) return node.open();
        if (has(C.O_ACCMODE) && typeOf(node) === C.S_IFDIR) reject(E.EISDIR);
        if (has(C.O_ACCMODE | C.O_TRUNC)) {
          const copy = this.own(thread, place);
          return this.open(thread, copy.directory, copy.name, flags, permissions);
        }
        return new VirtualFile(this.kernel, node, flags);
      }
    } else if (path.endsWith('/')) reject(E.EISDIR);
    if (node !== undefined && has(C.O_TRUNC)) this.kernel.finishDirectTransfers(node);
    const mode = {
      read: (flags & C.O_ACCMODE) !== C.O_WRONLY,
      write: has(C.O_ACCMODE),
      create: has(C.O_CREAT),
      truncate: has(C.O_TRUNC),
      permissions,
    };
    const system = this.systemOf(thread);
    // A link in /proc can lead to a file that has no name in that directory, or no name at all.
    const isNamed = place.directory.type === 'directory' || node === undefined;
    const file = isNamed
      ? system.open((node === undefined ? this.own(thread, place) : (place as OwnPlace)).directory, place.name, mode)
      : system.openInode(node, mode);
    const opened = { ...place, node: file.inode };
    if (node === undefined) this.watches.onCreated(opened);
    else if (has(C.O_TRUNC)) this.watches.onChanged(opened, C.IN_MODIFY);
    return new DiskFile(this.kernel, file, opened, flags);
  }

  private openUnnamed(thread: Caller, directory: FileNode, flags: number, permissions: number): Description {
    if ((flags & C.O_ACCMODE) === 0 || flags & C.O_CREAT) reject(E.EINVAL);
    if (typeOf(directory) !== C.S_IFDIR) reject(E.ENOTDIR);
    if (directory.type !== 'directory') return this.refuseChange(thread, directory.path);
    const mode = { read: (flags & C.O_ACCMODE) !== C.O_WRONLY, write: true, exclusive: (flags & C.O_EXCL) !== 0 };
    const file = this.systemOf(thread).openUnnamed(directory, { ...mode, permissions });
    return new DiskFile(this.kernel, file, { directory, name: file.inode.name, node: file.inode }, flags);
  }

  private openFifo(inode: Inode, flags: number): Description {
    const known = this.fifos.get(inode);
    const pipe = known !== undefined && known.readers + known.writers > 0 ? known : new Pipe();
    if ((flags & C.O_ACCMODE) === C.O_WRONLY && flags & C.O_NONBLOCK && pipe.readers === 0) reject(E.ENXIO);
    this.fifos.set(inode, pipe);
    this.kernel.scheduler.hasChanged = true;
    return new PipeEnd(pipe, flags);
  }
}
