/** The calls that read and change what is known about a file. */
import type { Storage } from '../../../os/fs/storage.js';
import { TYPE } from '../descriptions/description.js';
import { E, reject } from '../errno.js';
import { anonymousStatus, type FileNode, modeOf, type Status, statusOf } from '../files/nodes.js';
import { FileDescription } from '../files/open-files.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { timeOf } from '../kernel/time.js';
import { USER_ID } from '../limits.js';
import { ints, joined, longs } from '../memory.js';
import { AT, CWD, inWorkingDirectory, nodeAt } from './paths.js';

type Attributes = Parameters<Storage['setAttributes']>[1];

const BLOCK = 4096;
/** The size that a node's disk reports. */
const DISK_BLOCKS = 2 ** 26;
const [EXT4, PROC] = [0xef53, 0x9fa0];
const [NOW, OMIT] = [2 ** 30 - 1, 2 ** 30 - 2];

const timespecOf = (us: number) => timeOf((us % 1e6) * 1000, 1, Math.floor(us / 1e6));

function statusAt(thread: Thread, base: number, address: number, flags: number): Status {
  const isOfDescriptor =
    flags & AT.emptyPath && (base | 0) !== CWD && (address === 0 || thread.memory.peek(address, 1)[0] === 0);
  if (!isOfDescriptor) return statusOf(nodeAt(thread, base, address, flags));
  const description = thread.at(base);
  if (!(description instanceof FileDescription))
    return anonymousStatus(description.mode, thread.kernel.files.numberOf(description));
  thread.kernel.scheduler.isLoading = description.node.type === 'virtual';
  return statusOf(description.node);
}

const stat: Call = (thread, base, address, at, flags) => {
  const { device, inode, links, mode, owner, size, allocatedBytes, times } = statusAt(thread, base, address, flags);
  const sizes = longs(0, size, BLOCK, Math.ceil(allocatedBytes / 512));
  return thread.memory.put(
    at,
    joined([longs(device, inode, links), ints(mode, owner, owner, 0), sizes, ...times.map(timespecOf)], 144),
  );
};

const statx: Call = (thread, base, address, flags, _wanted, at) => {
  const { device, inode, links, mode, owner, size, allocatedBytes, times } = statusAt(thread, base, address, flags);
  const [accessed, modified, changed] = times.map(timespecOf);
  const head = [
    ints(0x7ff, BLOCK, 0, 0, links, owner, owner, mode),
    longs(inode, size, Math.ceil(allocatedBytes / 512), 0),
  ];
  return thread.memory.put(
    at,
    joined([...head, accessed!, longs(0, 0), changed!, modified!, ints(0, 0, 0, device)], 256),
  );
};

function putFileSystem({ memory, kernel }: Thread, node: FileNode | null, at: number): number {
  const isFull = node !== null && node.type !== 'virtual' && kernel.parts.storage.isFullFor(node);
  const free = isFull ? 0 : (3 * DISK_BLOCKS) / 4;
  const type = node?.path.startsWith('/proc') ? PROC : EXT4;
  return memory.put(
    at,
    joined([longs(type, BLOCK, DISK_BLOCKS, free, free, 2 ** 24, 2 ** 23, 0, 255, BLOCK, 0x20)], 120),
  );
}

const access: Call = (thread, base, address, wanted, flags) => {
  const node = nodeAt(thread, base, address, flags);
  if (wanted & 2 && node.type === 'virtual' && (node.mode & TYPE.mask) !== TYPE.device) return E.EROFS;
  // Installed files belong to another user on the real machine, and the supervisor reads them for the program.
  return wanted & 7 & ~(modeOf(node) >> 6) ? E.EACCES : 0;
};

function change(thread: Thread, node: FileNode | null, attributes: Attributes): number {
  if (node?.type === 'virtual' && (node.mode & TYPE.mask) !== TYPE.device)
    thread.kernel.files.refuseChange(thread, node.path);
  if (node !== null && node.type !== 'virtual') thread.kernel.parts.storage.setAttributes(node, attributes);
  return 0;
}

function fileOrNull(thread: Thread, fd: number): FileNode | null {
  const description = thread.at(fd);
  return description instanceof FileDescription ? description.node : null;
}

