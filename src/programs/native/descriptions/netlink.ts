import { ipOf, LOOPBACK_IP } from '../../os/net/names.ts';
import * as C from '../abi/constants.ts';
import { Ifaddrmsg, Ifinfomsg, Nlmsghdr, Rtattr, SockaddrNl } from '../abi/structs.ts';
import { E } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { aligned, bytesOf, ints, joined } from '../memory.ts';
import { type Received, Socket } from './socket.ts';

export const ETHERNET_MTU = 9000;
const PREFIX_LENGTH = 8;

export interface NetworkInterface {
  readonly index: number;
  readonly name: string;
  readonly ip: number;
  readonly flags: number;
  readonly mtu: number;
  readonly hardwareType: number;
  readonly hardwareAddress: Uint8Array;
}

export function bytesOfIp(ip: number): Uint8Array {
  return ints(ip).reverse();
}

/** Every node has `lo` and `eth0`, each in a /8 network. */
export function interfacesOf(ip: number): readonly NetworkInterface[] {
  const ethernet = { hardwareType: C.ARPHRD_ETHER, hardwareAddress: joined([Uint8Array.of(2, 0), bytesOfIp(ip)]) };
  return [
    {
      index: 1,
      name: 'lo',
      ip: LOOPBACK_IP,
      flags: C.IFF_UP | C.IFF_LOOPBACK | C.IFF_RUNNING,
      mtu: 65_536,
      hardwareType: C.ARPHRD_LOOPBACK,
      hardwareAddress: new Uint8Array(6),
    },
    {
      index: 2,
      name: 'eth0',
      ip,
      flags: C.IFF_UP | C.IFF_BROADCAST | C.IFF_RUNNING | C.IFF_MULTICAST,
      mtu: ETHERNET_MTU,
      ...ethernet,
    },
  ];
}

function attribute(type: number, data: Uint8Array): Uint8Array {
  const rta_len = Rtattr.size + data.length;
  return joined([Rtattr.encode({ rta_len, rta_type: type }), data], aligned(rta_len, C.NLMSG_ALIGNTO));
}

function linkRecord({ index, name, flags, mtu, hardwareType, hardwareAddress }: NetworkInterface): Uint8Array {
  return joined([
    Ifinfomsg.encode({ ifi_type: hardwareType, ifi_index: index, ifi_flags: flags }),
    attribute(C.IFLA_IFNAME, bytesOf(`${name}\0`)),
    attribute(C.IFLA_MTU, ints(mtu)),
    attribute(C.IFLA_ADDRESS, hardwareAddress),
  ]);
}

function addressRecord({ index, name, ip }: NetworkInterface): Uint8Array {
  return joined([
    Ifaddrmsg.encode({ ifa_family: C.AF_INET, ifa_prefixlen: PREFIX_LENGTH, ifa_index: index }),
    attribute(C.IFA_ADDRESS, bytesOfIp(ip)),
    attribute(C.IFA_LOCAL, bytesOfIp(ip)),
    attribute(C.IFA_LABEL, bytesOf(`${name}\0`)),
  ]);
}

/**
 * A socket that lists the interfaces and their addresses, as getifaddrs requires. Other tables are gaps. A socket for
 * sock_diag(7) refuses every request, and `ss` then reads /proc/net without a complaint.
 */
export class Netlink extends Socket {
  private readonly protocol: number;
  private readonly ip: number;
  private readonly portId: number;
  private readonly replies: Uint8Array[] = [];
  private requests = 0;

  constructor({ kernel, process }: Thread, protocol: number) {
    super(C.AF_NETLINK, C.SOCK_RAW);
    this.protocol = protocol;
    this.ip = ipOf(kernel.parts.sockets.net.id);
    this.portId = process.id;
  }

  get label(): string {
    return 'netlink socket';
  }

  get localAddress(): Uint8Array {
    return SockaddrNl.encode({ nl_family: C.AF_NETLINK, nl_pid: this.portId });
  }

  get peerAddress(): Uint8Array {
    return SockaddrNl.encode({ nl_family: C.AF_NETLINK });
  }

  bind(): number {
    return 0;
  }

  connect(): number {
    return 0;
  }

  override events(): number {
    return (this.replies.length > 0 ? C.POLLIN : 0) | C.POLLOUT;
  }

  override get inputEdge(): number {
    return this.requests;
  }

  receive(limit: number, peeks: boolean): Received | number {
    const bytes = peeks ? this.replies[0] : this.replies.shift();
    return bytes === undefined
      ? E.EAGAIN
      : { bytes: bytes.subarray(0, limit), length: bytes.length, from: this.peerAddress };
  }

  send(bytes: Uint8Array, _to: Uint8Array | null, { kernel, process }: Thread): number {
    if (bytes.length < Nlmsghdr.size) return E.EINVAL;
    const { nlmsg_type, nlmsg_flags, nlmsg_seq } = Nlmsghdr.decode(bytes);
    const message = (type: number, body: Uint8Array) => {
      const header = {
        nlmsg_len: Nlmsghdr.size + body.length,
        nlmsg_type: type,
        nlmsg_flags: C.NLM_F_MULTI,
        nlmsg_seq,
        nlmsg_pid: this.portId,
      };
      return joined([Nlmsghdr.encode(header), body]);
    };
    const refuse = () => kernel.gaps.refuseProbe(process, `the netlink request ${nlmsg_type}`, E.EOPNOTSUPP);
    this.requests += 1;
    if (this.protocol !== C.NETLINK_ROUTE || !(nlmsg_flags & C.NLM_F_DUMP)) {
      this.replies.push(message(C.NLMSG_ERROR, joined([ints(refuse()), bytes.subarray(0, Nlmsghdr.size)])));
      return bytes.length;
    }
    const interfaces = interfacesOf(this.ip);
    let records: readonly Uint8Array[] = [];
    if (nlmsg_type === C.RTM_GETLINK) records = interfaces.map((each) => message(C.RTM_NEWLINK, linkRecord(each)));
    else if (nlmsg_type !== C.RTM_GETADDR) refuse();
    else if (Ifaddrmsg.decode(bytes, Nlmsghdr.size).ifa_family !== C.AF_INET6)
      records = interfaces.map((each) => message(C.RTM_NEWADDR, addressRecord(each)));
    this.replies.push(joined([...records, message(C.NLMSG_DONE, ints(0))]));
    return bytes.length;
  }
}
