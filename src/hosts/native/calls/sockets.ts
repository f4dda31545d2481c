import { DEFAULT_TIMEOUTS } from '../../../os/net/tcp.js';
import { O, OUT } from '../descriptions/description.js';
import { InetSocket } from '../descriptions/inet-socket.js';
import { Netlink } from '../descriptions/netlink.js';
import { FAMILY, KIND, Socket } from '../descriptions/socket.js';
import { LEVEL, missingOption, optionKey, SIMULATED } from '../descriptions/socket-options.js';
import { BUFFER_BYTES, UnixSocket } from '../descriptions/unix-socket.js';
import { E, reject } from '../errno.js';
import { NEVER } from '../kernel/scheduler.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { durationAt, MICROSECONDS } from '../kernel/time.js';
import { USER_ID } from '../limits.js';
import { ints } from '../memory.js';
import { addDescriptor } from './descriptors.js';
import { persist } from './transfers.js';

/** The default of net.core.somaxconn. */
const LONGEST_BACKLOG = 4096;
const PROTOCOL = { tcp: 6, udp: 17 };
/** Values outside these ranges get EINVAL. */
const RANGES = new Map([
  [SIMULATED.TCP_SYNCNT, { least: 1, most: 127 }],
  [SIMULATED.TCP_USER_TIMEOUT, { least: 0, most: 2 ** 31 }],
]);
const MULTICAST = [optionKey(LEVEL.ip, 35), optionKey(LEVEL.ip, 42), optionKey(LEVEL.ipv6, 20)];
/** The values of options that the program has not set, where they are not four zero bytes. */
const DEFAULTS = new Map([
  [optionKey(LEVEL.socket, 7), ints(BUFFER_BYTES)],
  [optionKey(LEVEL.socket, 8), ints(BUFFER_BYTES)],
  [SIMULATED.SO_LINGER, ints(0, 0)],
  [optionKey(LEVEL.socket, 18), ints(1)],
  [optionKey(LEVEL.socket, 19), ints(1)],
  [optionKey(LEVEL.socket, 42), ints(-1)],
  [SIMULATED.SO_RCVTIMEO, new Uint8Array(16)],
  [SIMULATED.SO_SNDTIMEO, new Uint8Array(16)],
  [optionKey(LEVEL.ip, 2), ints(64)],
  [optionKey(LEVEL.ip, 4), ints()],
  [optionKey(LEVEL.tcp, 2), ints(8192)],
  [SIMULATED.TCP_KEEPIDLE, ints(7200)],
  [SIMULATED.TCP_KEEPINTVL, ints(75)],
  [SIMULATED.TCP_KEEPCNT, ints(9)],
  [SIMULATED.TCP_SYNCNT, ints(DEFAULT_TIMEOUTS.openRetries)],
  // TCP_INFO, of which only the state "established" is filled in.
  [optionKey(LEVEL.tcp, 11), Uint8Array.from({ length: 232 }, (_, index) => Number(index === 0))],
]);

export function socketAt(thread: Thread, fd: number): Socket {
  const description = thread.at(fd);
  return description instanceof Socket ? description : reject(E.ENOTSOCK);
}

function addressAt({ memory }: Thread, at: number, length: number): Uint8Array {
  return (length | 0) < 2 || (length | 0) > 128 ? reject(E.EINVAL) : memory.bytes(at, length | 0);
}

/** Writes as much of an address as fits, and its full length. */
export function putAddress({ memory }: Thread, address: Uint8Array, at: number, lengthAt: number): number {
  return at === 0
    ? 0
    : memory.put(at, address.subarray(0, memory.int(lengthAt))) + memory.put(lengthAt, ints(address.length));
}

function createSocket(thread: Thread, family: number, kind: number, protocol: number): Socket {
  const { kernel, process } = thread;
  if (family === FAMILY.unix) return new UnixSocket(thread, kind === KIND.raw ? KIND.datagram : kind);
  if (family === FAMILY.netlink && protocol === 0) return new Netlink(thread);
  if (family !== FAMILY.inet && family !== FAMILY.inet6)
    reject(kernel.gaps.refuseProbe(process, `the socket family ${family}`, E.EAFNOSUPPORT));
  const usual = kind === KIND.stream ? PROTOCOL.tcp : kind === KIND.datagram ? PROTOCOL.udp : -1;
  if (usual < 0 || (protocol !== 0 && protocol !== usual))
    reject(
      kernel.gaps.refuseProbe(process, `sockets of type ${kind} with the protocol ${protocol}`, E.EPROTONOSUPPORT),
    );
  return InetSocket.create(thread, family, kind);
}

const accept: Call = (thread, fd, at, lengthAt, flags) => {
  const listener = socketAt(thread, fd);
  return persist(thread, listener, { flags: 0, timeoutNs: listener.receiveTimeoutNs }, () => {
    const socket = listener.accept();
    if (typeof socket === 'number') return socket;
    // The queue has room again for a process that waits in connect.
    if (socket instanceof UnixSocket) thread.kernel.scheduler.hasChanged = true;
    putAddress(thread, socket.peerAddress ?? socket.localAddress, at, lengthAt);
    return addDescriptor(thread, socket, flags);
  });
};

