/** Sorts the socket options of Linux by what the simulator does with them. */

export const LEVEL = { ip: 0, socket: 1, tcp: 6, udp: 17, ipv6: 41, netlink: 270 } as const;

export function optionKey(level: number, name: number): number {
  return 65_536 * (level | 0) + (name | 0);
}

function at<Name extends string>(level: number, numbers: Record<Name, number>): Readonly<Record<Name, number>> {
  const entries = Object.entries<number>(numbers).map(([name, number]) => [name, optionKey(level, number)]);
  return Object.fromEntries(entries);
}

/** The options that have their effect. */
export const SIMULATED = {
  ...at(LEVEL.socket, { SO_REUSEADDR: 2, SO_KEEPALIVE: 9, SO_LINGER: 13, SO_REUSEPORT: 15 }),
  ...at(LEVEL.socket, { SO_RCVTIMEO: 20, SO_SNDTIMEO: 21 }),
  ...at(LEVEL.tcp, { TCP_KEEPIDLE: 4, TCP_KEEPINTVL: 5, TCP_KEEPCNT: 6, TCP_SYNCNT: 7, TCP_USER_TIMEOUT: 18 }),
  ...at(LEVEL.ipv6, { IPV6_V6ONLY: 26 }),
};

/** The options that a correct program can do without. They are stored, and have no effect. */
const HARMLESS = {
  // The sizes of buffers and segments.
  ...at(LEVEL.socket, { SO_SNDBUF: 7, SO_RCVBUF: 8, SO_SNDLOWAT: 19, SO_SNDBUFFORCE: 32, SO_RCVBUFFORCE: 33 }),
  ...at(LEVEL.tcp, { TCP_MAXSEG: 2, TCP_WINDOW_CLAMP: 10, TCP_NOTSENT_LOWAT: 25 }),
  // Latency and throughput.
  ...at(LEVEL.socket, { SO_PRIORITY: 12, SO_BUSY_POLL: 46, SO_INCOMING_CPU: 49, SO_INCOMING_NAPI_ID: 56 }),
  ...at(LEVEL.tcp, { TCP_NODELAY: 1, TCP_CORK: 3, TCP_DEFER_ACCEPT: 9, TCP_QUICKACK: 12, TCP_CONGESTION: 13 }),
  ...at(LEVEL.tcp, { TCP_FASTOPEN: 23, TCP_FASTOPEN_CONNECT: 30 }),
  // Routers, firewalls and ICMP, which the simulated network does not have.
  ...at(LEVEL.socket, { SO_DEBUG: 1, SO_DONTROUTE: 5, SO_MARK: 36 }),
  ...at(LEVEL.ip, { IP_TOS: 1, IP_TTL: 2, IP_OPTIONS: 4, IP_MTU_DISCOVER: 10, IP_RECVERR: 11 }),
  ...at(LEVEL.ip, { IP_BIND_ADDRESS_NO_PORT: 24 }),
  ...at(LEVEL.ipv6, { IPV6_UNICAST_HOPS: 16, IPV6_MTU_DISCOVER: 23, IPV6_RECVERR: 25, IPV6_TCLASS: 67 }),
  ...at(LEVEL.netlink, { NETLINK_CAP_ACK: 10, NETLINK_EXT_ACK: 11, NETLINK_GET_STRICT_CHK: 12 }),
  // Urgent data, broadcast and multicast. Runtimes set these on every socket, so only sending is recorded.
  ...at(LEVEL.socket, { SO_BROADCAST: 6, SO_OOBINLINE: 10 }),
  ...at(LEVEL.ip, { IP_MULTICAST_IF: 32, IP_MULTICAST_TTL: 33, IP_MULTICAST_LOOP: 34, IP_MULTICAST_ALL: 49 }),
  ...at(LEVEL.ipv6, { IPV6_MULTICAST_IF: 17, IPV6_MULTICAST_HOPS: 18, IPV6_MULTICAST_LOOP: 19 }),
  ...at(LEVEL.ipv6, { IPV6_MULTICAST_ALL: 29 }),
};

/** The best known of the remaining options, so that a report can name them. */
const MISSING = {
  ...at(LEVEL.socket, { SO_PASSCRED: 16, SO_RCVLOWAT: 18, SO_BINDTODEVICE: 25, SO_ATTACH_FILTER: 26 }),
  ...at(LEVEL.socket, { SO_TIMESTAMP: 29, SO_PEERSEC: 31, SO_TIMESTAMPNS: 35, SO_TIMESTAMPING: 37, SO_PEEK_OFF: 42 }),
  ...at(LEVEL.socket, { SO_MAX_PACING_RATE: 47, SO_PEERGROUPS: 59, SO_ZEROCOPY: 60 }),
  ...at(LEVEL.tcp, { TCP_LINGER2: 8, TCP_INFO: 11, TCP_MD5SIG: 14, TCP_REPAIR: 19, TCP_ULP: 31, TCP_INQ: 36 }),
  ...at(LEVEL.udp, { UDP_CORK: 1, UDP_SEGMENT: 103, UDP_GRO: 104 }),
  ...at(LEVEL.ip, { IP_PKTINFO: 8, IP_RECVTTL: 12, IP_RECVTOS: 13, IP_MTU: 14, IP_FREEBIND: 15, IP_TRANSPARENT: 19 }),
  ...at(LEVEL.ipv6, { IPV6_RECVPKTINFO: 49, IPV6_RECVHOPLIMIT: 51, IPV6_RECVTCLASS: 66 }),
};

const SUPPORTED = new Set([...Object.values(SIMULATED), ...Object.values(HARMLESS)]);
const NAMES = new Map(Object.entries(MISSING).map(([name, key]) => [key, name]));

/** Describes an option whose missing effect could make a correct program fail. Returns null for any other option. */
export function missingOption(level: number, name: number): string | null {
  const key = optionKey(level, name);
  return SUPPORTED.has(key) ? null : `the socket option ${NAMES.get(key) ?? `${name | 0} of level ${level | 0}`}`;
}
