/** The calls on open files and directories, other than reading and writing. */
import type { Sync } from '../../../os/fs/storage.js';
import { O, TYPE } from '../descriptions/description.js';
import { E, reject } from '../errno.js';
import { statusOf, typeOf } from '../files/nodes.js';
import { DiskFile, FileDescription } from '../files/open-files.js';
import { childOf, namesIn } from '../files/paths.js';
import { Device } from '../files/special-files.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { bytesOf, joined, longs } from '../memory.js';
import { flock } from './locks.js';

const SEEK = { data: 3, hole: 4 };
const ALLOCATE = { keepSize: 1, punchHole: 2, zeroRange: 16 };
const ZEROES = 2 ** 20;

export function waitForSync(thread: Thread, sync: Sync, result = 0, canFail = true): number {
  const poll = () => (!sync.isDone ? undefined : sync.error === null || !canFail ? result : E[sync.error]);
  return thread.kernel.scheduler.block(thread, { poll, restarts: 'never' });
}

function sync(thread: Thread, fd: number, dataOnly: boolean): number {
  const file = thread.at(fd);
  if (file instanceof DiskFile) return waitForSync(thread, file.file.sync({ dataOnly }));
  return file.flags & O.path ? E.EBADF : file instanceof FileDescription ? 0 : E.EINVAL;
}

function diskFileAt(thread: Thread, fd: number): DiskFile {
  const file = thread.at(fd);
  return file instanceof DiskFile ? file : reject(E.EINVAL);
}

const lseek: Call = (thread, fd, offset, whence) => {
  const file = thread.at(fd);
  if (!(file instanceof FileDescription)) return file instanceof Device ? 0 : E.ESPIPE;
  const { size } = file;
  // A file system may treat a whole file as data.
  if ((whence | 0) >= SEEK.data && offset >= size) return E.ENXIO;
  const position = [offset, file.position + offset, size + offset, offset, size][whence | 0] ?? -1;
  if (position < 0) return E.EINVAL;
  thread.kernel.scheduler.isLoading = file.node.type === 'virtual';
  if (position === 0) file.listing = null;
  file.position = position;
  return position;
};

const getdents: Call = (thread, fd, at, limit) => {
  const file = thread.at(fd);
  if (!(file instanceof FileDescription) || typeOf(file.node) !== TYPE.directory) return E.ENOTDIR;
  file.listing ??= ['.', '..', ...namesIn(thread, file.node)];
  const records: Uint8Array[] = [];
  for (let used = 0; file.position < file.listing.length; file.position += 1) {
    const name = file.listing[file.position]!;
    const node = childOf(thread, file.node, name);
    if (node === undefined) continue;
    const size = (name.length + 27) & ~7;
    used += size;
    if (used > limit >>> 0)
      return records.length === 0 ? E.EINVAL : thread.memory.scatter([[at, used]], joined(records));
    const header = Uint8Array.of(size & 0xff, size >> 8, typeOf(node) >> 12);
    records.push(joined([longs(statusOf(node).inode, file.position + 1), header, bytesOf(name)], size));
  }
  return thread.memory.scatter([[at, limit >>> 0]], joined(records));
};

const fallocate: Call = (thread, fd, mode, offset, length) => {
  const file = diskFileAt(thread, fd);
  if (offset < 0 || length <= 0) return E.EINVAL;
  if (!file.isWritable) return E.EBADF;
  if (mode & ~(ALLOCATE.keepSize | ALLOCATE.punchHole | ALLOCATE.zeroRange))
    return thread.kernel.gaps.refuse(thread.process, `the fallocate mode ${mode | 0}`, E.EOPNOTSUPP);
  if (!(mode & ALLOCATE.punchHole)) file.file.reserve(offset, length);
  const end = mode & (ALLOCATE.punchHole | ALLOCATE.zeroRange) ? Math.min(offset + length, file.size) : 0;
  for (let at = offset; at < end; at += ZEROES) file.file.write(new Uint8Array(Math.min(ZEROES, end - at)), at);
  if (!(mode & ALLOCATE.keepSize) && offset + length > file.size) file.resize(offset + length);
  return 0;
};

/** A hint about caching. It promises nothing about durability, and neither does sync_file_range. */
const hint: Call = (thread, fd) => (thread.at(fd) instanceof FileDescription ? 0 : E.ESPIPE);

export const FILE_CALLS: Readonly<Record<string, Call>> = {
  lseek,
  getdents64: getdents,
  fsync: (thread, fd) => sync(thread, fd, false),
  fdatasync: (thread, fd) => sync(thread, fd, true),
  // Unlike syncfs, sync reports no error.
  sync: (thread) => waitForSync(thread, thread.kernel.parts.storage.sync(null), 0, false),
  syncfs: (thread) => waitForSync(thread, thread.kernel.parts.storage.sync(null)),
  ftruncate: (thread, fd, size) => {
    diskFileAt(thread, fd).resize(size);
    return 0;
  },
  truncate: (thread, address, size) => {
    const file = thread.kernel.files.open(
      thread,
      thread.process.directory,
      thread.memory.text(address),
      O.writeOnly | O.nonBlocking,
    );
    try {
      if (file instanceof DiskFile) file.resize(size);
      return file instanceof DiskFile ? 0 : E.EINVAL;
    } finally {
      if (file.references === 0) file.close();
    }
  },
  fallocate,
  flock,
  fadvise64: hint,
  readahead: hint,
  sync_file_range: hint,
};
