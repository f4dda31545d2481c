/** Sending and receiving with addresses, flags and descriptors. */

import { release } from '../../os/descriptors.ts';
import * as C from '../abi/constants.ts';
import { Cmsghdr, Mmsghdr, Msghdr, SockaddrStorage } from '../abi/structs.ts';
import type { Description } from '../descriptions/description.ts';
import type { Received, Socket } from '../descriptions/socket.ts';
import { E, reject } from '../errno.ts';
import { NEVER } from '../kernel/scheduler.ts';
import type { Call, Thread } from '../kernel/tasks.ts';
import { deadlineAfter } from '../kernel/time.ts';
import { aligned, EMPTY, INT_BYTES, intIn, ints, joined, LONG_BYTES, lengthOf, longs, type Vector } from '../memory.ts';
import { anyOf, type Declarations, int, long, pointer, syscall, uint } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';
import { putAddress, socketAt } from './sockets.ts';
import { persist, waits, writeAll } from './transfers.ts';

/** Returns the descriptions that the control messages of cmsg(3) pass to the receiver. */
function rightsIn(thread: Thread, socket: Socket, control: Uint8Array): readonly Description[] {
  const rights: Description[] = [];
  for (let at = 0; at + Cmsghdr.size <= control.length;) {
    const { cmsg_len, cmsg_level, cmsg_type } = Cmsghdr.decode(control, at);
    if (cmsg_len < Cmsghdr.size || at + cmsg_len > control.length) reject(E.EINVAL);
    if (cmsg_level !== C.SOL_SOCKET || cmsg_type !== C.SCM_RIGHTS)
      thread.kernel.gaps.refuse(thread.process, `the control message ${cmsg_type} of level ${cmsg_level}`, 0);
    else if (socket.family === C.AF_UNIX)
      for (let offset = Cmsghdr.size; offset + INT_BYTES <= cmsg_len; offset += INT_BYTES)
        rights.push(thread.at(intIn(control, at + offset)));
    at += aligned(cmsg_len, LONG_BYTES);
  }
  return rights;
}

function destinationAt({ memory }: Thread, addr: number, addrlen: number): Uint8Array | null {
  return addr === 0 || addrlen === 0 ? null : memory.bytes(addr, Math.min(SockaddrStorage.size, addrlen));
}

const sendto: Call = (thread, sockfd, buf, len, flags, addr, addrlen) => {
  const socket = socketAt(thread, sockfd);
  const to = destinationAt(thread, addr, addrlen);
  return writeAll(thread, socket, thread.memory.gather([[buf, len]]), flags, (rest) => socket.send(rest, to, thread));
};

function sendmsg(thread: Thread, socket: Socket, msg: number, flags: number): number {
  const { memory } = thread;
  const header = memory.struct(Msghdr, msg);
  const to = destinationAt(thread, header.msg_name, header.msg_namelen);
  const rights = rightsIn(thread, socket, memory.bytes(header.msg_control, header.msg_controllen));
  const bytes = memory.gather(memory.vector(header.msg_iov, header.msg_iovlen));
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
  // Neither urgent data nor ICMP errors can arrive.
  if (flags & C.MSG_OOB) return E.EINVAL;
  if (flags & C.MSG_ERRQUEUE) return E.EAGAIN;
  const limit = lengthOf(vector);
  const peeks = (flags & C.MSG_PEEK) !== 0;
  const blocks = waits(socket, flags);
  const wantsAll = (flags & C.MSG_WAITALL) !== 0 && socket.kind === C.SOCK_STREAM && blocks;
  let sofar = EMPTY;
  return persist(thread, socket, { flags, timeoutNs: socket.receiveTimeoutNs, done: () => sofar.length }, () => {
    for (;;) {
      const received = socket.receive(peeks ? limit : limit - sofar.length, peeks, blocks);
      if (typeof received === 'number') return received === E.EAGAIN ? received : sofar.length || received;
      sofar = wantsAll && !peeks ? joined([sofar, received.bytes]) : received.bytes;
      const count = memory.scatter(vector, sofar);
      report(received);
      const needsMore = wantsAll && count < limit && received.length > 0;
      // Only TCP lets a peek wait for the rest.
      if (needsMore && peeks)
        return socket.family === C.AF_UNIX || socket.events(thread) & C.POLLRDHUP ? count : E.EAGAIN;
      kernel.scheduler.hasChanged = true;
      if (!needsMore) return flags & C.MSG_TRUNC && !wantsAll ? received.length : count;
    }
  });
}

const recvfrom: Call = (thread, sockfd, buf, len, flags, addr, addrlen) => {
  return receive(thread, socketAt(thread, sockfd), [[buf, len]], flags, ({ from = EMPTY }) =>
    putAddress(thread, from, addr, addrlen),
  );
};

