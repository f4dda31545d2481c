/** The devices, and the files of /etc, /proc and /sys that describe the node. */

import * as C from '../abi/constants.ts';
import { Description } from '../descriptions/description.ts';
import { E } from '../errno.ts';
import type { Caller } from '../kernel/tasks.ts';
import { BOOT_NS } from '../kernel/time.ts';
import {
  LAST_CAPABILITY,
  LIMITS,
  MOST_AIO_EVENTS,
  MOST_INOTIFY_EVENTS,
  REPORTED_MEMORY_BYTES,
  USER_ID,
} from '../limits.ts';
import { EMPTY } from '../memory.ts';
import { directoryNode, linkNode, textNode } from './generated.ts';
import type { VirtualNode } from './nodes.ts';
import { processFile } from './process-files.ts';
import { socketTable } from './socket-tables.ts';

export const KERNEL_RELEASE = '6.1.0';

export class Device extends Description {
  override mode = C.S_IFCHR | 0o666;
  readonly label: string;

  constructor(path: string) {
    super();
    this.label = path;
  }

  override read(limit: number, { kernel }: Caller): Uint8Array {
    if (this.label === '/dev/null') return EMPTY;
    return this.label.endsWith('random') ? kernel.randomBytes(limit) : new Uint8Array(limit);
  }

  override write(bytes: Uint8Array): number {
    return this.label === '/dev/full' ? E.ENOSPC : bytes.length;
  }
}

const DEVICES = ['null', 'zero', 'full', 'random', 'urandom'].map((name) => `/dev/${name}`);

const LINKS: Readonly<Record<string, (thread: Caller) => string>> = {
  '/dev/fd': () => '/proc/self/fd',
  '/dev/stdin': () => '/proc/self/fd/0',
  '/dev/stdout': () => '/proc/self/fd/1',
  '/dev/stderr': () => '/proc/self/fd/2',
  '/etc/mtab': () => '/proc/self/mounts',
  '/proc/mounts': () => 'self/mounts',
  '/proc/self': ({ process }) => `${process.id}`,
  '/proc/thread-self': ({ process, id = process.id }) => `${process.id}/task/${id}`,
};

const MOST_OPEN_FILES = LIMITS.descriptors * LIMITS.processes;
const kilobytes = (fraction: number) => `${(REPORTED_MEMORY_BYTES * fraction) / 1024} kB`;
const eachCpu = ({ kernel }: Caller, line: (cpu: number) => string) =>
  Array.from({ length: kernel.parts.cpus }, (_, cpu) => line(cpu)).join('\n');
const cpuRange = ({ kernel }: Caller) => `0-${kernel.parts.cpus - 1}`;
const uuid = (digits: string) => digits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
const machineId = ({ kernel }: Caller) => kernel.parts.sockets.net.id.toString(16).padStart(32, 'a');
const bootId = (thread: Caller) =>
  thread.kernel.parts.storage.crashes.toString(16).padStart(8, '0') + machineId(thread).slice(8);