const chmod: Call = (thread, base, address, mode) =>
  change(thread, nodeAt(thread, base, address), { mode: mode & 0o7777 });

function chown({ kernel, process }: Thread, _node: FileNode | null, user: number, group: number): number {
  return [user, group].every((id) => (id | 0) === USER_ID || (id | 0) === -1)
    ? 0
    : kernel.gaps.refuseProbe(process, 'giving a file to another user', E.EPERM);
}

/** @param unit the nanoseconds in the second field of each time, or 0 if there is no such field */
function setTimes(thread: Thread, node: FileNode | null, at: number, unit: number): number {
  const { memory, kernel } = thread;
  const nowUs = kernel.clock.wallOffsetUs + Math.floor(kernel.clock.ns / 1000);
  const [atimeUs, mtimeUs] = [0, 1].map((index) => {
    if (at === 0) return nowUs;
    if (unit === 0) return 1e6 * memory.long(at + 8 * index);
    const part = memory.long(at + 16 * index + 8);
    return part === OMIT
      ? undefined
      : part === NOW
        ? nowUs
        : 1e6 * memory.long(at + 16 * index) + Math.floor((part * unit) / 1000);
  });
  return change(thread, node, { ...(atimeUs !== undefined && { atimeUs }), ...(mtimeUs !== undefined && { mtimeUs }) });
}

/** Many real file systems have no extended attributes either, but a few servers need them. */
const noExtendedAttributes: Call = ({ kernel, process }) =>
  kernel.gaps.refuseProbe(process, 'extended attributes', E.EOPNOTSUPP);
const forms = (name: string, call: Call) =>
  Object.fromEntries(['', 'l', 'f'].map((prefix) => [`${prefix}${name}xattr`, call]));

export const ATTRIBUTE_CALLS: Readonly<Record<string, Call>> = {
  newfstatat: stat,
  stat: (thread, address, at) => stat(thread, CWD, address, at, 0, 0, 0),
  lstat: (thread, address, at) => stat(thread, CWD, address, at, AT.noFollow, 0, 0),
  fstat: (thread, fd, at) => ((fd | 0) < 0 ? reject(E.EBADF) : stat(thread, fd, 0, at, AT.emptyPath, 0, 0)),
  statx,
  statfs: (thread, address, at) => putFileSystem(thread, nodeAt(thread, CWD, address), at),
  fstatfs: (thread, fd, at) => putFileSystem(thread, fileOrNull(thread, fd), at),
  faccessat2: access,
  faccessat: (thread, base, address, wanted) => access(thread, base, address, wanted, 0, 0, 0),
  access: (thread, address, wanted) => access(thread, CWD, address, wanted, 0, 0, 0),
  fchmodat: chmod,
  chmod: inWorkingDirectory(chmod),
  fchmod: (thread, fd, mode) => change(thread, fileOrNull(thread, fd), { mode: mode & 0o7777 }),
  fchownat: (thread, base, address, user, group, flags) =>
    chown(thread, nodeAt(thread, base, address, flags), user, group),
  chown: (thread, address, user, group) => chown(thread, nodeAt(thread, CWD, address), user, group),
  lchown: (thread, address, user, group) => chown(thread, nodeAt(thread, CWD, address, AT.noFollow), user, group),
  fchown: (thread, fd, user, group) => chown(thread, fileOrNull(thread, fd), user, group),
  utimensat: (thread, base, address, at, flags) =>
    setTimes(thread, address === 0 ? fileOrNull(thread, base) : nodeAt(thread, base, address, flags), at, 1),
  futimesat: (thread, base, address, at) => setTimes(thread, nodeAt(thread, base, address), at, 1000),
  utimes: (thread, address, at) => setTimes(thread, nodeAt(thread, CWD, address), at, 1000),
  utime: (thread, address, at) => setTimes(thread, nodeAt(thread, CWD, address), at, 0),
  ...forms('get', () => E.ENODATA),
  ...forms('list', () => 0),
  ...forms('remove', () => E.ENODATA),
  ...forms('set', noExtendedAttributes),
};
