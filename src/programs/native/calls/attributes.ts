/** The calls that read and change what is known about a file. */

import { PAGE_BYTES } from '../../os/fs/image.ts';
import type { Storage } from '../../os/fs/storage.ts';
import * as C from '../abi/constants.ts';
import { Stat, Statfs, Statx, Timespec, Utimbuf } from '../abi/structs.ts';
import { E } from '../errno.ts';
import type { FilePlace } from '../files/files.ts';
import { mountOf } from '../files/mounts.ts';
import { anonymousStatus, type FileNode, modeOf, type Status, statusOf, typeOf } from '../files/nodes.ts';
import { DiskFile, FileDescription } from '../files/open-files.ts';
import { canBeCopied, privateCopyOf } from '../files/private-copies.ts';
import type { Call, Thread } from '../kernel/tasks.ts';
import { MICROSECONDS, NANOSECONDS, timeOf } from '../kernel/time.ts';
import { USER_ID } from '../limits.ts';
import {
  type Argument,
  allFlags,
  anyOf,
  type Declarations,
  int,
  pointer,
  syscall,
  uint,
  unused,
} from './declaration.ts';
import { keepsUser } from './identity.ts';
import { inWorkingDirectory, nodeAt, placeAt } from './paths.ts';

type Attributes = Parameters<Storage['setAttributes']>[1];

/** The unit of `st_blocks`. */
const BLOCK_BYTES = 512;
const REPORTED_INODES = 2 ** 24;
/** Tells the C library that `f_flags` is filled in. No public header defines it. */
const ST_VALID = 0x20;
/** The position of the owner's permissions in a mode. */
const OWNER_SHIFT = 6;

const timespecOf = (us: number) => timeOf((us % 1e6) * 1000, NANOSECONDS, Math.floor(us / 1e6));

function statusOfDescriptor(thread: Thread, fd: number): Status {
  const description = thread.at(fd);
  if (!(description instanceof FileDescription))
    return anonymousStatus(description.mode, thread.kernel.files.numberOf(description));
  thread.kernel.scheduler.isLoading = description.node.type === 'virtual';
  return statusOf(description.node);
}

function statusAt(thread: Thread, dirfd: number, path: number, flags: number): Status {
  const isOfDescriptor =
    flags & C.AT_EMPTY_PATH && dirfd !== C.AT_FDCWD && (path === 0 || thread.memory.peek(path, 1)[0] === 0);
  return isOfDescriptor ? statusOfDescriptor(thread, dirfd) : statusOf(nodeAt(thread, dirfd, path, flags));
}

function putStat({ memory }: Thread, status: Status, buf: number): number {
  const [accessed, modified, changed] = status.times.map(timespecOf);
  const stat = Stat.encode({
    st_dev: status.device,
    st_ino: status.inode,
    st_nlink: status.links,
    st_mode: status.mode,
    st_uid: status.owner,
    st_gid: status.owner,
    st_size: status.size,
    st_blksize: PAGE_BYTES,
    st_blocks: Math.ceil(status.allocatedBytes / BLOCK_BYTES),
    st_atim: accessed,
    st_mtim: modified,
    st_ctim: changed,
  });
  return memory.put(buf, stat);
}

function putStatx({ memory }: Thread, status: Status, buf: number): number {
  const [accessed, modified, changed] = status.times.map(timespecOf);
  const statx = Statx.encode({
    stx_mask: C.STATX_BASIC_STATS,
    stx_blksize: PAGE_BYTES,
    stx_nlink: status.links,
    stx_uid: status.owner,
    stx_gid: status.owner,
    stx_mode: status.mode,
    stx_ino: status.inode,
    stx_size: status.size,
    stx_blocks: Math.ceil(status.allocatedBytes / BLOCK_BYTES),
    stx_atime: accessed,
    stx_ctime: changed,
    stx_mtime: modified,
    stx_dev_minor: status.device,
  });
  return memory.put(buf, statx);
}

