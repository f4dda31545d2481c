/** The calls that create, connect and shut down sockets. */

import * as C from '../abi/constants.ts';
import { Sockaddr, SockaddrStorage } from '../abi/structs.ts';
import { DatagramSocket } from '../descriptions/datagram-socket.ts';
import { InetSocket } from '../descriptions/inet-socket.ts';
import { Netlink } from '../descriptions/netlink.ts';
import { Socket } from '../descriptions/socket.ts';
import { StreamSocket } from '../descriptions/stream-socket.ts';
import { UnixSocket } from '../descriptions/unix-socket.ts';
import { E, reject } from '../errno.ts';
import { NEVER } from '../kernel/scheduler.ts';
import type { Thread } from '../kernel/tasks.ts';
import { ints } from '../memory.ts';
import { allFlags, allValues, type Declarations, int, oneOf, pointer, syscall, uint } from './declaration.ts';
import { addDescriptor, addPair } from './descriptors.ts';
import { persist } from './transfers.ts';

const DESCRIPTOR_FLAGS = C.SOCK_NONBLOCK | C.SOCK_CLOEXEC;

/** The only protocol of each type of socket. */
export const IP_PROTOCOLS: Readonly<Record<number, number>> = {
  [C.SOCK_STREAM]: C.IPPROTO_TCP,
  [C.SOCK_DGRAM]: C.IPPROTO_UDP,
};

export function socketAt(thread: Thread, fd: number): Socket {
  const description = thread.at(fd);
  return description instanceof Socket ? description : reject(E.ENOTSOCK);
}

function addressAt({ memory }: Thread, addr: number, addrlen: number): Uint8Array {
  const isValid = addrlen >= Sockaddr.fields.sa_family.size && addrlen <= SockaddrStorage.size;
  return isValid ? memory.bytes(addr, addrlen) : reject(E.EINVAL);
}

/** Writes as much of an address as fits, and its full length. */
export function putAddress({ memory }: Thread, address: Uint8Array, addr: number, addrlen: number): number {
  if (addr === 0) return 0;
  memory.put(addr, address.subarray(0, memory.int(addrlen)));
  return memory.put(addrlen, ints(address.length));
}

function createSocket(thread: Thread, domain: number, type: number, protocol: number): Socket {
  const { kernel, process } = thread;
  const kind = type & ~DESCRIPTOR_FLAGS;
  const refuse = (what: string) => reject(kernel.gaps.refuseProbe(process, what, E.EPROTONOSUPPORT));
  if (domain === C.AF_UNIX) {
    if (protocol !== 0 && protocol !== C.AF_UNIX) reject(E.EPROTONOSUPPORT);
    return new UnixSocket(thread, kind === C.SOCK_RAW ? C.SOCK_DGRAM : kind);
  }
  if (domain === C.AF_NETLINK)
    return protocol === C.NETLINK_ROUTE || protocol === C.NETLINK_SOCK_DIAG
      ? new Netlink(thread, protocol)
      : refuse(`netlink sockets with the protocol ${protocol}`);
  const usual = IP_PROTOCOLS[kind];
  if (usual === undefined || (protocol !== 0 && protocol !== usual))
    refuse(`sockets of type ${kind} with the protocol ${protocol}`);
  const { sockets } = kernel.parts;
  return kind === C.SOCK_STREAM ? StreamSocket.create(domain, sockets) : DatagramSocket.create(domain, sockets);
}

function socketpair(thread: Thread, domain: number, type: number, protocol: number, sv: number): number {
  const first = createSocket(thread, domain, type, protocol);
  if (!(first instanceof UnixSocket)) return E.EOPNOTSUPP;
  const second = new UnixSocket(thread, first.kind);
  first.pairWith(second);
  return addPair(thread, first, second, type, sv);
}

function accept(thread: Thread, sockfd: number, addr: number, addrlen: number, flags: number): number {
  const listener = socketAt(thread, sockfd);
  return persist(thread, listener, { flags: 0, timeoutNs: listener.receiveTimeoutNs }, () => {
    // EMFILE must leave the connection in the queue.
    thread.process.descriptors.lowestFree();
    const socket = listener.accept();
    if (typeof socket === 'number') return socket;
    // The queue has room again for a process that waits in connect.
    if (socket instanceof UnixSocket) thread.kernel.scheduler.hasChanged = true;
    putAddress(thread, socket.lastPeerAddress ?? socket.localAddress, addr, addrlen);
    return addDescriptor(thread, socket, flags);
  });
}

