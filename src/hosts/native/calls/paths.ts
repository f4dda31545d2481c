/** The calls that create, remove and follow names. */
import { O, TYPE } from '../descriptions/description.js';
import { CHANGE, Inotify } from '../descriptions/inotify.js';
import { PipeEnd } from '../descriptions/pipe.js';
import { E, reject } from '../errno.js';
import type { OwnPlace } from '../files/files.js';
import { type FileNode, typeOf, type VirtualNode } from '../files/nodes.js';
import { FileDescription } from '../files/open-files.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { bytesOf } from '../memory.js';
import { addDescriptor } from './descriptors.js';

/** AT_FDCWD and the flags of the calls whose names end in `at`. */
export const CWD = -100;
export const AT = { noFollow: 0x100, directory: 0x200, follow: 0x400, emptyPath: 0x1000 } as const;
const NO_REPLACE = 1;

export function nodeOfDescriptor(thread: Thread, fd: number): FileNode {
  if ((fd | 0) === CWD) return thread.process.directory;
  const description = thread.at(fd);
  return description instanceof FileDescription ? description.node : reject(E.ENOTDIR);
}

function pathAt(thread: Thread, base: number, address: number): readonly [base: FileNode, path: string] {
  const path = thread.memory.text(address);
  return [nodeOfDescriptor(thread, path.startsWith('/') ? CWD : base), path];
}

export function nodeAt(thread: Thread, base: number, address: number, flags = 0): FileNode {
  const { files, scheduler } = thread.kernel;
  const [directory, path] = pathAt(thread, base, address);
  // A failed search for a file is a typical part of loading a program.
  scheduler.isLoading = true;
  const node =
    path === '' && flags & AT.emptyPath ? directory : files.lookUp(thread, directory, path, !(flags & AT.noFollow));
  scheduler.isLoading = node.type === 'virtual';
  return node;
}

/** Returns the place of a name that is about to be removed or replaced. */
function changed(thread: Thread, base: number, address: number): OwnPlace {
  const { files } = thread.kernel;
  return files.own(thread, files.place(thread, ...pathAt(thread, base, address), { follows: false, changes: true }));
}

function create(thread: Thread, base: number, address: number, make: (place: OwnPlace) => unknown): number {
  const { files } = thread.kernel;
  const place = files.vacant(thread, ...pathAt(thread, base, address));
  make(place);
  files.watches.notify({ ...place, node: place.directory.get(place.name) }, CHANGE.create);
  return 0;
}

const open: Call = (thread, base, address, flags, permissions) => {
  const { files, scheduler } = thread.kernel;
  scheduler.isLoading = true;
  const description = files.open(thread, ...pathAt(thread, base, address), flags | 0, permissions & 0o7777);
  scheduler.isLoading = description instanceof FileDescription && description.node.type === 'virtual';
  const isNew = description.references === 0;
  const fd = addDescriptor(thread, description, isNew ? flags : flags & O.closeOnExec);
  if (!(description instanceof PipeEnd && isNew) || flags & (O.nonBlocking | O.readWrite)) return fd;
  // Opening a FIFO waits for the other end.
  const [{ pipe }, other] = [description, flags & O.writeOnly ? 'readers' : 'writers'] as const;
  const before = pipe.opened[other];
  return scheduler.block(thread, {
    poll: () => (pipe[other] > 0 || pipe.opened[other] > before ? fd : undefined),
    restarts: 'never',
  });
};

const remove: Call = (thread, base, address, flags) => {
  const { files } = thread.kernel;
  const place = changed(thread, base, address);
  files.systemOf(thread)[flags & AT.directory ? 'removeDirectory' : 'unlink'](place.directory, place.name);
  files.watches.notify(place, CHANGE.remove);
  return 0;
};

const rename: Call = (thread, fromBase, fromAt, toBase, toAt, flags) => {
  const { files, gaps } = thread.kernel;
  if (flags & ~NO_REPLACE) return gaps.refuse(thread.process, 'renameat2 with RENAME_EXCHANGE', E.EINVAL);
  const [from, to] = [changed(thread, fromBase, fromAt), changed(thread, toBase, toAt)];
  files
    .systemOf(thread)
    .rename(from.directory, from.name, to.directory, to.name, { noReplace: (flags & NO_REPLACE) !== 0 });
  files.watches.notify(from, CHANGE.movedFrom);
  files.watches.notify({ ...to, node: from.node }, CHANGE.movedTo);
  return 0;
};

