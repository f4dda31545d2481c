/** Mappings of files and shared memory. Private anonymous memory is left to Linux. */
import { O } from '../descriptions/description.js';
import { E, reject } from '../errno.js';
import { type DiskFile, FileDescription } from '../files/open-files.js';
import type { SharedMemory } from '../files/shared-ranges.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { USER_ID } from '../limits.js';
import { ints, joined, longs } from '../memory.js';
import type { Mapping } from '../tracer.js';
import { addDescriptor } from './descriptors.js';
import { waitForSync } from './files.js';

const PROTECTION = { write: 2, execute: 4 };
const MAP = { shared: 1, fixed: 0x10, anonymous: 0x20, locked: 0x2000, hugePages: 0x40000, sync: 0x80000 };
const IPC = { create: 0o1000, exclusive: 0o2000, readOnly: 0o10000, remove: 0, status: 2 };
const [PAGE, SYNCHRONOUS] = [4096, 4];

function map({ real }: Thread, mapping: Mapping, memory: SharedMemory): number {
  const start = real.map(mapping);
  if (start >= 0 && mapping.flags & MAP.shared) real.shared.add(start, mapping.length, memory, mapping.offset);
  return start;
}

const mmap: Call = (thread, address, length, protection, given, fd, offset) => {
  const { kernel } = thread;
  const flags = given & ~MAP.locked;
  if (flags & MAP.hugePages) return E.ENOMEM;
  const request = { address, length, protection: protection | 0, flags, offset, isWritable: false };
  if (flags & MAP.anonymous || thread.at(fd).label === '/dev/zero')
    return map(
      thread,
      { ...request, backing: null, flags: flags | MAP.anonymous, offset: 0 },
      { key: `memory ${kernel.clock.ns}` },
    );
  const file = thread.at(fd);
  if (flags & MAP.sync) return E.EOPNOTSUPP;
  if (!(file instanceof FileDescription)) return E.ENODEV;
  const isShared = (flags & MAP.shared) !== 0;
  if (!file.isReadable || (isShared && protection & PROTECTION.write && !file.isWritable)) return E.EACCES;
  const { node } = file;
  if (node.type === 'virtual' && node.realPath !== undefined) {
    kernel.scheduler.isLoading = true;
    if (protection & PROTECTION.execute) kernel.parts.onLoad(node.path);
    return map(thread, { ...request, backing: node.realPath }, { key: node.path });
  }
  if (node.type !== 'file') return E.ENODEV;
  // A program that maps a file without any access is going to choose the protection later.
  const isWritable = isShared && file.isWritable && ((protection & PROTECTION.write) !== 0 || (protection | 0) === 0);
  return map(
    thread,
    { ...request, backing: kernel.mappings.mirror(node, isWritable), isWritable },
    { key: `file ${node.number}`, file: node },
  );
};

const msync: Call = (thread, address, _length, flags) => {
  const { kernel } = thread;
  if (address % PAGE !== 0) return E.EINVAL;
  if (!(flags & SYNCHRONOUS)) return 0;
  const file = thread.real.shared.at(address)?.memory.file;
  return file === undefined ? 0 : waitForSync(thread, kernel.parts.storage.sync(file, { dataOnly: true }));
};

const memfdCreate: Call = (thread, _name, flags) => {
  const { files, clock, parts } = thread.kernel;
  const path = `/dev/shm/memfd.${clock.ns}`;
  const file = files.open(thread, parts.storage.root, path, O.readWrite | O.create, 0o777) as DiskFile;
  files.systemOf(thread).unlink(parts.storage.root, path);
  return addDescriptor(thread, file, flags & 1 ? O.closeOnExec : 0);
};

const shmget: Call = ({ kernel: { mappings, parts } }, key, size, flags) => {
  const [id] = [...mappings.segments].find(([, segment]) => (key | 0) !== 0 && segment.key === (key | 0)) ?? [];
  if (id !== undefined) return flags & IPC.exclusive && flags & IPC.create ? E.EEXIST : id;
  if ((key | 0) !== 0 && !(flags & IPC.create)) return E.ENOENT;
  if (size <= 0) return E.EINVAL;
  mappings.segments.set(++mappings.lastSegment, { key: key | 0, size, handle: parts.tracer.memoryFiles.create(size) });
  return mappings.lastSegment;
};

const shmctl: Call = ({ kernel, memory }, id, command, at) => {
  const { segments } = kernel.mappings;
  const { key, size, handle } = segments.get(id | 0) ?? reject(E.EINVAL);
  if ((command & 0xff) === IPC.remove && segments.delete(id | 0)) kernel.parts.tracer.memoryFiles.close(handle);
  if ((command & 0xff) !== IPC.status) return 0;
  const living = [...kernel.processes.values()].filter(({ status }) => status === null);
  const users = living
    .flatMap(({ threads }) => threads[0]!.real.shared.all)
    .filter((range) => range.memory.key === `segment ${id | 0}`);
  return memory.put(
    at,
    joined(
      [joined([ints(key, USER_ID, USER_ID, USER_ID, USER_ID, 0o600)], 48), longs(size, 0, 0, 0, 0, users.length)],
      112,
    ),
  );
};

export const MEMORY_CALLS: Readonly<Record<string, Call>> = {
  mmap,
  msync,
  // Only the advice that the filter does not pass to Linux arrives here.
  madvise: () => E.EINVAL,
  // Which pages are really in memory is not repeatable.
  mincore: ({ memory }, address, length, at) =>
    address % PAGE !== 0 ? E.EINVAL : memory.put(at, new Uint8Array(Math.ceil(length / PAGE)).fill(1)),
  memfd_create: memfdCreate,
  shmget,
  shmat: (thread, id, address, flags) => {
    const { handle, size } = thread.kernel.mappings.segments.get(id | 0) ?? reject(E.EINVAL);
    const [protection, placement] = [flags & IPC.readOnly ? 1 : 3, MAP.shared | (address === 0 ? 0 : MAP.fixed)];
    return map(
      thread,
      { backing: handle, address, length: size, protection, flags: placement, offset: 0, isWritable: true },
      { key: `segment ${id | 0}` },
    );
  },
  shmdt: ({ real }, address) => {
    const range = real.shared.all.find(({ start }) => start === address) ?? reject(E.EINVAL);
    real.unmap(address, range.end - address);
    return 0;
  },
  shmctl,
};
