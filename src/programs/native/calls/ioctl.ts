/** The requests of ioctl(2). What a request means depends on the kind of descriptor, so the handler records the gaps. */

import * as C from '../abi/constants.ts';
import { Ifconf, Ifreq, Sockaddr, SockaddrIn } from '../abi/structs.ts';
import { interfacesOf, type NetworkInterface } from '../descriptions/netlink.ts';
import { Socket } from '../descriptions/socket.ts';
import { E, reject } from '../errno.ts';
import { FileDescription } from '../files/open-files.ts';
import type { Thread } from '../kernel/tasks.ts';
import { bytesOf, ints, joined } from '../memory.ts';
import { int, pointer, syscall, uint } from './declaration.ts';

/** The types of the requests for the flags and extents of files, such as FS_IOC_GETFLAGS and FS_IOC_FSGETXATTR. */
const FILE_SYSTEM_TYPES = ['f', 'X'].map((letter) => letter.charCodeAt(0));

/** The macro _IOC_TYPE. */
const typeOfRequest = (request: number) => (request >> 8) & 0xff;
const nameOfRequest = (request: number) => `the ioctl 0x${request.toString(16)}`;
const addressOf = (ip: number) => SockaddrIn.encode({ sin_family: C.AF_INET, sin_addr: ip });

/** The requests of netdevice(7) that name an interface, and what they store in the union of `ifreq`. */
const INTERFACE_REQUESTS: Readonly<Record<number, (device: NetworkInterface) => Uint8Array>> = {
  [C.SIOCGIFFLAGS]: ({ flags }) => ints(flags),
  [C.SIOCGIFADDR]: ({ ip }) => addressOf(ip),
  [C.SIOCGIFBRDADDR]: ({ ip }) => addressOf(ip | C.IN_CLASSA_HOST),
  [C.SIOCGIFNETMASK]: () => addressOf(C.IN_CLASSA_NET),
  [C.SIOCGIFMTU]: ({ mtu }) => ints(mtu),
  [C.SIOCGIFHWADDR]: (device) => Sockaddr.encode({ sa_family: device.hardwareType, sa_data: device.hardwareAddress }),
  [C.SIOCGIFINDEX]: ({ index }) => ints(index),
};

function listInterfaces({ memory }: Thread, interfaces: readonly NetworkInterface[], argp: number): number {
  const { ifc_len, ifc_buf } = memory.struct(Ifconf, argp);
  const fitting = ifc_buf === 0 ? interfaces : interfaces.slice(0, Math.max(0, Math.floor(ifc_len / Ifreq.size)));
  const records = joined(
    fitting.map(({ name, ip }) => Ifreq.encode({ ifr_name: bytesOf(name), ifr_ifru: addressOf(ip) })),
  );
  memory.offer(ifc_buf, records);
  return memory.put(argp, Ifconf.encode({ ifc_len: records.length, ifc_buf }));
}

function socketRequest(thread: Thread, socket: Socket, request: number, argp: number): number {
  const { memory, kernel, process } = thread;
  const interfaces = interfacesOf(kernel.parts.sockets.net.ip);
  switch (request) {
    case C.SIOCOUTQ:
      return memory.put(argp, ints(socket.unsentBytes));
    case C.SIOCATMARK:
      // Urgent data is refused, so there is never a mark.
      return memory.put(argp, ints(0));
    case C.SIOCGIFCONF:
      return listInterfaces(thread, interfaces, argp);
    case C.SIOCGIFNAME: {
      const { ifr_ifindex } = memory.struct(Ifreq, argp);
      const { name } = interfaces.find(({ index }) => index === ifr_ifindex) ?? reject(E.ENODEV);
      return memory.put(argp, Ifreq.encode({ ifr_name: bytesOf(name), ifr_ifindex }));
    }
  }
  const answer = INTERFACE_REQUESTS[request];
  if (answer !== undefined) {
    const device = interfaces.find(({ name }) => name === memory.text(argp)) ?? reject(E.ENODEV);
    return memory.put(argp + Ifreq.fields.ifr_ifru.offset, answer(device));
  }
  if (typeOfRequest(request) !== C.SOCK_IOC_TYPE) return E.ENOTTY;
  const concernsInterface = request >= C.SIOCGIFNAME && request !== C.SIOCOUTQNSD;
  return concernsInterface
    ? kernel.gaps.refuseProbe(process, nameOfRequest(request), E.EINVAL)
    : kernel.gaps.refuse(process, nameOfRequest(request), E.ENOTTY);
}

function ioctl(thread: Thread, fd: number, request: number, argp: number): number {
  const { memory, process, kernel } = thread;
  const description = thread.at(fd);
  switch (request) {
    case C.FIONBIO:
      description.flags = (description.flags & ~C.O_NONBLOCK) | (memory.int(argp) ? C.O_NONBLOCK : 0);
      return 0;
    case C.FIONCLEX:
    case C.FIOCLEX:
      process.descriptors.setClosesOnExec(fd, request === C.FIOCLEX);
      return 0;
    case C.FIOASYNC:
      return kernel.gaps.refuseProbe(process, 'SIGIO', 0);
    case C.FIONREAD:
      if (description instanceof Socket && description.isListening) return E.EINVAL;
      return description.unreadBytes === null ? E.ENOTTY : memory.put(argp, ints(description.unreadBytes));
  }
  if (description instanceof Socket) return socketRequest(thread, description, request, argp);
  if (description instanceof FileDescription && FILE_SYSTEM_TYPES.includes(typeOfRequest(request)))
    return kernel.gaps.refuseProbe(process, nameOfRequest(request), E.ENOTTY);
  return E.ENOTTY;
}

export const IOCTL = syscall(
  { fd: int, request: uint, argp: pointer },
  ioctl,
  'Implements FIONBIO, FIOCLEX, FIONCLEX, FIONREAD, SIOCOUTQ, SIOCATMARK and the usual queries of netdevice(7). ' +
    'Other requests for sockets and file systems are gaps. No descriptor is a terminal.',
);
