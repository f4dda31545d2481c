/** /proc/net/tcp and its relatives, from which `ss` and `netstat` list sockets; see proc(5). */

import { type Address, ANY_IP } from '../../os/net/names.ts';
import * as C from '../abi/constants.ts';
import { bytesOfIpv6, InetSocket } from '../descriptions/inet-socket.ts';
import { bytesOfIp } from '../descriptions/netlink.ts';
import type { Caller } from '../kernel/tasks.ts';
import { USER_ID } from '../limits.ts';
import { INT_BYTES, intIn } from '../memory.ts';

const HEADING = '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode';
const NO_TIMER = '00:00000000 00000000';

const hexDigits = (value: number, count: number) => (value >>> 0).toString(16).toUpperCase().padStart(count, '0');

/** Linux prints each four bytes of an address as an integer of the processor. */
function addressInHex(family: number, { ip, port }: Address): string {
  const bytes = family === C.AF_INET ? bytesOfIp(ip) : bytesOfIpv6(ip);
  let text = '';
  for (let at = 0; at < bytes.length; at += INT_BYTES) text += hexDigits(intIn(bytes, at), 8);
  return `${text}:${hexDigits(port, 4)}`;
}

/** Lists the sockets that some process has open, which leaves out connections in TIME_WAIT. */
export function socketTable({ kernel }: Caller, family: number, kind: number): string {
  const open = [...kernel.processes.values()].flatMap(({ descriptors }) => descriptors.entries());
  const rows: string[] = [];
  for (const socket of new Set(open.map(([, description]) => description))) {
    if (!(socket instanceof InetSocket) || socket.family !== family || socket.kind !== kind) continue;
    const { local, remote, state } = socket;
    if (local.port === 0 || (kind === C.SOCK_STREAM && state === C.TCP_CLOSE)) continue;
    const ends = `${addressInHex(family, local)} ${addressInHex(family, remote ?? { ip: ANY_IP, port: 0 })}`;
    const queues = `${hexDigits(socket.unsentBytes, 8)}:${hexDigits(socket.unreadBytes, 8)}`;
    const owner = `${USER_ID} 0 ${kernel.files.numberOf(socket)} ${socket.references} 0`;
    rows.push(`${`${rows.length}`.padStart(4)}: ${ends} ${hexDigits(state, 2)} ${queues} ${NO_TIMER} ${owner}`);
  }
  return [HEADING, ...rows].join('\n');
}