function putStatfs({ memory, kernel }: Thread, node: FileNode | null, buf: number): number {
  const { storage } = kernel.parts;
  const own = node?.type === 'virtual' ? null : node;
  const { totalBytes, freeBytes } = storage.space.reportFor(own);
  const free = own !== null && storage.isFullFor(own) ? 0 : Math.floor(freeBytes / PAGE_BYTES);
  const statfs = Statfs.encode({
    f_type: node === null ? C.ANON_INODE_FS_MAGIC : mountOf(node).magic,
    f_bsize: PAGE_BYTES,
    f_blocks: Math.floor(totalBytes / PAGE_BYTES),
    f_bfree: free,
    f_bavail: free,
    f_files: REPORTED_INODES,
    f_ffree: REPORTED_INODES / 2,
    f_namelen: C.NAME_MAX,
    f_frsize: PAGE_BYTES,
    f_flags: ST_VALID,
  });
  return memory.put(buf, statfs);
}

function isReadOnly(node: FileNode): boolean {
  return node.type === 'virtual' && typeOf(node) !== C.S_IFCHR;
}

function access(thread: Thread, dirfd: number, path: number, mode: number, flags: number): number {
  const node = nodeAt(thread, dirfd, path, flags);
  if (mode & C.W_OK && isReadOnly(node)) return canBeCopied(thread, node.path) ? 0 : E.EROFS;
  // Installed files belong to another user on the real machine, and the supervisor reads them for the program.
  return mode & ~(modeOf(node) >> OWNER_SHIFT) ? E.EACCES : 0;
}

function change(thread: Thread, place: FilePlace | null, attributes: Attributes): number {
  if (place === null) return 0;
  const node = privateCopyOf(thread, place.node);
  const { files, parts } = thread.kernel;
  if (isReadOnly(node)) files.refuseChange(thread, node.path);
  if (node.type === 'virtual') return 0;
  parts.storage.setAttributes(node, attributes);
  report(thread, { ...place, node }, eventFor(attributes));
  return 0;
}

/** Linux reports a change of only one time as the use that would have caused it. */
function eventFor({ mode, atimeUs, mtimeUs }: Attributes): number {
  if (mode !== undefined || (atimeUs !== undefined && mtimeUs !== undefined)) return C.IN_ATTRIB;
  return mtimeUs === undefined ? 0 : C.IN_MODIFY;
}

/** A file may have several names, and the event carries the one that was used. A directory has only one. */
function report({ kernel }: Thread, place: FilePlace, event: number): void {
  const { node, directory } = place;
  if (node.type === 'virtual') return;
  const hasName = node.type !== 'directory' && directory.type === 'directory';
  kernel.files.watches.onChanged(hasName ? place : { directory: node.parent ?? node, name: node.name, node }, event);
}

function placeOrNull(thread: Thread, fd: number): FilePlace | null {
  const description = thread.at(fd);
  if (!(description instanceof FileDescription)) return null;
  const { node } = description;
  return description instanceof DiskFile ? { ...description.place, node } : { directory: node, name: '.', node };
}

function fileOrNull(thread: Thread, fd: number): FileNode | null {
  const description = thread.at(fd);
  return description instanceof FileDescription ? description.node : null;
}

function chmod(thread: Thread, place: FilePlace | null, mode: number): number {
  return change(thread, place, { mode: mode & C.ALLPERMS });
}

function chown(thread: Thread, place: FilePlace | null, owner: number, group: number): number {
  if (!keepsUser(owner) || !keepsUser(group))
    return thread.kernel.gaps.refuseProbe(thread.process, 'giving a file to another user', E.EPERM);
  if (place !== null && (owner === USER_ID || group === USER_ID)) report(thread, place, C.IN_ATTRIB);
  return 0;
}