const TEXTS: Readonly<Record<string, string | ((thread: Caller) => string)>> = {
  '/etc/group': `root:x:0:\nuser:x:${USER_ID}:`,
  '/etc/hostname': ({ kernel }) => kernel.parts.hostName,
  '/etc/machine-id': machineId,
  '/etc/passwd': `root:x:0:0::/root:/bin/sh\nuser:x:${USER_ID}:${USER_ID}::/home:/bin/sh`,
  '/etc/resolv.conf': 'nameserver 127.0.0.1',
  '/proc/cpuinfo': (thread) =>
    eachCpu(thread, (cpu) =>
      [
        `processor\t: ${cpu}`,
        'model name\t: Simulated processor',
        'cpu MHz\t\t: 1000.000',
        'physical id\t: 0',
        `core id\t\t: ${cpu}`,
      ]
        .concat(`cpu cores\t: ${thread.kernel.parts.cpus}`, 'flags\t\t: fpu tsc sse sse2', '')
        .join('\n'),
    ),
  '/proc/diskstats': '',
  '/proc/filesystems': '\text4\nnodev\ttmpfs\nnodev\tproc\nnodev\tsysfs',
  '/proc/loadavg': '0.00 0.00 0.00 1/1 1',
  '/proc/meminfo': Object.entries({
    MemTotal: 1,
    MemFree: 0.5,
    MemAvailable: 0.75,
    Buffers: 0,
    Cached: 0.25,
    Active: 0.25,
    Inactive: 0.25,
    SwapTotal: 0,
    SwapFree: 0,
    Shmem: 0,
  })
    .map(([name, fraction]) => `${name}: ${kilobytes(fraction)}`)
    .join('\n'),
  '/proc/net/tcp': (thread) => socketTable(thread, C.AF_INET, C.SOCK_STREAM),
  '/proc/net/tcp6': (thread) => socketTable(thread, C.AF_INET6, C.SOCK_STREAM),
  '/proc/net/udp': (thread) => socketTable(thread, C.AF_INET, C.SOCK_DGRAM),
  '/proc/net/udp6': (thread) => socketTable(thread, C.AF_INET6, C.SOCK_DGRAM),
  '/proc/stat': (thread) => {
    const idle = `0 0 0 ${Math.floor(thread.kernel.clock.ns / 1e7)} 0 0 0 0 0 0`;
    return `cpu  ${idle}\n${eachCpu(thread, (cpu) => `cpu${cpu} ${idle}`)}\nintr 0\nctxt 0\nbtime ${Math.floor(thread.kernel.clock.wallOffsetUs / 1e6)}`;
  },
  '/proc/swaps': 'Filename\tType\tSize\tUsed\tPriority',
  '/proc/sys/fs/aio-max-nr': `${MOST_AIO_EVENTS}`,
  '/proc/sys/fs/aio-nr': ({ kernel }) => `${kernel.aioEvents}`,
  '/proc/sys/fs/file-max': `${MOST_OPEN_FILES}`,
  '/proc/sys/fs/file-nr': `0\t0\t${MOST_OPEN_FILES}`,
  '/proc/sys/fs/inotify/max_queued_events': `${MOST_INOTIFY_EVENTS}`,
  '/proc/sys/fs/inotify/max_user_watches': '65536',
  '/proc/sys/fs/nr_open': `${LIMITS.descriptors}`,
  '/proc/sys/kernel/cap_last_cap': `${LAST_CAPABILITY}`,
  '/proc/sys/kernel/hostname': ({ kernel }) => kernel.parts.hostName,
  '/proc/sys/kernel/ngroups_max': '65536',
  '/proc/sys/kernel/osrelease': KERNEL_RELEASE,
  '/proc/sys/kernel/ostype': 'Linux',
  '/proc/sys/kernel/overflowgid': '65534',
  '/proc/sys/kernel/overflowuid': '65534',
  '/proc/sys/kernel/pid_max': '4194304',
  '/proc/sys/kernel/random/boot_id': (thread) => uuid(bootId(thread)),
  '/proc/sys/kernel/random/entropy_avail': '256',
  '/proc/sys/kernel/random/poolsize': '256',
  '/proc/sys/kernel/random/uuid': ({ kernel }) => uuid(kernel.randomBytes(16).toHex()),
  '/proc/sys/kernel/threads-max': `${LIMITS.threads}`,
  '/proc/sys/net/core/somaxconn': '4096',
  '/proc/sys/net/ipv4/ip_local_port_range': '49152\t65535',
  '/proc/sys/net/ipv4/tcp_fastopen': '0',
  '/proc/sys/net/ipv4/tcp_max_syn_backlog': '4096',
  '/proc/sys/vm/max_map_count': '1048576',
  '/proc/sys/vm/overcommit_memory': '1',
  '/proc/sys/vm/overcommit_ratio': '50',
  '/proc/sys/vm/swappiness': '0',
  '/proc/uptime': ({ kernel }) => `${(kernel.clock.ns / 1e9).toFixed(2)} ${(BOOT_NS / 1e9).toFixed(2)}`,
  '/proc/version': `Linux version ${KERNEL_RELEASE}`,
  '/proc/vmstat': '',
  '/sys/devices/system/cpu/kernel_max': '1023',
  '/sys/devices/system/cpu/offline': '',
  '/sys/devices/system/cpu/online': cpuRange,
  '/sys/devices/system/cpu/possible': cpuRange,
  '/sys/devices/system/cpu/present': cpuRange,
};

const FILES = new Set([...DEVICES, ...Object.keys(LINKS), ...Object.keys(TEXTS)]);

/** The names in each directory that leads to one of the files above. */
const DIRECTORIES = new Map<string, Set<string>>();
for (const path of FILES) {
  for (let end = 0; end >= 0; end = path.indexOf('/', end + 1)) {
    const parent = path.slice(0, end) || '/';
    DIRECTORIES.getOrInsert(parent, new Set()).add(path.slice(end + 1).split('/')[0]!);
  }
}

function fixedFile(thread: Caller, path: string): VirtualNode {
  const link = LINKS[path];
  if (link !== undefined) return linkNode(path, link(thread));
  const text = TEXTS[path];
  if (text === undefined) return { type: 'virtual', path, mode: C.S_IFCHR | 0o666, open: () => new Device(path) };
  return textNode(path, () => `${typeof text === 'string' ? text : text(thread)}\n`.replace(/^\n/, ''));
}

export function specialFile(thread: Caller, path: string): VirtualNode | undefined {
  if (FILES.has(path)) return fixedFile(thread, path);
  const names = DIRECTORIES.get(path);
  if (names === undefined) return path.startsWith('/proc/') ? processFile(thread, path) : undefined;
  return directoryNode(path, () => [
    ...names,
    ...(path === '/proc' ? [...thread.kernel.processes.keys()].map(String) : []),
  ]);
}

/** Files that many real machines lack too, so that no program can depend on them. */
const OPTIONAL: readonly RegExp[] = [
  /^\/dev\/(tty|log|shm\/.*)$/,
  /^\/proc\/\d+(\/(cgroup|coredump_filter|ctty|numa_maps))?$/,
  /^\/proc\/(cgroups|sysinfo|version_signature|vz|xen.*|pressure(\/.*)?|net\/(if_inet6|ipv6_route))$/,
  /^\/proc\/sys\/(crypto\/.*|vm\/(nr_hugepages|zone_reclaim_mode))$/,
  /^\/sys\/(block|class|dev|firmware|fs|hypervisor|kernel|module|devices\/virtual)(\/|$)/,
  /^\/sys\/devices\/system\/(node|clocksource|cpu\/(cpu\d+|cpufreq|dispatching|smt|vulnerabilities))(\/|$)/,
];

/** Whether a missing file is one that Linux would have provided. */
export function isGap(path: string): boolean {
  return /^\/(proc|sys|dev)\//.test(path) && !OPTIONAL.some((pattern) => pattern.test(path));
}
