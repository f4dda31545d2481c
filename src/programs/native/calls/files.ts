/** The calls on open files and directories, other than reading and writing. */
import type { Sync } from '../../os/fs/storage.ts';
import * as C from '../abi/constants.ts';
import { Dirent } from '../abi/structs.ts';
import { E, reject } from '../errno.ts';
import { DISK_MOUNT, mountOf } from '../files/mounts.ts';
import { statusOf, typeOf } from '../files/nodes.ts';
import { DiskFile, FileDescription } from '../files/open-files.ts';
import { childOf, namesIn } from '../files/paths.ts';
import { Device } from '../files/special-files.ts';
import type { Thread } from '../kernel/tasks.ts';
import { aligned, bytesOf, joined, LONG_BYTES } from '../memory.ts';
import { allValues, anyOf, type Declarations, int, long, pointer, syscall, uint } from './declaration.ts';
import { FLOCK } from './locks.ts';

/** How much of a hole is written at once. */
const ZEROES = 2 ** 20;
/** The macro IFTODT shifts a file's type by this many bits. */
const TYPE_SHIFT = 12;

/** Returns `result` when the disk has completed all the syncs, or the first error. */
export function waitForSyncs(thread: Thread, syncs: readonly Sync[], result = 0): number {
  const error = syncs.find((each) => each.error !== null)?.error;
  const outcome = error ? E[error] : result;
  const poll = () => (syncs.every(({ isDone }) => isDone) ? outcome : undefined);
  return thread.kernel.scheduler.block(thread, { poll, restarts: 'never' });
}

function fsync(thread: Thread, fd: number, dataOnly: boolean): number {
  const file = thread.at(fd);
  if (file instanceof DiskFile) return waitForSyncs(thread, [file.file.sync({ dataOnly })]);
  if (file.flags & C.O_PATH) return E.EBADF;
  return file instanceof FileDescription ? 0 : E.EINVAL;
}

/** Unlike syncfs, sync reports no error. */
function sync(thread: Thread): number {
  const started = thread.kernel.parts.storage.sync(null);
  return thread.kernel.scheduler.block(thread, { poll: () => (started.isDone ? 0 : undefined), restarts: 'never' });
}

function syncfs(thread: Thread, fd: number): number {
  const file = thread.at(fd);
  const isOnDisk = file instanceof FileDescription && mountOf(file.node) === DISK_MOUNT;
  return isOnDisk ? waitForSyncs(thread, [thread.kernel.parts.storage.sync(null)]) : 0;
}

function diskFileAt(thread: Thread, fd: number): DiskFile {
  const file = thread.at(fd);
  return file instanceof DiskFile ? file : reject(E.EINVAL);
}

function positionAfterSeek(file: FileDescription, offset: number, whence: number): number {
  if (whence !== C.SEEK_DATA && whence !== C.SEEK_HOLE) return file.originOf(whence) + offset;
  if (offset < 0 || offset >= file.size) reject(E.ENXIO);
  return whence === C.SEEK_DATA ? offset : file.size;
}

function lseek(thread: Thread, fd: number, offset: number, whence: number): number {
  const file = thread.at(fd);
  if (!(file instanceof FileDescription)) return file instanceof Device ? 0 : E.ESPIPE;
  const position = positionAfterSeek(file, offset, whence);
  if (position < 0) return E.EINVAL;
  thread.kernel.scheduler.isLoading = file.node.type === 'virtual';
  if (position === 0) file.listing = null;
  file.position = position;
  return position;
}

function getdents(thread: Thread, fd: number, dirp: number, count: number): number {
  const file = thread.at(fd);
  if (!(file instanceof FileDescription) || typeOf(file.node) !== C.S_IFDIR) return E.ENOTDIR;
  file.listing ??= ['.', '..', ...namesIn(thread, file.node)];
  const records: Uint8Array[] = [];
  for (let used = 0; file.position < file.listing.length; file.position += 1) {
    const name = file.listing[file.position]!;
    const node = childOf(thread, file.node, name);
    if (node === undefined) continue;
    const d_name = bytesOf(`${name}\0`);
    const d_reclen = aligned(Dirent.fields.d_name.offset + d_name.length, LONG_BYTES);
    used += d_reclen;
    if (used > count && records.length === 0) return E.EINVAL;
    if (used > count) break;
    const d_type = typeOf(node) >> TYPE_SHIFT;
    records.push(
      Dirent.encode({ d_ino: statusOf(node).inode, d_off: file.position + 1, d_reclen, d_type, d_name }, d_reclen),
    );
  }
  return thread.memory.scatter([[dirp, count]], joined(records));
}