/** @param times the address of two `timespec` or `timeval` structures, or null for the current time */
function setTimes(thread: Thread, place: FilePlace | null, times: number, unit: number): number {
  const { memory, kernel } = thread;
  const nowUs = kernel.clock.wallOffsetUs + Math.floor(kernel.clock.ns / 1000);
  if (times === 0) return change(thread, place, { atimeUs: nowUs, mtimeUs: nowUs });
  const attributes: Attributes = {};
  for (const [index, field] of (['atimeUs', 'mtimeUs'] as const).entries()) {
    const { tv_sec, tv_nsec } = memory.struct(Timespec, times + index * Timespec.size);
    if (tv_nsec === C.UTIME_OMIT) continue;
    attributes[field] = tv_nsec === C.UTIME_NOW ? nowUs : 1e6 * tv_sec + Math.floor((tv_nsec * unit) / 1000);
  }
  return change(thread, place, attributes);
}

function utime(thread: Thread, path: number, times: number): number {
  const place = placeAt(thread, C.AT_FDCWD, path);
  if (times === 0) return setTimes(thread, place, times, NANOSECONDS);
  const { actime, modtime } = thread.memory.struct(Utimbuf, times);
  return change(thread, place, { atimeUs: 1e6 * actime, mtimeUs: 1e6 * modtime });
}

/** Declares the three forms of a call on extended attributes. The file must exist, but it never has any. */
function xattrCalls(name: string, note: string, answer: (thread: Thread) => number): Declarations {
  const form = (file: Argument, find: (thread: Thread, file: number) => unknown) => {
    const handler: Call = (thread, given) => {
      find(thread, given);
      return answer(thread);
    };
    return syscall({ file }, handler, note);
  };
  return {
    [name]: form(pointer, (thread, path) => nodeAt(thread, C.AT_FDCWD, path)),
    [`l${name}`]: form(pointer, (thread, path) => nodeAt(thread, C.AT_FDCWD, path, C.AT_SYMLINK_NOFOLLOW)),
    [`f${name}`]: form(int, fileOrNull),
  };
}

const NO_XATTRS = 'No file has extended attributes.';
const ONE_OWNER = 'Any other owner is a gap.';
const LOOKUP = allFlags('AT_SYMLINK_NOFOLLOW', 'AT_EMPTY_PATH');
const ACCESS_MODE = allFlags('R_OK', 'W_OK', 'X_OK');
const ACCESS_FLAGS = anyOf({
  implemented: ['AT_SYMLINK_NOFOLLOW', 'AT_EMPTY_PATH'],
  ignored: { AT_EACCESS: 'the real and the effective user are the same' },
  others: 'invalid',
});
const STAT_FLAGS = anyOf({
  implemented: ['AT_SYMLINK_NOFOLLOW', 'AT_EMPTY_PATH'],
  ignored: { AT_NO_AUTOMOUNT: 'nothing is mounted on demand', AT_STATX_SYNC_TYPE: 'every file system is local' },
  others: 'invalid',
});

