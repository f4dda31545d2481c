/** The calls that create, remove and follow names. */

import * as C from '../abi/constants.ts';
import { Inotify } from '../descriptions/inotify.ts';
import { PipeEnd } from '../descriptions/pipe.ts';
import { E, reject } from '../errno.ts';
import type { FilePlace, OwnPlace } from '../files/files.ts';
import { type FileNode, typeOf, type VirtualNode } from '../files/nodes.ts';
import { FileDescription } from '../files/open-files.ts';
import type { Call, Thread } from '../kernel/tasks.ts';
import { bytesOf, hasAll } from '../memory.ts';
import { allFlags, anyOf, type Declarations, int, long, pointer, syscall, uint, unused } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';

export function nodeOfDescriptor(thread: Thread, fd: number): FileNode {
  if (fd === C.AT_FDCWD) return thread.process.directory;
  const description = thread.at(fd);
  return description instanceof FileDescription ? description.node : reject(E.ENOTDIR);
}

function pathAt(thread: Thread, dirfd: number, pathname: number): readonly [base: FileNode, path: string] {
  const path = thread.memory.text(pathname);
  return [nodeOfDescriptor(thread, path.startsWith('/') ? C.AT_FDCWD : dirfd), path];
}

export function nodeAt(thread: Thread, dirfd: number, pathname: number, flags = 0): FileNode {
  return placeAt(thread, dirfd, pathname, flags).node;
}

/** Returns an existing file, with the name through which the program has reached it. */
export function placeAt(thread: Thread, dirfd: number, pathname: number, flags = 0): FilePlace {
  const { files, scheduler } = thread.kernel;
  const [directory, path] = pathAt(thread, dirfd, pathname);
  // A failed search for a file is a typical part of loading a program.
  scheduler.isLoading = true;
  const place =
    path === '' && flags & C.AT_EMPTY_PATH
      ? { directory, name: '.', node: directory }
      : files.existing(thread, directory, path, !(flags & C.AT_SYMLINK_NOFOLLOW));
  scheduler.isLoading = place.node.type === 'virtual';
  return place;
}

/** Returns the place of a name that is about to be removed or replaced. */
function changed(thread: Thread, dirfd: number, pathname: number): OwnPlace {
  const { files } = thread.kernel;
  return files.own(thread, files.place(thread, ...pathAt(thread, dirfd, pathname), { follows: false, changes: true }));
}

function create(thread: Thread, dirfd: number, pathname: number, make: (place: OwnPlace) => unknown): number {
  const { files } = thread.kernel;
  const place = files.vacant(thread, ...pathAt(thread, dirfd, pathname));
  make(place);
  files.watches.onCreated({ ...place, node: place.directory.get(place.name) });
  return 0;
}

function open(thread: Thread, dirfd: number, pathname: number, flags: number, permissions: number): number {
  const { files, scheduler } = thread.kernel;
  // EMFILE must not create or truncate the file.
  thread.process.descriptors.lowestFree();
  scheduler.isLoading = true;
  const description = files.open(thread, ...pathAt(thread, dirfd, pathname), flags, permissions & C.ALLPERMS);
  scheduler.isLoading = description instanceof FileDescription && description.node.type === 'virtual';
  const isNew = description.references === 0;
  const fd = addDescriptor(thread, description, isNew ? flags : flags & C.O_CLOEXEC);
  if (!(description instanceof PipeEnd && isNew) || flags & (C.O_NONBLOCK | C.O_RDWR)) return fd;
  // Opening a FIFO waits for the other end.
  const [{ pipe }, other] = [description, flags & C.O_WRONLY ? 'readers' : 'writers'] as const;
  const before = pipe.opened[other];
  return scheduler.block(thread, {
    poll: () => (pipe[other] > 0 || pipe.opened[other] > before ? fd : undefined),
    restarts: 'never',
  });
}

function remove(thread: Thread, dirfd: number, pathname: number, flags: number): number {
  const { files } = thread.kernel;
  const place = changed(thread, dirfd, pathname);
  files.systemOf(thread)[flags & C.AT_REMOVEDIR ? 'removeDirectory' : 'unlink'](place.directory, place.name);
  files.watches.onRemoved(place);
  return 0;
}

const rename: Call = (thread, olddirfd, oldpath, newdirfd, newpath, flags) => {
  const { files } = thread.kernel;
  const [from, to] = [changed(thread, olddirfd, oldpath), changed(thread, newdirfd, newpath)];
  files
    .systemOf(thread)
    .rename(from.directory, from.name, to.directory, to.name, { noReplace: (flags & C.RENAME_NOREPLACE) !== 0 });
  if (from.node === to.node) return 0;
  files.watches.onMoved(from, to);
  return 0;
};