function truncate(thread: Thread, path: number, length: number): number {
  const { kernel, process, memory } = thread;
  if (length < 0) return E.EINVAL;
  const file = kernel.files.open(thread, process.directory, memory.text(path), C.O_WRONLY | C.O_NONBLOCK);
  try {
    if (!(file instanceof DiskFile)) return E.EINVAL;
    file.resize(length);
    return 0;
  } finally {
    if (file.references === 0 && file instanceof DiskFile) file.closeUnreported();
    else if (file.references === 0) file.close();
  }
}

function fallocate(thread: Thread, fd: number, mode: number, offset: number, len: number): number {
  const file = diskFileAt(thread, fd);
  const punches = (mode & C.FALLOC_FL_PUNCH_HOLE) !== 0;
  if (offset < 0 || len <= 0) return E.EINVAL;
  if (punches && mode !== (C.FALLOC_FL_PUNCH_HOLE | C.FALLOC_FL_KEEP_SIZE)) return E.EOPNOTSUPP;
  if (!file.isWritable) return E.EBADF;
  thread.kernel.finishDirectTransfers(file.node);
  const { gaps, parts } = thread.kernel;
  if (parts.storage.space.isLimited && (punches || offset > file.size))
    gaps.refuseForGood("the space of a sparse file after fallocate, with 'disk.size'");
  if (!punches) file.file.reserve(offset, len);
  if (punches || mode & C.FALLOC_FL_ZERO_RANGE) {
    const end = Math.min(offset + len, file.size);
    for (let at = offset; at < end; at += ZEROES) file.file.write(new Uint8Array(Math.min(ZEROES, end - at)), at);
  }
  if (!(mode & C.FALLOC_FL_KEEP_SIZE) && offset + len > file.size) file.resize(offset + len);
  else thread.kernel.files.watches.onUsed(file, C.IN_MODIFY);
  return 0;
}

function cacheHint(thread: Thread, fd: number): number {
  return thread.at(fd) instanceof FileDescription ? 0 : E.ESPIPE;
}

/** Programs mistake this call for a sync, so the report of a lost write mentions it. */
function syncFileRange(thread: Thread, fd: number): number {
  const file = thread.at(fd);
  if (file instanceof DiskFile && file.node.type === 'file') file.node.isRangeFlushed = true;
  return cacheHint(thread, fd);
}

const ONLY_CACHING = 'Succeeds without effect, because it only concerns caching and promises no durability.';
const CACHE_HINT = syscall({ fd: int }, cacheHint, ONLY_CACHING);
const WHENCE = allValues('SEEK_SET', 'SEEK_CUR', 'SEEK_END', 'SEEK_DATA', 'SEEK_HOLE');
const FALLOCATE_MODE = anyOf({
  implemented: ['FALLOC_FL_KEEP_SIZE', 'FALLOC_FL_PUNCH_HOLE', 'FALLOC_FL_ZERO_RANGE'],
  missing: ['FALLOC_FL_COLLAPSE_RANGE', 'FALLOC_FL_INSERT_RANGE'],
  error: E.EOPNOTSUPP,
});

export const FILE_CALLS: Declarations = {
  lseek: syscall(
    { fd: int, offset: long, whence: WHENCE },
    lseek,
    'The whole file counts as data, as lseek(2) allows.',
  ),
  getdents64: syscall({ fd: int, dirp: pointer, count: uint }, getdents),
  fsync: syscall({ fd: int }, (thread, fd) => fsync(thread, fd, false)),
  fdatasync: syscall({ fd: int }, (thread, fd) => fsync(thread, fd, true)),
  sync: syscall({}, sync),
  syncfs: syscall({ fd: int }, syncfs),
  ftruncate: syscall({ fd: int, length: long }, (thread, fd, length) => {
    diskFileAt(thread, fd).resize(length);
    return 0;
  }),
  truncate: syscall({ path: pointer, length: long }, truncate),
  fallocate: syscall(
    { fd: int, mode: FALLOCATE_MODE, offset: long, len: long },
    fallocate,
    'A reservation includes all earlier holes of the file, and punching a hole frees no space. With `disk.size`, both are gaps.',
  ),
  flock: FLOCK,
  fadvise64: CACHE_HINT,
  readahead: CACHE_HINT,
  sync_file_range: syscall({ fd: int }, syncFileRange, ONLY_CACHING),
};