const link: Call = (thread, fromBase, fromAt, toBase, toAt, flags) => {
  const { kernel } = thread;
  const node = nodeAt(thread, fromBase, fromAt, (flags & AT.emptyPath) | (flags & AT.follow ? 0 : AT.noFollow));
  if (node.type === 'virtual') return E.EXDEV;
  return create(thread, toBase, toAt, ({ directory, name }) =>
    kernel.files.systemOf(thread).linkInode(node, directory, name),
  );
};

const mkdir: Call = (thread, base, address, permissions) =>
  create(thread, base, address, ({ directory, name }) =>
    thread.kernel.files.systemOf(thread).makeDirectory(directory, name, permissions & 0o7777),
  );

const symlink: Call = (thread, targetAt, base, address) => {
  const target = thread.memory.text(targetAt);
  return create(thread, base, address, ({ directory, name }) =>
    thread.kernel.files.systemOf(thread).symlink(target, directory, name),
  );
};

const mknod: Call = (thread, base, address, mode) => {
  const { files, gaps } = thread.kernel;
  const system = files.systemOf(thread);
  const [type, permissions] = [mode & TYPE.mask || TYPE.file, mode & 0o7777];
  return create(thread, base, address, ({ directory, name }) => {
    if (type === TYPE.file) system.open(directory, name, { create: true, write: true, permissions }).close();
    else
      system.makeSpecial(
        directory,
        name,
        type === TYPE.fifo
          ? 'fifo'
          : type === TYPE.socket
            ? 'socket'
            : reject(gaps.refuseProbe(thread.process, 'creating devices', E.EPERM)),
        permissions,
      );
  });
};

const readlink: Call = (thread, base, address, at, limit) => {
  const node = nodeAt(thread, base, address, AT.noFollow | AT.emptyPath);
  if (typeOf(node) !== TYPE.symlink || (limit | 0) <= 0) return E.EINVAL;
  return thread.memory.scatter([[at, limit | 0]], bytesOf((node as VirtualNode).target!));
};

function changeDirectory({ process }: Thread, node: FileNode): number {
  if (typeOf(node) !== TYPE.directory) return E.ENOTDIR;
  process.directory = node;
  return 0;
}

function inotifyAt(thread: Thread, fd: number): Inotify {
  const description = thread.at(fd);
  return description instanceof Inotify ? description : reject(E.EINVAL);
}

/** Adapts a call that takes a directory to its older form, which does not. */
export function inWorkingDirectory(call: Call): Call {
  return (thread, a, b, c) => call(thread, CWD, a, b, c, 0, 0);
}

export const PATH_CALLS: Readonly<Record<string, Call>> = {
  openat: open,
  open: inWorkingDirectory(open),
  creat: (thread, address, permissions) =>
    open(thread, CWD, address, O.writeOnly | O.create | O.truncate, permissions, 0, 0),
  unlinkat: remove,
  unlink: (thread, address) => remove(thread, CWD, address, 0, 0, 0, 0),
  rmdir: (thread, address) => remove(thread, CWD, address, AT.directory, 0, 0, 0),
  renameat2: rename,
  renameat: (thread, fromBase, from, toBase, to) => rename(thread, fromBase, from, toBase, to, 0, 0),
  rename: (thread, from, to) => rename(thread, CWD, from, CWD, to, 0, 0),
  linkat: link,
  link: (thread, from, to) => link(thread, CWD, from, CWD, to, 0, 0),
  mkdirat: mkdir,
  mkdir: inWorkingDirectory(mkdir),
  symlinkat: symlink,
  symlink: (thread, target, address) => symlink(thread, target, CWD, address, 0, 0, 0),
  mknodat: mknod,
  mknod: inWorkingDirectory(mknod),
  readlinkat: readlink,
  readlink: inWorkingDirectory(readlink),
  chdir: (thread, address) => changeDirectory(thread, nodeAt(thread, CWD, address)),
  fchdir: (thread, fd) => changeDirectory(thread, nodeOfDescriptor(thread, fd)),
  getcwd: ({ memory, process: { directory } }, at, limit) => {
    if (directory.type !== 'virtual' && directory.links === 0) return E.ENOENT;
    return directory.path.length < limit ? memory.scatter([[at, limit]], bytesOf(`${directory.path}\0`)) : E.ERANGE;
  },
  inotify_init: (thread) => addDescriptor(thread, thread.kernel.files.watches.create(), 0),
  inotify_init1: (thread, flags) => addDescriptor(thread, thread.kernel.files.watches.create(), flags),
  inotify_add_watch: (thread, fd, address, mask) => inotifyAt(thread, fd).watch(nodeAt(thread, CWD, address), mask | 0),
  inotify_rm_watch: (thread, fd, id) => inotifyAt(thread, fd).unwatch(id | 0),
};
