/** Sending and receiving with addresses, flags and descriptors. */
import { release } from '../../../os/descriptors.js';
import { type Description, O } from '../descriptions/description.js';
import { FAMILY, KIND, type Received, type Socket } from '../descriptions/socket.js';
import { E, reject } from '../errno.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { EMPTY, int64, ints, joined, lengthOf, longs, type Vector, viewOf } from '../memory.js';
import { addDescriptor } from './descriptors.js';
import { putAddress, socketAt } from './sockets.js';
import { MSG, persist, waits, writeAll } from './transfers.js';

const [URGENT, CONTROL_TRUNCATED, ERROR_QUEUE, CLOSE_ON_EXEC] = [1, 8, 0x2000, 0x40000000];
const [SOCKET_LEVEL, RIGHTS] = [1, 1];
/** The offsets in a `msghdr`, and the size of an `mmsghdr`. */
const FIELD = { nameLength: 8, controlLength: 40, flags: 48, transferred: 56, next: 64 };

interface Header {
  readonly name: number;
  readonly nameLength: number;
  readonly vector: Vector;
  readonly control: number;
  readonly controlLength: number;
}

function headerAt({ memory }: Thread, at: number): Header {
  const view = viewOf(memory.bytes(at, 48));
  const vector = memory.vector(int64(view, 16), int64(view, 24));
  return {
    name: int64(view, 0),
    nameLength: view.getInt32(8, true),
    vector,
    control: int64(view, 32),
    controlLength: int64(view, 40),
  };
}

function rightsIn(thread: Thread, { control, controlLength }: Header): readonly Description[] {
  const view = viewOf(thread.memory.bytes(control, controlLength));
  const rights: Description[] = [];
  for (let at = 0, length = 0; at + 16 <= controlLength; at += (length + 7) & ~7) {
    length = int64(view, at);
    if (length < 16 || at + length > controlLength) reject(E.EINVAL);
    if (view.getInt32(at + 8, true) !== SOCKET_LEVEL || view.getInt32(at + 12, true) !== RIGHTS) continue;
    for (let offset = 16; offset + 4 <= length; offset += 4) rights.push(thread.at(view.getInt32(at + offset, true)));
  }
  return rights;
}

function send(thread: Thread, socket: Socket, header: Header, flags: number): number {
  const { memory, kernel } = thread;
  if (flags & URGENT) return kernel.gaps.refuse(thread.process, 'urgent data', E.EOPNOTSUPP);
  const to =
    header.name === 0 || header.nameLength === 0 ? null : memory.bytes(header.name, Math.min(128, header.nameLength));
  const rights = socket.family === FAMILY.unix && header.controlLength > 0 ? rightsIn(thread, header) : [];
  const bytes = memory.gather(header.vector);
  return writeAll(thread, socket, bytes, flags, (rest) => socket.send(rest, to, thread, rest === bytes ? rights : []));
}

function receive(
  thread: Thread,
  socket: Socket,
  vector: Vector,
  flags: number,
  report: (received: Received) => void,
): number {
  const { memory, kernel } = thread;
  if (flags & (URGENT | ERROR_QUEUE)) return flags & URGENT ? E.EINVAL : E.EAGAIN;
  const limit = lengthOf(vector);
  const needsAll = flags & MSG.waitAll && !(flags & MSG.peek) && socket.kind === KIND.stream && waits(socket, flags);
  let sofar = EMPTY;
  return persist(thread, socket, { flags, timeoutNs: socket.receiveTimeoutNs, done: () => sofar.length }, () => {
    for (;;) {
      const received = socket.receive(limit - sofar.length, (flags & MSG.peek) !== 0);
      if (typeof received === 'number') return received === E.EAGAIN ? received : sofar.length || received;
      kernel.scheduler.hasChanged = true;
      sofar = needsAll ? joined([sofar, received.bytes]) : received.bytes;
      const count = memory.scatter(vector, sofar);
      report(received);
      if (!needsAll || count === limit || received.length === 0)
        return flags & MSG.truncated && !needsAll ? received.length : count;
    }
  });
}

function receiveMessage(thread: Thread, socket: Socket, at: number, flags: number): number {
  const { memory } = thread;
  const { name, vector, control, controlLength } = headerAt(thread, at);
  return receive(thread, socket, vector, flags, ({ bytes, length, from = EMPTY, rights = [] }) => {
    putAddress(thread, from, name, at + FIELD.nameLength);
    const fitting = rights.slice(0, Math.max(0, Math.floor((controlLength - 16) / 4)));
    const fds = fitting.map((description) =>
      addDescriptor(thread, description, flags & CLOSE_ON_EXEC ? O.closeOnExec : 0),
    );
    for (const description of rights) release(description);
    const used = fds.length === 0 ? 0 : 16 + 4 * fds.length;
    if (used > 0) memory.put(control, joined([longs(used), ints(SOCKET_LEVEL, RIGHTS, ...fds)]));
    const result = (length > bytes.length ? MSG.truncated : 0) | (fds.length < rights.length ? CONTROL_TRUNCATED : 0);
    memory.put(at + FIELD.controlLength, joined([longs(Math.min(controlLength, (used + 7) & ~7)), ints(result)]));
  });
}

/** Transfers messages while that is possible without waiting. If not even one is, the call waits and starts again. */
function several(
  thread: Thread,
  socket: Socket,
  at: number,
  count: number,
  flags: number,
  one: (at: number) => number,
): number {
  return persist(thread, socket, { flags, timeoutNs: 0 }, () => {
    for (let done = 0; done < count; done += 1) {
      const result = one(at + done * FIELD.next);
      if (result < 0) return done || result;
      thread.memory.put(at + done * FIELD.next + FIELD.transferred, ints(result));
    }
    return count;
  });
}

export const MESSAGE_CALLS: Readonly<Record<string, Call>> = {
  sendto: (thread, fd, at, length, flags, name, nameLength) =>
    send(
      thread,
      socketAt(thread, fd),
      { name, nameLength: nameLength | 0, vector: [[at, length]], control: 0, controlLength: 0 },
      flags,
    ),
  sendmsg: (thread, fd, at, flags) => send(thread, socketAt(thread, fd), headerAt(thread, at), flags),
  sendmmsg: (thread, fd, at, count, flags) => {
    const socket = socketAt(thread, fd);
    return several(thread, socket, at, count >>> 0, flags, (each) =>
      send(thread, socket, headerAt(thread, each), flags | MSG.dontWait),
    );
  },
  recvfrom: (thread, fd, at, length, flags, name, nameLengthAt) =>
    receive(thread, socketAt(thread, fd), [[at, length]], flags, ({ from = EMPTY }) =>
      putAddress(thread, from, name, nameLengthAt),
    ),
  recvmsg: (thread, fd, at, flags) => receiveMessage(thread, socketAt(thread, fd), at, flags),
  recvmmsg: (thread, fd, at, count, flags) => {
    const socket = socketAt(thread, fd);
    return several(thread, socket, at, count >>> 0, flags, (each) =>
      receiveMessage(thread, socket, each, flags | MSG.dontWait),
    );
  },
};
