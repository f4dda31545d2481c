/** getsockopt(2) and setsockopt(2). `descriptions/socket-options.ts` declares what each option does. */

import * as C from '../abi/constants.ts';
import { Ucred } from '../abi/structs.ts';
import { InetSocket } from '../descriptions/inet-socket.ts';
import type { Socket } from '../descriptions/socket.ts';
import { type SocketOption, socketOption } from '../descriptions/socket-options.ts';
import { StreamSocket } from '../descriptions/stream-socket.ts';
import { UnixSocket } from '../descriptions/unix-socket.ts';
import { E, reject } from '../errno.ts';
import type { Call } from '../kernel/tasks.ts';
import { durationAt, MICROSECONDS } from '../kernel/time.ts';
import { USER_ID } from '../limits.ts';
import { intIn, ints } from '../memory.ts';
import { type Declarations, int, pointer, syscall, uint } from './declaration.ts';
import { IP_PROTOCOLS, socketAt } from './sockets.ts';

const LONGEST_VALUE = 256;

function optionOf(socket: Socket, level: number, optname: number): SocketOption {
  if (socket.family === C.AF_UNIX && level !== C.SOL_SOCKET) reject(E.EOPNOTSUPP);
  return socketOption(level, optname);
}

/** Returns an option that describes the socket instead of configuring it. */
function stateOf(socket: Socket, name: string): Uint8Array | undefined {
  switch (name) {
    case 'SO_TYPE':
      return ints(socket.kind);
    case 'SO_DOMAIN':
      return ints(socket.family);
    case 'SO_PROTOCOL':
      return ints(socket instanceof InetSocket ? IP_PROTOCOLS[socket.kind]! : 0);
    case 'SO_ERROR':
      return ints(-socket.takeError());
    case 'SO_ACCEPTCONN':
      return ints(Number(socket.isListening));
    case 'SO_PEERCRED':
      return Ucred.encode(
        socket instanceof UnixSocket ? { pid: socket.peerId, uid: USER_ID, gid: USER_ID } : { uid: -1, gid: -1 },
      );
    case 'TCP_INFO':
      return socket instanceof StreamSocket ? socket.info : reject(E.EOPNOTSUPP);
    default:
      return undefined;
  }
}

const getsockopt: Call = (thread, sockfd, level, optname, optval, optlen) => {
  const { memory, kernel } = thread;
  const socket = socketAt(thread, sockfd);
  const { name, treatment, initial } = optionOf(socket, level, optname);
  const room = memory.int(optlen);
  if (room < 0) return E.EINVAL;
  if (treatment === 'missing' && !socket.options.has(name)) kernel.gaps.refuseForGood(`the socket option ${name}`);
  const value = (stateOf(socket, name) ?? socket.options.get(name) ?? initial).subarray(0, room);
  memory.put(optval, value);
  return memory.put(optlen, ints(value.length));
};

const setsockopt: Call = (thread, sockfd, level, optname, optval, optlen) => {
  const { memory, kernel, process } = thread;
  const socket = socketAt(thread, sockfd);
  const { name, treatment, initial, range } = optionOf(socket, level, optname);
  if (treatment === 'state') return E.ENOPROTOOPT;
  if (treatment === 'multicast') return kernel.gaps.refuse(process, 'multicast', E.ENODEV);
  // The options of IP also accept a single byte.
  if (treatment === 'implemented' && level !== C.SOL_IP && optlen < initial.length) return E.EINVAL;
  const value = memory.bytes(optval, Math.min(LONGEST_VALUE, optlen));
  if (range !== undefined && (intIn(value) < range.least || intIn(value) > range.most)) return E.EINVAL;
  if (name === 'SO_RCVTIMEO') socket.receiveTimeoutNs = durationAt(thread, optval, MICROSECONDS);
  if (name === 'SO_SNDTIMEO') socket.sendTimeoutNs = durationAt(thread, optval, MICROSECONDS);
  // The call succeeds, so the program cannot adapt to the missing effect.
  if (treatment === 'missing' && value.some((byte, index) => byte !== (initial[index] ?? 0)))
    kernel.gaps.refuseForGood(`the socket option ${name}`);
  socket.options.set(name, value);
  socket.applyOptions();
  return 0;
};

const SEE_OPTIONS = 'See [socket options](#socket-options).';

export const SOCKET_OPTION_CALLS: Declarations = {
  getsockopt: syscall(
    { sockfd: int, level: int, optname: int, optval: pointer, optlen: pointer },
    getsockopt,
    SEE_OPTIONS,
  ),
  setsockopt: syscall(
    { sockfd: int, level: int, optname: int, optval: pointer, optlen: uint },
    setsockopt,
    SEE_OPTIONS,
  ),
};