function recvmsg(thread: Thread, socket: Socket, msg: number, flags: number): number {
  const { memory } = thread;
  const { fields } = Msghdr;
  const { msg_name, msg_iov, msg_iovlen, msg_control, msg_controllen } = memory.struct(Msghdr, msg);
  return receive(thread, socket, memory.vector(msg_iov, msg_iovlen), flags, (received) => {
    const { bytes, length, from = EMPTY, rights = [] } = received;
    putAddress(thread, from, msg_name, msg + fields.msg_namelen.offset);

    const room = Math.max(0, Math.floor((msg_controllen - Cmsghdr.size) / INT_BYTES));
    const fdFlags = flags & C.MSG_CMSG_CLOEXEC ? C.O_CLOEXEC : 0;
    const fds = rights.slice(0, room).map((description) => addDescriptor(thread, description, fdFlags));
    for (const description of rights) release(description);
    const cmsg_len = fds.length === 0 ? 0 : Cmsghdr.size + INT_BYTES * fds.length;
    if (cmsg_len > 0) {
      const header = Cmsghdr.encode({ cmsg_len, cmsg_level: C.SOL_SOCKET, cmsg_type: C.SCM_RIGHTS });
      memory.put(msg_control, joined([header, ints(...fds)]));
    }
    memory.put(msg + fields.msg_controllen.offset, longs(Math.min(msg_controllen, aligned(cmsg_len, LONG_BYTES))));

    const losses = (length > bytes.length ? C.MSG_TRUNC : 0) | (fds.length < rights.length ? C.MSG_CTRUNC : 0);
    memory.put(msg + fields.msg_flags.offset, ints(losses));
  });
}

interface Batch {
  readonly msgvec: number;
  readonly vlen: number;
  readonly flags: number;
  readonly timeoutNs: number;
  /** After this time, no further message is transferred. As on Linux, it is checked only after each message. */
  readonly deadline: number;
}

function transferBatch(thread: Thread, socket: Socket, batch: Batch, transfer: typeof sendmsg): number {
  const { msgvec, vlen, flags, timeoutNs, deadline } = batch;
  const wantsAll = waits(socket, flags) && !(flags & C.MSG_WAITFORONE);
  let done = 0;
  return persist(thread, socket, { flags, timeoutNs, done: () => done }, () => {
    while (done < vlen) {
      const msg = msgvec + done * Mmsghdr.size;
      const result = transfer(thread, socket, msg, flags | C.MSG_DONTWAIT);
      if (result < 0) return result === E.EAGAIN && wantsAll ? result : done || result;
      thread.memory.put(msg + Mmsghdr.fields.msg_len.offset, ints(result));
      done += 1;
      if (thread.kernel.clock.ns >= deadline) break;
    }
    return done;
  });
}

function sendmmsg(thread: Thread, sockfd: number, msgvec: number, vlen: number, flags: number): number {
  const socket = socketAt(thread, sockfd);
  return transferBatch(
    thread,
    socket,
    { msgvec, vlen, flags, timeoutNs: socket.sendTimeoutNs, deadline: NEVER },
    sendmsg,
  );
}

const recvmmsg: Call = (thread, sockfd, msgvec, vlen, flags, timeout) => {
  const socket = socketAt(thread, sockfd);
  const deadline = deadlineAfter(thread, timeout);
  return transferBatch(thread, socket, { msgvec, vlen, flags, timeoutNs: socket.receiveTimeoutNs, deadline }, recvmsg);
};

const NO_ROUTERS = 'the network has no routers';
const SEND_FLAGS = anyOf({
  implemented: ['MSG_DONTWAIT', 'MSG_NOSIGNAL', 'MSG_EOR'],
  ignored: {
    MSG_MORE: 'it only delays a stream (for UDP, it is a gap)',
    MSG_CONFIRM: NO_ROUTERS,
    MSG_DONTROUTE: NO_ROUTERS,
    MSG_ZEROCOPY: 'it needs SO_ZEROCOPY, which is a gap',
  },
  missing: ['MSG_OOB', 'MSG_FASTOPEN'],
  others: 'ignored',
  error: E.EOPNOTSUPP,
});
const RECEIVE_FLAGS = anyOf({
  implemented: [
    'MSG_DONTWAIT',
    'MSG_PEEK',
    'MSG_TRUNC',
    'MSG_WAITALL',
    'MSG_WAITFORONE',
    'MSG_CMSG_CLOEXEC',
    'MSG_OOB',
    'MSG_ERRQUEUE',
  ],
  others: 'ignored',
});
const ONLY_RIGHTS = 'Any control message but SCM_RIGHTS is a gap.';

export const MESSAGE_CALLS: Declarations = {
  sendto: syscall({ sockfd: int, buf: pointer, len: long, flags: SEND_FLAGS, addr: pointer, addrlen: uint }, sendto),
  sendmsg: syscall(
    { sockfd: int, msg: pointer, flags: SEND_FLAGS },
    (thread, sockfd, msg, flags) => sendmsg(thread, socketAt(thread, sockfd), msg, flags),
    ONLY_RIGHTS,
  ),
  sendmmsg: syscall({ sockfd: int, msgvec: pointer, vlen: uint, flags: SEND_FLAGS }, sendmmsg, ONLY_RIGHTS),
  recvfrom: syscall(
    { sockfd: int, buf: pointer, len: long, flags: RECEIVE_FLAGS, addr: pointer, addrlen: pointer },
    recvfrom,
  ),
  recvmsg: syscall({ sockfd: int, msg: pointer, flags: RECEIVE_FLAGS }, (thread, sockfd, msg, flags) =>
    recvmsg(thread, socketAt(thread, sockfd), msg, flags),
  ),
  recvmmsg: syscall({ sockfd: int, msgvec: pointer, vlen: uint, flags: RECEIVE_FLAGS, timeout: pointer }, recvmmsg),
};