const link: Call = (thread, olddirfd, oldpath, newdirfd, newpath, flags) => {
  const { kernel } = thread;
  const node = nodeAt(
    thread,
    olddirfd,
    oldpath,
    (flags & C.AT_EMPTY_PATH) | (flags & C.AT_SYMLINK_FOLLOW ? 0 : C.AT_SYMLINK_NOFOLLOW),
  );
  if (node.type === 'virtual') return E.EXDEV;
  return create(thread, newdirfd, newpath, ({ directory, name }) => {
    kernel.files.systemOf(thread).linkInode(node, directory, name);
    kernel.files.watches.onLinkCountChanged(node);
  });
};

const mkdir: Call = (thread, dirfd, pathname, permissions) =>
  create(thread, dirfd, pathname, ({ directory, name }) =>
    thread.kernel.files.systemOf(thread).makeDirectory(directory, name, permissions & C.ALLPERMS),
  );

function symlink(thread: Thread, targetAt: number, dirfd: number, pathname: number): number {
  const target = thread.memory.text(targetAt);
  return create(thread, dirfd, pathname, ({ directory, name }) =>
    thread.kernel.files.systemOf(thread).symlink(target, directory, name),
  );
}

function mknod(thread: Thread, dirfd: number, pathname: number, mode: number): number {
  const { files, gaps } = thread.kernel;
  const system = files.systemOf(thread);
  const [type, permissions] = [mode & C.S_IFMT || C.S_IFREG, mode & C.ALLPERMS];
  return create(thread, dirfd, pathname, ({ directory, name }) => {
    if (type === C.S_IFREG) system.open(directory, name, { create: true, write: true, permissions }).close();
    else if (type === C.S_IFIFO) system.makeSpecial(directory, name, 'fifo', permissions);
    else if (type === C.S_IFSOCK) system.makeSpecial(directory, name, 'socket', permissions);
    else reject(gaps.refuseProbe(thread.process, 'creating devices', E.EPERM));
  });
}

function readlink(thread: Thread, dirfd: number, pathname: number, at: number, limit: number): number {
  const node = nodeAt(thread, dirfd, pathname, C.AT_SYMLINK_NOFOLLOW | C.AT_EMPTY_PATH);
  if (typeOf(node) !== C.S_IFLNK || limit <= 0) return E.EINVAL;
  return thread.memory.scatter([[at, limit]], bytesOf((node as VirtualNode).target!));
}

function changeDirectory({ kernel, process }: Thread, node: FileNode): number {
  if (typeOf(node) !== C.S_IFDIR) return E.ENOTDIR;
  const previous = process.directory;
  process.directory = node;
  kernel.files.watches.onLeft(previous);
  return 0;
}

function inotifyAt(thread: Thread, fd: number): Inotify {
  const description = thread.at(fd);
  return description instanceof Inotify ? description : reject(E.EINVAL);
}

/** Adapts a call that takes a directory to its older form, which does not. */
export function inWorkingDirectory(call: Call): Call {
  return (thread, a, b, c) => call(thread, C.AT_FDCWD, a, b, c, 0, 0);
}

function getcwd({ memory, process: { directory } }: Thread, buf: number, size: number): number {
  if (directory.type !== 'virtual' && directory.links === 0) return E.ENOENT;
  return directory.path.length < size ? memory.scatter([[buf, size]], bytesOf(`${directory.path}\0`)) : E.ERANGE;
}

function inotifyInit(thread: Thread, flags: number): number {
  return addDescriptor(thread, thread.kernel.files.watches.create(), flags);
}

function inotifyAddWatch(thread: Thread, fd: number, pathname: number, mask: number): number {
  const inotify = inotifyAt(thread, fd);
  if (mask === 0 || hasAll(mask, C.IN_MASK_CREATE | C.IN_MASK_ADD)) return E.EINVAL;
  const node = nodeAt(thread, C.AT_FDCWD, pathname, mask & C.IN_DONT_FOLLOW ? C.AT_SYMLINK_NOFOLLOW : 0);
  if (mask & C.IN_ONLYDIR && typeOf(node) !== C.S_IFDIR) return E.ENOTDIR;
  // Many programs ask for all events and need only a few, so the call succeeds.
  if (mask & (C.IN_ACCESS | C.IN_OPEN | C.IN_CLOSE_NOWRITE))
    thread.kernel.gaps.refuseProbe(thread.process, 'inotify events for reading a file', 0);
  return inotify.watch(node, mask);
}