const connect: Call = (thread, fd, at, length) => {
  const { scheduler, clock, gaps } = thread.kernel;
  const socket = socketAt(thread, fd);
  // This comes first, so that a refusal of this very address stays open.
  if (socket instanceof InetSocket) gaps.onStarted(thread.process);
  const result = socket.connect(addressAt(thread, at, length), thread);
  scheduler.hasChanged = true;
  if (result === E.EAGAIN)
    return persist(thread, socket, { flags: 0, timeoutNs: socket.sendTimeoutNs }, () => {
      const retried = socket.connect(addressAt(thread, at, length), thread);
      scheduler.hasChanged ||= retried !== E.EAGAIN;
      return retried;
    });
  if ((result !== E.EINPROGRESS && result !== E.EALREADY) || socket.flags & O.nonBlocking) return result;
  const poll = () => (socket.events(thread) & OUT ? socket.connect(addressAt(thread, at, length), thread) : undefined);
  const deadline = socket.sendTimeoutNs > 0 ? clock.ns + socket.sendTimeoutNs : NEVER;
  return scheduler.block(thread, { poll, deadline, timedOut: E.EINPROGRESS, restarts: true });
};

const setOption: Call = (thread, fd, level, name, at, length) => {
  const [socket, key] = [socketAt(thread, fd), optionKey(level, name)];
  if (socket.family === FAMILY.unix && (level | 0) !== LEVEL.socket) return E.EOPNOTSUPP;
  if (MULTICAST.includes(key)) return thread.kernel.gaps.refuse(thread.process, 'multicast', E.ENODEV);
  if (key === SIMULATED.SO_RCVTIMEO) socket.receiveTimeoutNs = durationAt(thread, at, MICROSECONDS);
  if (key === SIMULATED.SO_SNDTIMEO) socket.sendTimeoutNs = durationAt(thread, at, MICROSECONDS);
  const value = thread.memory.bytes(at, Math.min(256, length >>> 0));
  const range = RANGES.get(key);
  if (range && (value.length < 4 || thread.memory.int(at) < range.least || thread.memory.int(at) > range.most))
    return E.EINVAL;
  const [missing, usual] = [missingOption(level, name), DEFAULTS.get(key)];
  if (missing !== null && value.some((byte, index) => byte !== (usual?.[index] ?? 0)))
    thread.kernel.gaps.refuseForGood(missing);
  socket.options.set(key, value);
  socket.applyOptions();
  return 0;
};

/** Returns an option of the level SOL_SOCKET that describes the socket instead of configuring it. */
function stateOf(socket: Socket, name: number): Uint8Array | undefined {
  switch (name) {
    case 3: // SO_TYPE
      return ints(socket.kind);
    case 4: // SO_ERROR
      return ints(-socket.takeError());
    case 17: // SO_PEERCRED
      return socket instanceof UnixSocket ? ints(socket.peerId, USER_ID, USER_ID) : ints(0, -1, -1);
    case 30: // SO_ACCEPTCONN
      return ints(Number(socket.isListening));
    case 38: // SO_PROTOCOL
      return ints(socket instanceof InetSocket ? (socket.kind === KIND.stream ? PROTOCOL.tcp : PROTOCOL.udp) : 0);
    case 39: // SO_DOMAIN
      return ints(socket.family);
    default:
      return undefined;
  }
}

const getOption: Call = (thread, fd, level, name, at, lengthAt) => {
  const [socket, key, { memory }] = [socketAt(thread, fd), optionKey(level, name), thread];
  if (socket.family === FAMILY.unix && (level | 0) !== LEVEL.socket) return E.EOPNOTSUPP;
  const state = (level | 0) === LEVEL.socket ? stateOf(socket, name | 0) : undefined;
  const missing = state === undefined && !socket.options.has(key) ? missingOption(level, name) : null;
  if (missing !== null) thread.kernel.gaps.refuseForGood(missing);
  const value = (state ?? socket.options.get(key) ?? DEFAULTS.get(key) ?? ints(0)).subarray(0, memory.int(lengthAt));
  return memory.put(at, value) + memory.put(lengthAt, ints(value.length));
};

export const SOCKET_CALLS: Readonly<Record<string, Call>> = {
  socket: (thread, family, type, protocol) =>
    addDescriptor(thread, createSocket(thread, family | 0, type & 0xf, protocol | 0), type),
  socketpair: (thread, family, type, _protocol, at) => {
    if ((family | 0) !== FAMILY.unix) return E.EOPNOTSUPP;
    const ends = [new UnixSocket(thread, type & 0xf), new UnixSocket(thread, type & 0xf)] as const;
    ends[0].pairWith(ends[1]);
    return thread.memory.put(at, ints(...ends.map((end) => addDescriptor(thread, end, type))));
  },
  bind: (thread, fd, at, length) => socketAt(thread, fd).bind(addressAt(thread, at, length), thread),
  listen: (thread, fd, backlog) => {
    thread.kernel.gaps.onStarted(thread.process);
    return socketAt(thread, fd).listen(thread, Math.min(backlog >>> 0, LONGEST_BACKLOG));
  },
  accept: (thread, fd, at, lengthAt) => accept(thread, fd, at, lengthAt, 0, 0, 0),
  accept4: accept,
  connect,
  shutdown: (thread, fd, how) => {
    thread.kernel.scheduler.hasChanged = true;
    return how >>> 0 > 2 ? E.EINVAL : socketAt(thread, fd).shutDown((how | 0) !== 1, (how | 0) !== 0);
  },
  getsockname: (thread, fd, at, lengthAt) => putAddress(thread, socketAt(thread, fd).localAddress, at, lengthAt),
  getpeername: (thread, fd, at, lengthAt) =>
    putAddress(thread, socketAt(thread, fd).peerAddress ?? reject(E.ENOTCONN), at, lengthAt),
  setsockopt: setOption,
  getsockopt: getOption,
};
