/** Mappings of files and shared memory. The tracer leaves private anonymous memory to Linux. */

import { PAGE_BYTES } from '../../os/fs/image.ts';
import * as C from '../abi/constants.ts';
import { IpcPerm, ShmidDs } from '../abi/structs.ts';
import { E } from '../errno.ts';
import { FileDescription } from '../files/open-files.ts';
import type { SharedMemory } from '../files/shared-ranges.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Segment } from '../kernel/segments.ts';
import type { Thread } from '../kernel/tasks.ts';
import { USER_ID } from '../limits.ts';
import { hasAll } from '../memory.ts';
import type { Mapping } from '../tracer.ts';
import { anyOf, type Declarations, int, long, oneOf, pointer, syscall, unused, withoutEffect } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';
import { waitForSyncs } from './files.ts';

function map({ real }: Thread, mapping: Mapping, memory: SharedMemory): number {
  const start = real.map(mapping);
  if (start >= 0 && mapping.flags & C.MAP_SHARED) real.shared.add(start, mapping.length, memory, mapping.offset);
  return start;
}

function mmap(
  thread: Thread,
  addr: number,
  length: number,
  prot: number,
  flags: number,
  fd: number,
  offset: number,
): number {
  const { kernel } = thread;
  // A node is like a machine that has reserved no huge pages.
  if (flags & C.MAP_HUGETLB) return E.ENOMEM;
  const request = { address: addr, length, protection: prot, flags: flags & ~C.MAP_LOCKED, offset, isWritable: false };
  if (flags & C.MAP_ANONYMOUS || thread.at(fd).label === '/dev/zero') {
    const anonymous = { ...request, backing: null, flags: request.flags | C.MAP_ANONYMOUS, offset: 0 };
    return map(thread, anonymous, { key: `memory ${kernel.clock.ns}` });
  }

  const file = thread.at(fd);
  // Only persistent memory supports this flag.
  if (flags & C.MAP_SYNC) return E.EOPNOTSUPP;
  if (!(file instanceof FileDescription)) return E.ENODEV;
  const isShared = (flags & C.MAP_SHARED) !== 0;
  const storesToFile = isShared && (prot & C.PROT_WRITE) !== 0;
  if (!file.isReadable || (storesToFile && !file.isWritable)) return E.EACCES;
  const { node } = file;
  if (node.type === 'virtual' && node.realPath !== undefined) {
    kernel.scheduler.isLoading = true;
    if (prot & C.PROT_EXEC) kernel.parts.onLoad(node.path);
    return map(thread, { ...request, backing: node.realPath }, { key: node.path });
  }
  if (node.type !== 'file') return E.ENODEV;

  const backing = kernel.mappings.mirror(node, storesToFile);
  const key = `file ${node.number}`;
  if (!isShared || !file.isWritable) return map(thread, { ...request, backing }, { key, holds: file });
  const onWritable = () => kernel.mappings.watchStores(node);
  return map(thread, { ...request, backing, isWritable: true }, { key, holds: file, file: node, onWritable });
}

/** Syncs exactly the pages that the addresses map, which may belong to several files. */
function msync(thread: Thread, addr: number, length: number, flags: number): number {
  const { kernel, real } = thread;
  if (addr % PAGE_BYTES !== 0 || hasAll(flags, C.MS_SYNC | C.MS_ASYNC)) return E.EINVAL;
  // Linux still syncs the parts that are mapped.
  const result = real.isMapped(addr, length) ? 0 : E.ENOMEM;
  if (!(flags & C.MS_SYNC)) return result;
  const syncs = real.shared.within(addr, length).flatMap(({ start, end, offset, memory: { file } }) => {
    const range = { at: offset, length: end - start };
    return file === undefined ? [] : kernel.parts.storage.sync(file, { dataOnly: true, range });
  });
  return waitForSyncs(thread, syncs, result);
}

function mincore({ memory, real }: Thread, addr: number, length: number, vec: number): number {
  if (addr % PAGE_BYTES !== 0) return E.EINVAL;
  if (length < 0 || !real.isMapped(addr, length)) return E.ENOMEM;
  return memory.put(vec, new Uint8Array(Math.ceil(length / PAGE_BYTES)).fill(1));
}

function memfdCreate(thread: Thread, _name: number, flags: number): number {
  const { files, clock, parts } = thread.kernel;
  const path = `/dev/shm/memfd.${clock.ns}`;
  const file = files.open(thread, parts.storage.root, path, C.O_RDWR | C.O_CREAT, C.ACCESSPERMS);
  files.systemOf(thread).unlink(parts.storage.root, path);
  return addDescriptor(thread, file, flags & C.MFD_CLOEXEC ? C.O_CLOEXEC : 0);
}

const keyOfSegment = (shmid: number) => `segment ${shmid}`;

function attachmentsOf({ threads }: Kernel, shmid: number): number {
  const spaces = new Set(threads.map(({ real }) => real.shared));
  return [...spaces].flatMap(({ all }) => all).filter((range) => range.memory.key === keyOfSegment(shmid)).length;
}

function segmentOf(kernel: Kernel, shmid: number): Segment {
  kernel.parts.segments.freeRemoved((id) => attachmentsOf(kernel, id) > 0);
  return kernel.parts.segments.get(shmid);
}