const OPEN_FLAGS = anyOf({
  implemented: [
    'O_ACCMODE',
    'O_CREAT',
    'O_EXCL',
    'O_TRUNC',
    'O_APPEND',
    'O_NONBLOCK',
    'O_DSYNC',
    'O_SYNC',
    'O_DIRECT',
    'O_DIRECTORY',
    'O_NOFOLLOW',
    'O_CLOEXEC',
    'O_PATH',
    'O_TMPFILE',
  ],
  ignored: { O_NOCTTY: 'a node has no terminal', O_NOATIME: 'open(2) lets a file system ignore it' },
  others: 'ignored',
});
const RENAME_FLAGS = anyOf({
  implemented: ['RENAME_NOREPLACE'],
  missing: ['RENAME_EXCHANGE', 'RENAME_WHITEOUT'],
  others: 'invalid',
});
const WATCH_MASK = anyOf({
  implemented: [
    'IN_ALL_EVENTS',
    'IN_DONT_FOLLOW',
    'IN_ONLYDIR',
    'IN_MASK_ADD',
    'IN_MASK_CREATE',
    'IN_ONESHOT',
    'IN_EXCL_UNLINK',
  ],
  others: 'ignored',
});
const TWO_PATHS = { olddirfd: int, oldpath: pointer, newdirfd: int, newpath: pointer };
const NO_DEVICE = unused('creating a device is a gap');

export const PATH_CALLS: Declarations = {
  openat: syscall({ dirfd: int, pathname: pointer, flags: OPEN_FLAGS, mode: uint }, open),
  open: syscall({ pathname: pointer, flags: OPEN_FLAGS, mode: uint }, inWorkingDirectory(open)),
  creat: syscall({ pathname: pointer, mode: uint }, (thread, pathname, mode) =>
    open(thread, C.AT_FDCWD, pathname, C.O_WRONLY | C.O_CREAT | C.O_TRUNC, mode),
  ),
  unlinkat: syscall({ dirfd: int, pathname: pointer, flags: allFlags('AT_REMOVEDIR') }, remove),
  unlink: syscall({ pathname: pointer }, inWorkingDirectory(remove)),
  rmdir: syscall({ pathname: pointer }, (thread, pathname) => remove(thread, C.AT_FDCWD, pathname, C.AT_REMOVEDIR)),
  renameat2: syscall({ ...TWO_PATHS, flags: RENAME_FLAGS }, rename),
  renameat: syscall(TWO_PATHS, rename),
  rename: syscall({ oldpath: pointer, newpath: pointer }, (thread, oldpath, newpath) =>
    rename(thread, C.AT_FDCWD, oldpath, C.AT_FDCWD, newpath, 0, 0),
  ),
  linkat: syscall({ ...TWO_PATHS, flags: allFlags('AT_SYMLINK_FOLLOW', 'AT_EMPTY_PATH') }, link),
  link: syscall({ oldpath: pointer, newpath: pointer }, (thread, oldpath, newpath) =>
    link(thread, C.AT_FDCWD, oldpath, C.AT_FDCWD, newpath, 0, 0),
  ),
  mkdirat: syscall({ dirfd: int, pathname: pointer, mode: uint }, mkdir),
  mkdir: syscall({ pathname: pointer, mode: uint }, inWorkingDirectory(mkdir)),
  symlinkat: syscall({ target: pointer, newdirfd: int, linkpath: pointer }, symlink),
  symlink: syscall({ target: pointer, linkpath: pointer }, (thread, target, linkpath) =>
    symlink(thread, target, C.AT_FDCWD, linkpath),
  ),
  mknodat: syscall({ dirfd: int, pathname: pointer, mode: uint, dev: NO_DEVICE }, mknod),
  mknod: syscall({ pathname: pointer, mode: uint, dev: NO_DEVICE }, inWorkingDirectory(mknod)),
  readlinkat: syscall({ dirfd: int, pathname: pointer, buf: pointer, bufsiz: int }, readlink),
  readlink: syscall({ pathname: pointer, buf: pointer, bufsiz: int }, inWorkingDirectory(readlink)),
  chdir: syscall({ path: pointer }, (thread, path) => changeDirectory(thread, nodeAt(thread, C.AT_FDCWD, path))),
  fchdir: syscall({ fd: int }, (thread, fd) => changeDirectory(thread, nodeOfDescriptor(thread, fd))),
  getcwd: syscall({ buf: pointer, size: long }, getcwd),
  inotify_init: syscall({}, inotifyInit),
  inotify_init1: syscall({ flags: allFlags('IN_NONBLOCK', 'IN_CLOEXEC') }, inotifyInit),
  inotify_add_watch: syscall(
    { fd: int, pathname: pointer, mask: WATCH_MASK },
    inotifyAddWatch,
    'IN_ACCESS, IN_OPEN and IN_CLOSE_NOWRITE are never reported, and are a gap.',
  ),
  inotify_rm_watch: syscall({ fd: int, wd: int }, (thread, fd, wd) => inotifyAt(thread, fd).unwatch(wd)),
};
