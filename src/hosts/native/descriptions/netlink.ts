import { ipOf } from '../../../os/net/names.js';
import { E } from '../errno.js';
import type { Thread } from '../kernel/tasks.js';
import { bytesOf, ints, joined, viewOf } from '../memory.js';
import { IN, OUT } from './description.js';
import { FAMILY, KIND, type Received, Socket } from './socket.js';

const MESSAGE = { error: 2, done: 3, newLink: 16, getLink: 18, newAddress: 20, getAddress: 22 };
const [MULTIPART, DUMP] = [2, 0x300];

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
  const ethernet = { hardwareType: 1, hardwareAddress: joined([Uint8Array.of(2, 0), bytesOfIp(ip)]) };
  return [
    {
      index: 1,
      name: 'lo',
      ip: 0x7f000001,
      flags: 0x49,
      mtu: 65_536,
      hardwareType: 772,
      hardwareAddress: new Uint8Array(6),
    },
    { index: 2, name: 'eth0', ip, flags: 0x1043, mtu: 9000, ...ethernet },
  ];
}

function attribute(type: number, data: Uint8Array): Uint8Array {
  return joined([ints((data.length + 4) | (type << 16)), data], (data.length + 7) & ~3);
}

/** A routing socket that lists the interfaces and their addresses, as getifaddrs requires. Other tables are empty. */
export class Netlink extends Socket {
  private readonly ip: number;
  private readonly portId: number;
  private readonly replies: Uint8Array[] = [];
  private requests = 0;

  constructor({ kernel, process }: Thread) {
    super(FAMILY.netlink, KIND.raw);
    this.ip = ipOf(kernel.parts.sockets.net.id);
    this.portId = process.id;
  }

  get label(): string {
    return 'netlink socket';
  }

  get localAddress(): Uint8Array {
    return ints(FAMILY.netlink, this.portId, 0);
  }

  get peerAddress(): Uint8Array {
    return ints(FAMILY.netlink, 0, 0);
  }

  bind(): number {
    return 0;
  }

  connect(): number {
    return 0;
  }

  override events(): number {
    return (this.replies.length > 0 ? IN : 0) | OUT;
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
    if (bytes.length < 16) return E.EINVAL;
    const request = viewOf(bytes);
    const wanted = request.getUint16(4, true);
    const message = (type: number, ...parts: readonly Uint8Array[]) => {
      const body = joined(parts);
      return joined([ints(16 + body.length, type | (MULTIPART << 16), request.getInt32(8, true), this.portId), body]);
    };
    this.requests += 1;
    if ((request.getUint16(6, true) & DUMP) === 0) {
      const error = kernel.gaps.refuseProbe(process, `the netlink request ${wanted}`, E.EOPNOTSUPP);
      this.replies.push(message(MESSAGE.error, ints(error), bytes.subarray(0, 16)));
      return bytes.length;
    }
    const records = interfacesOf(this.ip).flatMap(({ index, name, ip, flags, mtu, hardwareType, hardwareAddress }) => {
      const label = attribute(3, bytesOf(`${name}\0`));
      if (wanted === MESSAGE.getLink)
        return message(
          MESSAGE.newLink,
          ints(hardwareType << 16, index, flags, 0),
          label,
          attribute(4, ints(mtu)),
          attribute(1, hardwareAddress),
        );
      if (wanted !== MESSAGE.getAddress || bytes[16] === FAMILY.inet6) return [];
      return message(
        MESSAGE.newAddress,
        ints(FAMILY.inet | (8 << 8), index),
        attribute(1, bytesOfIp(ip)),
        attribute(2, bytesOfIp(ip)),
        label,
      );
    });
    this.replies.push(joined([...records, message(MESSAGE.done, ints(0))]));
    return bytes.length;
  }
}
