/** Advisory locks: the record locks of fcntl(2), and flock(2). */

import * as C from '../abi/constants.ts';
import { Flock } from '../abi/structs.ts';
import type { Description } from '../descriptions/description.ts';
import { E, reject } from '../errno.ts';
import type { Lock } from '../files/locks.ts';
import { FileDescription } from '../files/open-files.ts';
import type { Thread } from '../kernel/tasks.ts';
import { int, oneOf, syscall } from './declaration.ts';

const RECORD_KINDS: Readonly<Record<number, Lock['kind']>> = {
  [C.F_RDLCK]: 'shared',
  [C.F_WRLCK]: 'exclusive',
  [C.F_UNLCK]: 'none',
};
const FILE_KINDS: Readonly<Record<number, Lock['kind']>> = {
  [C.LOCK_SH]: 'shared',
  [C.LOCK_EX]: 'exclusive',
  [C.LOCK_UN]: 'none',
};
/** These commands are for locks that belong to an open file instead of a process. */
const OF_DESCRIPTION = [C.F_OFD_GETLK, C.F_OFD_SETLK, C.F_OFD_SETLKW];
const END = Number.POSITIVE_INFINITY;

function take(thread: Thread, lock: Lock, blocks: boolean): number {
  const { locks, scheduler } = thread.kernel;
  scheduler.hasChanged = true;
  if (locks.set(lock)) return 0;
  if (!blocks) return E.EAGAIN;
  // Linux detects deadlocks only among the locks of processes.
  if (lock.owner === thread.process && locks.wouldDeadlock(lock)) return E.EDEADLK;
  locks.awaited.add(lock);
  return scheduler.block(thread, {
    poll: () => (locks.set(lock) ? 0 : undefined),
    restarts: true,
    onEnd: () => locks.awaited.delete(lock),
  });
}

function reportConflict({ memory, kernel }: Thread, wanted: Lock, address: number): number {
  if (wanted.kind === 'none') return E.EINVAL;
  const held = kernel.locks.conflictWith(wanted);
  if (held === undefined)
    return memory.put(address, Flock.encode({ ...memory.struct(Flock, address), l_type: C.F_UNLCK }));
  const conflict = Flock.encode({
    l_type: held.kind === 'shared' ? C.F_RDLCK : C.F_WRLCK,
    l_whence: C.SEEK_SET,
    l_start: held.start,
    l_len: held.end === END ? 0 : held.end - held.start,
    l_pid: held.processId,
  });
  return memory.put(address, conflict);
}

/** Handles the locking commands of fcntl. */
export function lockRecord(thread: Thread, file: Description, cmd: number, address: number): number {
  const { memory, process } = thread;
  if (!(file instanceof FileDescription)) return E.EBADF;
  const { l_type, l_whence, l_start, l_len } = memory.struct(Flock, address);
  const kind = RECORD_KINDS[l_type] ?? reject(E.EINVAL);
  const from = file.originOf(l_whence) + l_start;
  const isOfDescription = OF_DESCRIPTION.includes(cmd);
  const lock: Lock = {
    node: file.node,
    owner: isOfDescription ? file : process,
    processId: isOfDescription ? -1 : process.id,
    isWholeFile: false,
    // A negative length covers the bytes before the start, and a length of 0 covers the rest of the file.
    start: Math.min(from, from + l_len),
    end: l_len === 0 ? END : Math.max(from, from + l_len),
    kind,
  };
  if (lock.start < 0) return E.EINVAL;
  if (cmd === C.F_GETLK || cmd === C.F_OFD_GETLK) return reportConflict(thread, lock, address);
  if ((kind === 'shared' && !file.isReadable) || (kind === 'exclusive' && !file.isWritable)) return E.EBADF;
  return take(thread, lock, cmd === C.F_SETLKW || cmd === C.F_OFD_SETLKW);
}

function flock(thread: Thread, fd: number, operation: number): number {
  const { locks, gaps } = thread.kernel;
  const file = thread.at(fd);
  if (!(file instanceof FileDescription)) return gaps.refuseProbe(thread.process, 'flock on a pipe or device', 0);
  const kind = FILE_KINDS[operation & ~C.LOCK_NB]!;
  const lock = { node: file.node, owner: file, processId: -1, isWholeFile: true, start: 0, end: END, kind };
  // Converting a lock is not atomic: the old one is gone even if the new one is not granted.
  locks.set({ ...lock, kind: 'none' });
  return take(thread, lock, !(operation & C.LOCK_NB));
}

export const FLOCK = syscall(
  {
    fd: int,
    operation: oneOf({ implemented: ['LOCK_SH', 'LOCK_EX', 'LOCK_UN'], modifiers: ['LOCK_NB'], others: 'invalid' }),
  },
  flock,
);
