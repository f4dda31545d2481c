import type { Description } from '../descriptions/description.js';
import { E } from '../errno.js';
import type { Lock } from '../files/locks.js';
import { FileDescription } from '../files/open-files.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { int64, ints, joined, longs } from '../memory.js';

const KINDS = ['shared', 'exclusive', 'none'] as const;
const END = Number.POSITIVE_INFINITY;
/** The commands from this one on are for locks that belong to a description instead of a process. */
const FIRST_DESCRIPTION_COMMAND = 36;

function take(thread: Thread, lock: Lock, waits: boolean): number {
  const { locks, scheduler } = thread.kernel;
  const poll = () => (locks.set(lock) ? 0 : undefined);
  scheduler.hasChanged = true;
  return waits ? scheduler.block(thread, { poll, restarts: true }) : (poll() ?? E.EAGAIN);
}

/** Handles the locking commands of fcntl. */
export function lockRecord(thread: Thread, file: Description, command: number, at: number): number {
  const { memory, process, kernel } = thread;
  if (!(file instanceof FileDescription)) return E.EBADF;
  const view = memory.view(at, 32);
  const [kind, origin] = [KINDS[view.getInt16(0, true)], [0, file.position, file.size][view.getInt16(2, true)]];
  if (kind === undefined || origin === undefined) return E.EINVAL;
  const [from, length] = [origin + int64(view, 8), int64(view, 16)];
  const [start, end] = length < 0 ? [from + length, from] : [from, length === 0 ? END : from + length];
  const isOwn = command >= FIRST_DESCRIPTION_COMMAND;
  const lock = {
    node: file.node,
    owner: isOwn ? file : process,
    processId: isOwn ? -1 : process.id,
    isWholeFile: false,
    start,
    end,
    kind,
  };
  const action = command - (isOwn ? FIRST_DESCRIPTION_COMMAND : 5);
  if (action > 0)
    return (kind === 'shared' && !file.isReadable) || (kind === 'exclusive' && !file.isWritable)
      ? E.EBADF
      : take(thread, lock, action === 2);
  const held = kernel.locks.conflictWith(lock);
  if (held === undefined) return memory.put(at, Uint8Array.of(KINDS.indexOf('none'), 0));
  const range = longs(held.start, held.end === END ? 0 : held.end - held.start);
  return memory.put(at, joined([ints(KINDS.indexOf(held.kind), 0), range, ints(held.processId)]));
}

export const flock: Call = (thread, fd, how) => {
  const file = thread.at(fd);
  if (!(file instanceof FileDescription)) return 0;
  const kind = how & 8 ? 'none' : how & 2 ? 'exclusive' : 'shared';
  return take(
    thread,
    { node: file.node, owner: file, processId: -1, isWholeFile: true, start: 0, end: END, kind },
    !(how & 4),
  );
};