export const ATTRIBUTE_CALLS: Declarations = {
  newfstatat: syscall(
    { dirfd: int, path: pointer, buf: pointer, flags: STAT_FLAGS },
    (thread, dirfd, path, buf, flags) => putStat(thread, statusAt(thread, dirfd, path, flags), buf),
  ),
  stat: syscall({ path: pointer, buf: pointer }, (thread, path, buf) =>
    putStat(thread, statusAt(thread, C.AT_FDCWD, path, 0), buf),
  ),
  lstat: syscall({ path: pointer, buf: pointer }, (thread, path, buf) =>
    putStat(thread, statusAt(thread, C.AT_FDCWD, path, C.AT_SYMLINK_NOFOLLOW), buf),
  ),
  fstat: syscall({ fd: int, buf: pointer }, (thread, fd, buf) => putStat(thread, statusOfDescriptor(thread, fd), buf)),
  statx: syscall(
    { dirfd: int, path: pointer, flags: STAT_FLAGS, mask: unused('the result says which fields it has'), buf: pointer },
    (thread, dirfd, path, flags, _mask, buf) => putStatx(thread, statusAt(thread, dirfd, path, flags), buf),
  ),
  statfs: syscall({ path: pointer, buf: pointer }, (thread, path, buf) =>
    putStatfs(thread, nodeAt(thread, C.AT_FDCWD, path), buf),
  ),
  fstatfs: syscall({ fd: int, buf: pointer }, (thread, fd, buf) => putStatfs(thread, fileOrNull(thread, fd), buf)),

  faccessat2: syscall({ dirfd: int, path: pointer, mode: ACCESS_MODE, flags: ACCESS_FLAGS }, access),
  faccessat: syscall({ dirfd: int, path: pointer, mode: ACCESS_MODE }, access),
  access: syscall({ path: pointer, mode: ACCESS_MODE }, inWorkingDirectory(access)),

  fchmodat: syscall({ dirfd: int, path: pointer, mode: uint }, (thread, dirfd, path, mode) =>
    chmod(thread, placeAt(thread, dirfd, path), mode),
  ),
  chmod: syscall({ path: pointer, mode: uint }, (thread, path, mode) =>
    chmod(thread, placeAt(thread, C.AT_FDCWD, path), mode),
  ),
  fchmod: syscall({ fd: int, mode: uint }, (thread, fd, mode) => chmod(thread, placeOrNull(thread, fd), mode)),

  fchownat: syscall(
    { dirfd: int, path: pointer, owner: int, group: int, flags: LOOKUP },
    (thread, dirfd, path, owner, group, flags) => chown(thread, placeAt(thread, dirfd, path, flags), owner, group),
    ONE_OWNER,
  ),
  chown: syscall(
    { path: pointer, owner: int, group: int },
    (thread, path, owner, group) => chown(thread, placeAt(thread, C.AT_FDCWD, path), owner, group),
    ONE_OWNER,
  ),
  lchown: syscall(
    { path: pointer, owner: int, group: int },
    (thread, path, owner, group) =>
      chown(thread, placeAt(thread, C.AT_FDCWD, path, C.AT_SYMLINK_NOFOLLOW), owner, group),
    ONE_OWNER,
  ),
  fchown: syscall(
    { fd: int, owner: int, group: int },
    (thread, fd, owner, group) => chown(thread, placeOrNull(thread, fd), owner, group),
    ONE_OWNER,
  ),

  utimensat: syscall(
    { dirfd: int, path: pointer, times: pointer, flags: LOOKUP },
    (thread, dirfd, path, times, flags) =>
      setTimes(
        thread,
        path === 0 ? placeOrNull(thread, dirfd) : placeAt(thread, dirfd, path, flags),
        times,
        NANOSECONDS,
      ),
    'Times are rounded down to microseconds.',
  ),
  futimesat: syscall({ dirfd: int, path: pointer, times: pointer }, (thread, dirfd, path, times) =>
    setTimes(thread, placeAt(thread, dirfd, path), times, MICROSECONDS),
  ),
  utimes: syscall({ path: pointer, times: pointer }, (thread, path, times) =>
    setTimes(thread, placeAt(thread, C.AT_FDCWD, path), times, MICROSECONDS),
  ),
  utime: syscall({ path: pointer, times: pointer }, utime),

  ...xattrCalls('getxattr', NO_XATTRS, () => E.ENODATA),
  ...xattrCalls('listxattr', NO_XATTRS, () => 0),
  ...xattrCalls('removexattr', NO_XATTRS, () => E.ENODATA),
  // Many real file systems have no extended attributes either, but a few servers need them.
  ...xattrCalls('setxattr', 'Extended attributes are a gap.', ({ kernel, process }) =>
    kernel.gaps.refuseProbe(process, 'extended attributes', E.EOPNOTSUPP),
  ),
};
