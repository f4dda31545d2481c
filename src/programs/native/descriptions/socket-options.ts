/** Declares what the simulator does with each socket option. */

import { DEFAULT_KEEP_ALIVE, DEFAULT_TIMEOUTS } from '../../os/net/tcp-settings.ts';
import { CONSTANTS, type Constant } from '../abi/by-name.ts';
import * as C from '../abi/constants.ts';
import { Linger, Timespec } from '../abi/structs.ts';
import { EMPTY, ints } from '../memory.ts';

export type OptionName = Constant & `${'SO' | 'TCP' | 'UDP' | 'IP' | 'IPV6' | 'MCAST' | 'NETLINK'}_${string}`;

export interface SocketOption {
  readonly name: string;
  readonly treatment: 'implemented' | 'state' | 'ignored' | 'multicast' | 'missing';
  /** The value until a program sets another. */
  readonly initial: Uint8Array;
  /** Values outside this range are invalid. */
  readonly range?: { readonly least: number; readonly most: number };
}

interface OptionGroup extends Pick<SocketOption, 'treatment'> {
  /** Sentences for `explain system-calls`. */
  readonly note: string;
  readonly names: readonly OptionName[];
}

export const OPTION_GROUPS: readonly OptionGroup[] = [
  {
    treatment: 'implemented',
    note: 'Implemented.',
    names: [
      'SO_REUSEADDR',
      'SO_REUSEPORT',
      'SO_KEEPALIVE',
      'SO_LINGER',
      'SO_RCVTIMEO',
      'SO_SNDTIMEO',
      'TCP_KEEPIDLE',
      'TCP_KEEPINTVL',
      'TCP_KEEPCNT',
      'TCP_SYNCNT',
      'TCP_USER_TIMEOUT',
      'IP_FREEBIND',
      'IPV6_FREEBIND',
      'IPV6_V6ONLY',
    ],
  },
  {
    treatment: 'state',
    note:
      'Implemented, and read-only. TCP_INFO has the state, the sizes of segments and windows, the unacknowledged ' +
      "segments and a listener's queue. Its measured times and its counts of retransmissions are zero.",
    names: ['SO_TYPE', 'SO_DOMAIN', 'SO_PROTOCOL', 'SO_ERROR', 'SO_ACCEPTCONN', 'SO_PEERCRED', 'TCP_INFO'],
  },
  {
    treatment: 'ignored',
    note: 'Ignored, because buffers and segments have fixed sizes. A test must not rely on a small buffer filling up.',
    names: [
      'SO_SNDBUF',
      'SO_RCVBUF',
      'SO_SNDLOWAT',
      'SO_SNDBUFFORCE',
      'SO_RCVBUFFORCE',
      'TCP_MAXSEG',
      'TCP_WINDOW_CLAMP',
      'TCP_NOTSENT_LOWAT',
    ],
  },
  {
    treatment: 'ignored',
    note: 'Ignored, because they only affect latency and throughput.',
    names: [
      'SO_PRIORITY',
      'SO_BUSY_POLL',
      'SO_INCOMING_CPU',
      'SO_INCOMING_NAPI_ID',
      'TCP_NODELAY',
      'TCP_CORK',
      'TCP_DEFER_ACCEPT',
      'TCP_QUICKACK',
      'TCP_CONGESTION',
      'TCP_FASTOPEN',
      'TCP_FASTOPEN_CONNECT',
      'IP_BIND_ADDRESS_NO_PORT',
    ],
  },
  {
    treatment: 'ignored',
    note: 'Ignored, because the network has no routers, firewalls or ICMP.',
    names: [
      'SO_DONTROUTE',
      'SO_MARK',
      'IP_TOS',
      'IP_TTL',
      'IP_OPTIONS',
      'IP_MTU_DISCOVER',
      'IP_RECVERR',
      'IPV6_UNICAST_HOPS',
      'IPV6_MTU_DISCOVER',
      'IPV6_RECVERR',
      'IPV6_TCLASS',
    ],
  },
  {
    treatment: 'ignored',
    note: 'Ignored, because they only serve debugging.',
    names: ['SO_DEBUG', 'NETLINK_CAP_ACK', 'NETLINK_EXT_ACK', 'NETLINK_GET_STRICT_CHK'],
  },
  {
    treatment: 'ignored',
    note: 'Ignored, because runtimes set them on every socket. Sending urgent, broadcast or multicast data is a gap.',
    names: [
      'SO_BROADCAST',
      'SO_OOBINLINE',
      'IP_MULTICAST_IF',
      'IP_MULTICAST_TTL',
      'IP_MULTICAST_LOOP',
      'IP_MULTICAST_ALL',
      'IPV6_MULTICAST_IF',
      'IPV6_MULTICAST_HOPS',
      'IPV6_MULTICAST_LOOP',
      'IPV6_MULTICAST_ALL',
    ],
  },
  {
    treatment: 'multicast',
    note: 'Refused with ENODEV, and reported as not simulated.',
    names: ['IP_ADD_MEMBERSHIP', 'MCAST_JOIN_GROUP', 'IPV6_ADD_MEMBERSHIP'],
  },
  {
    treatment: 'missing',
    note:
      'These and all other options are gaps if a program reads them or changes their defaults. The call succeeds ' +
      'without effect, so the program cannot adapt, and the gap still counts after the process has served.',
    names: [
      'SO_PASSCRED',
      'SO_RCVLOWAT',
      'SO_BINDTODEVICE',
      'SO_ATTACH_FILTER',
      'SO_TIMESTAMP',
      'SO_PEERSEC',
      'SO_TIMESTAMPNS',
      'SO_TIMESTAMPING',
      'SO_PEEK_OFF',
      'SO_MAX_PACING_RATE',
      'SO_PEERGROUPS',
      'SO_ZEROCOPY',
      'TCP_LINGER2',
      'TCP_MD5SIG',
      'TCP_REPAIR',
      'TCP_ULP',
      'TCP_INQ',
      'UDP_CORK',
      'UDP_SEGMENT',
      'UDP_GRO',
      'IP_PKTINFO',
      'IP_RECVTTL',
      'IP_RECVTOS',
      'IP_MTU',
      'IP_TRANSPARENT',
      'IPV6_RECVPKTINFO',
      'IPV6_RECVHOPLIMIT',
      'IPV6_RECVTCLASS',
    ],
  },
];