function connect(thread: Thread, sockfd: number, addr: number, addrlen: number): number {
  const { scheduler, clock, gaps } = thread.kernel;
  const socket = socketAt(thread, sockfd);
  const address = addressAt(thread, addr, addrlen);
  // This comes first, so that a refusal of this very address stays open.
  if (socket instanceof InetSocket) gaps.onStarted(thread.process);
  const result = socket.connect(address, thread);
  scheduler.hasChanged = true;
  // The queue of a Unix socket is full.
  if (result === E.EAGAIN)
    return persist(thread, socket, { flags: 0, timeoutNs: socket.sendTimeoutNs }, () => {
      const retried = socket.connect(address, thread);
      scheduler.hasChanged ||= retried !== E.EAGAIN;
      return retried;
    });
  if (!(socket instanceof StreamSocket) || socket.flags & C.O_NONBLOCK) return result;
  if (result !== E.EINPROGRESS && result !== E.EALREADY) return result;
  const deadline = socket.sendTimeoutNs > 0 ? clock.ns + socket.sendTimeoutNs : NEVER;
  return scheduler.block(thread, {
    poll: () => socket.finishConnect(),
    deadline,
    timedOut: result,
    restarts: true,
    holds: socket,
  });
}

function listen(thread: Thread, sockfd: number, backlog: number): number {
  thread.kernel.gaps.onStarted(thread.process);
  return socketAt(thread, sockfd).listen(thread, Math.min(backlog, C.SOMAXCONN));
}

function shutdown(thread: Thread, sockfd: number, how: number): number {
  thread.kernel.scheduler.hasChanged = true;
  return socketAt(thread, sockfd).shutDown(how !== C.SHUT_WR, how !== C.SHUT_RD);
}

const DOMAIN = oneOf({
  implemented: ['AF_UNIX', 'AF_INET', 'AF_INET6', 'AF_NETLINK'],
  missing: ['AF_PACKET', 'AF_VSOCK'],
  isProbed: true,
  error: E.EAFNOSUPPORT,
});
const SOCKET_TYPE = oneOf({
  implemented: ['SOCK_STREAM', 'SOCK_DGRAM', 'SOCK_SEQPACKET', 'SOCK_RAW'],
  modifiers: ['SOCK_NONBLOCK', 'SOCK_CLOEXEC'],
  isProbed: true,
});
const NO_IPV6 = 'IPv6 addresses are a gap, except for `::` and mapped IPv4 addresses.';

export const SOCKET_CALLS: Declarations = {
  socket: syscall(
    { domain: DOMAIN, type: SOCKET_TYPE, protocol: int },
    (thread, domain, type, protocol) => addDescriptor(thread, createSocket(thread, domain, type, protocol), type),
    'Any protocol but TCP, UDP and NETLINK_ROUTE is a gap.',
  ),
  socketpair: syscall({ domain: DOMAIN, type: SOCKET_TYPE, protocol: int, sv: pointer }, socketpair),
  bind: syscall(
    { sockfd: int, addr: pointer, addrlen: int },
    (thread, sockfd, addr, addrlen) => socketAt(thread, sockfd).bind(addressAt(thread, addr, addrlen), thread),
    NO_IPV6,
  ),
  listen: syscall({ sockfd: int, backlog: uint }, listen),
  accept: syscall({ sockfd: int, addr: pointer, addrlen: pointer }, accept),
  accept4: syscall(
    { sockfd: int, addr: pointer, addrlen: pointer, flags: allFlags('SOCK_NONBLOCK', 'SOCK_CLOEXEC') },
    accept,
  ),
  connect: syscall({ sockfd: int, addr: pointer, addrlen: int }, connect, NO_IPV6),
  shutdown: syscall({ sockfd: int, how: allValues('SHUT_RD', 'SHUT_WR', 'SHUT_RDWR') }, shutdown),
  getsockname: syscall({ sockfd: int, addr: pointer, addrlen: pointer }, (thread, sockfd, addr, addrlen) =>
    putAddress(thread, socketAt(thread, sockfd).localAddress, addr, addrlen),
  ),
  getpeername: syscall({ sockfd: int, addr: pointer, addrlen: pointer }, (thread, sockfd, addr, addrlen) =>
    putAddress(thread, socketAt(thread, sockfd).peerAddress ?? reject(E.ENOTCONN), addr, addrlen),
  ),
};