function shmget(thread: Thread, key: number, size: number, shmflg: number): number {
  const { segments } = thread.kernel.parts;
  const existing = key === C.IPC_PRIVATE ? undefined : segments.withKey(key);
  if (existing !== undefined) {
    if (hasAll(shmflg, C.IPC_CREAT | C.IPC_EXCL)) return E.EEXIST;
    return size > existing.size ? E.EINVAL : existing.id;
  }
  if (key !== C.IPC_PRIVATE && !(shmflg & C.IPC_CREAT)) return E.ENOENT;
  if (size <= 0) return E.EINVAL;
  return shmflg & C.SHM_HUGETLB ? E.ENOMEM : segments.create(key, size, shmflg & C.ACCESSPERMS);
}

function shmat(thread: Thread, shmid: number, shmaddr: number, shmflg: number): number {
  const { segments } = thread.kernel.parts;
  const segment = segmentOf(thread.kernel, shmid);
  const mapping = {
    backing: segments.handleOf(segment),
    address: shmaddr,
    length: segment.size,
    protection: shmflg & C.SHM_RDONLY ? C.PROT_READ : C.PROT_READ | C.PROT_WRITE,
    flags: C.MAP_SHARED | (shmaddr === 0 ? 0 : C.MAP_FIXED_NOREPLACE),
    offset: 0,
    isWritable: true,
  };
  const result = map(thread, mapping, { key: keyOfSegment(shmid) });
  return result === E.EEXIST ? E.EINVAL : result;
}

function shmdt({ real }: Thread, shmaddr: number): number {
  const range = real.shared.at(shmaddr);
  if (range?.start !== shmaddr) return E.EINVAL;
  real.unmap(shmaddr, range.end - shmaddr);
  return 0;
}

function shmctl({ kernel, memory }: Thread, shmid: number, cmd: number, buf: number): number {
  const segment = segmentOf(kernel, shmid);
  if (cmd === C.IPC_RMID) kernel.parts.segments.markRemoved(segment);
  if (cmd !== C.IPC_STAT) return 0;
  const shm_perm = IpcPerm.encode({
    __key: segment.key,
    uid: USER_ID,
    gid: USER_ID,
    cuid: USER_ID,
    cgid: USER_ID,
    mode: segment.mode,
  });
  return memory.put(
    buf,
    ShmidDs.encode({ shm_perm, shm_segsz: segment.size, shm_nattch: attachmentsOf(kernel, shmid) }),
  );
}

const NO_SWAP = 'a node never swaps';
const COHERENT = 'mappings and files are always coherent';
const MMAP_FLAGS = anyOf({
  implemented: [
    'MAP_SHARED',
    'MAP_PRIVATE',
    'MAP_FIXED',
    'MAP_FIXED_NOREPLACE',
    'MAP_ANONYMOUS',
    'MAP_32BIT',
    'MAP_GROWSDOWN',
    'MAP_NORESERVE',
    'MAP_POPULATE',
    'MAP_NONBLOCK',
    'MAP_STACK',
    'MAP_HUGETLB',
    'MAP_SYNC',
  ],
  ignored: { MAP_LOCKED: NO_SWAP },
  others: 'ignored',
});
const MSYNC_FLAGS = anyOf({
  implemented: ['MS_SYNC'],
  ignored: { MS_ASYNC: COHERENT, MS_INVALIDATE: COHERENT },
  others: 'invalid',
});
const MEMFD_FLAGS = anyOf({
  implemented: ['MFD_CLOEXEC'],
  ignored: { MFD_ALLOW_SEALING: 'adding a seal is a gap of its own' },
  missing: ['MFD_HUGETLB'],
  others: 'invalid',
  isProbed: true,
});
const SHMGET_FLAGS = anyOf({
  implemented: ['IPC_CREAT', 'IPC_EXCL', 'SHM_HUGETLB', 'ACCESSPERMS'],
  ignored: { SHM_NORESERVE: NO_SWAP },
  others: 'ignored',
});
const SHMAT_FLAGS = anyOf({
  implemented: ['SHM_RDONLY'],
  missing: ['SHM_RND', 'SHM_REMAP', 'SHM_EXEC'],
  others: 'ignored',
});
const SHMCTL_COMMAND = oneOf({
  implemented: ['IPC_RMID', 'IPC_STAT'],
  ignored: { IPC_SET: 'a node has only one user', SHM_LOCK: NO_SWAP, SHM_UNLOCK: NO_SWAP },
});

export const MEMORY_CALLS: Declarations = {
  mmap: syscall({ addr: pointer, length: long, prot: int, flags: MMAP_FLAGS, fd: int, offset: long }, mmap),
  msync: syscall({ addr: pointer, length: long, flags: MSYNC_FLAGS }, msync),
  madvise: syscall(
    {},
    () => E.EINVAL,
    'The real Linux performs all advice below MADV_HWPOISON. Other advice is invalid.',
  ),
  mincore: syscall({ addr: pointer, length: long, vec: pointer }, mincore, 'Every mapped page counts as resident.'),
  mlock: withoutEffect(NO_SWAP),
  mlock2: withoutEffect(NO_SWAP),
  munlock: withoutEffect(NO_SWAP),
  mlockall: withoutEffect(NO_SWAP),
  munlockall: withoutEffect(NO_SWAP),
  memfd_create: syscall({ name: unused('it only serves debugging'), flags: MEMFD_FLAGS }, memfdCreate),
  shmget: syscall({ key: int, size: long, shmflg: SHMGET_FLAGS }, shmget),
  shmat: syscall({ shmid: int, shmaddr: pointer, shmflg: SHMAT_FLAGS }, shmat),
  shmdt: syscall({ shmaddr: pointer }, shmdt),
  shmctl: syscall({ shmid: int, cmd: SHMCTL_COMMAND, buf: pointer }, shmctl),
};