/** Linux's default for `net.core.wmem_default`. */
export const BUFFER_BYTES = 212_992;
const OFF = ints(0);

const DETAILS: Readonly<Partial<Record<OptionName, Partial<SocketOption>>>> = {
  SO_SNDBUF: { initial: ints(BUFFER_BYTES) },
  SO_RCVBUF: { initial: ints(BUFFER_BYTES) },
  SO_LINGER: { initial: Linger.encode({}) },
  SO_RCVLOWAT: { initial: ints(1) },
  SO_SNDLOWAT: { initial: ints(1) },
  SO_PEEK_OFF: { initial: ints(-1) },
  SO_RCVTIMEO: { initial: Timespec.encode({}) },
  SO_SNDTIMEO: { initial: Timespec.encode({}) },
  IP_TTL: { initial: ints(64) },
  IP_OPTIONS: { initial: EMPTY },
  TCP_MAXSEG: { initial: ints(8192) },
  TCP_KEEPIDLE: { initial: ints(DEFAULT_KEEP_ALIVE.idleUs / 1e6), range: { least: 1, most: C.SHRT_MAX } },
  TCP_KEEPINTVL: { initial: ints(DEFAULT_KEEP_ALIVE.intervalUs / 1e6), range: { least: 1, most: C.SHRT_MAX } },
  TCP_KEEPCNT: { initial: ints(DEFAULT_KEEP_ALIVE.probes), range: { least: 1, most: C.SCHAR_MAX } },
  TCP_SYNCNT: { initial: ints(DEFAULT_TIMEOUTS.openRetries), range: { least: 1, most: C.SCHAR_MAX } },
  TCP_USER_TIMEOUT: { range: { least: 0, most: C.INT_MAX } },
};

/** The level of an option follows from the start of its name. */
const LEVELS: Readonly<Record<string, number>> = {
  SO: C.SOL_SOCKET,
  TCP: C.SOL_TCP,
  UDP: C.SOL_UDP,
  IP: C.SOL_IP,
  MCAST: C.SOL_IP,
  IPV6: C.SOL_IPV6,
  NETLINK: C.SOL_NETLINK,
};

export function initialValueOf(name: OptionName): Uint8Array {
  return DETAILS[name]?.initial ?? OFF;
}

const numbersOf = (level: number, optname: number) => `${optname} of level ${level}`;

const OPTIONS = new Map<string, SocketOption>(
  OPTION_GROUPS.flatMap(({ treatment, names }) =>
    names.map(
      (name) =>
        [
          numbersOf(LEVELS[name.split('_')[0]!]!, CONSTANTS[name]),
          { name, treatment, initial: OFF, ...DETAILS[name] },
        ] as const,
    ),
  ),
);

export function socketOption(level: number, optname: number): SocketOption {
  const name = numbersOf(level, optname);
  return OPTIONS.get(name) ?? { name, treatment: 'missing', initial: OFF };
}
