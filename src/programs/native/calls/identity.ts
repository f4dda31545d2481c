/** What a program learns about its user and its machine. Every process belongs to the same unprivileged user. */

import { CONSTANTS } from '../abi/by-name.ts';
import * as C from '../abi/constants.ts';
import { CapabilityData, Rlimit, Sysinfo, Utsname } from '../abi/structs.ts';
import { E, reject } from '../errno.ts';
import { KERNEL_RELEASE } from '../files/special-files.ts';
import type { Thread } from '../kernel/tasks.ts';
import { LIMITS, REPORTED_MEMORY_BYTES, USER_ID } from '../limits.ts';
import { bytesOf, ints, lengthOf } from '../memory.ts';
import {
  allFlags,
  type Declaration,
  type Declarations,
  int,
  long,
  pointer,
  syscall,
  uint,
  unused,
} from './declaration.ts';
import { processWithId } from './processes.ts';

/** The limits whose values have no effect. The remaining ones concern features that a node does not have. */
const NOT_ENFORCED = [
  'RLIMIT_CPU',
  'RLIMIT_DATA',
  'RLIMIT_STACK',
  'RLIMIT_NPROC',
  'RLIMIT_AS',
  'RLIMIT_SIGPENDING',
] as const;

function exceeds(value: number, limit: number): boolean {
  return limit !== C.RLIM_INFINITY && (value === C.RLIM_INFINITY || value > limit);
}

function prlimit(thread: Thread, pid: number, resource: number, newLimit: number, oldLimit: number): number {
  const { memory, kernel } = thread;
  const process = processWithId(thread, pid);
  if (resource >= C.RLIM_NLIMITS) return E.EINVAL;
  const [soft, hard] = process.limits.get(resource) ?? [C.RLIM_INFINITY, C.RLIM_INFINITY];
  if (newLimit !== 0) {
    const { rlim_cur, rlim_max } = memory.struct(Rlimit, newLimit);
    if (exceeds(rlim_cur, rlim_max)) return E.EINVAL;
    // The hard limit on open files is lower than on most real machines.
    if (exceeds(rlim_max, hard) && hard === LIMITS.descriptors && resource === C.RLIMIT_NOFILE)
      return kernel.gaps.refuseProbe(thread.process, `more than ${LIMITS.descriptors} open descriptors`, E.EPERM);
    if (exceeds(rlim_max, hard)) return E.EPERM;
    const ignored = NOT_ENFORCED.find((name) => CONSTANTS[name] === resource);
    if (ignored !== undefined && exceeds(soft, rlim_cur)) kernel.gaps.refuse(process, `a lower ${ignored}`, 0);
    else if (resource === C.RLIMIT_STACK && rlim_cur !== soft)
      kernel.gaps.refuseProbe(process, 'a higher RLIMIT_STACK', 0);
    process.limits.set(resource, [rlim_cur, rlim_max]);
    if (resource === C.RLIMIT_NOFILE) process.descriptors.limit = rlim_cur;
  }
  return memory.offer(oldLimit, Rlimit.encode({ rlim_cur: soft, rlim_max: hard }));
}

/** Whether a new user or group ID changes nothing. The value -1 means "unchanged". */
export function keepsUser(id: number): boolean {
  return id === USER_ID || id === -1;
}

function setIds({ kernel, process }: Thread, ...ids: readonly number[]): number {
  return ids.every(keepsUser) ? 0 : kernel.gaps.refuse(process, 'running as another user', E.EPERM);
}

function getgroups({ memory }: Thread, size: number, list: number): number {
  if (size < 0) return E.EINVAL;
  if (size > 0) memory.put(list, ints(USER_ID));
  return 1;
}

/** Returns the size of the capability sets, or null after telling the program which version Linux prefers. */
function capabilityBytes({ memory }: Thread, header: number): number | null {
  const version = memory.int(header);
  if (version === C._LINUX_CAPABILITY_VERSION_1) return C._LINUX_CAPABILITY_U32S_1 * CapabilityData.size;
  if (version === C._LINUX_CAPABILITY_VERSION_2 || version === C._LINUX_CAPABILITY_VERSION_3)
    return C._LINUX_CAPABILITY_U32S_3 * CapabilityData.size;
  memory.put(header, ints(C._LINUX_CAPABILITY_VERSION_3));
  return null;
}

function capget(thread: Thread, header: number, data: number): number {
  const size = capabilityBytes(thread, header);
  return data === 0 ? 0 : thread.memory.put(data, new Uint8Array(size ?? reject(E.EINVAL)));
}

function capset(thread: Thread, header: number, data: number): number {
  const wanted = thread.memory.peek(data, capabilityBytes(thread, header) ?? reject(E.EINVAL));
  return wanted.some(Boolean) ? thread.kernel.gaps.refuseProbe(thread.process, 'capabilities', E.EPERM) : 0;
}

function uname({ memory, kernel }: Thread, buf: number): number {
  const names = Utsname.encode({
    sysname: bytesOf('Linux'),
    nodename: bytesOf(kernel.parts.hostName),
    release: bytesOf(KERNEL_RELEASE),
    version: bytesOf('#1 SMP'),
    machine: bytesOf('x86_64'),
    domainname: bytesOf('(none)'),
  });
  return memory.put(buf, names);
}

function sysinfo({ memory, kernel }: Thread, info: number): number {
  const figures = Sysinfo.encode({
    uptime: Math.floor(kernel.clock.ns / 1e9),
    totalram: REPORTED_MEMORY_BYTES,
    freeram: REPORTED_MEMORY_BYTES / 2,
    procs: kernel.processes.size,
    mem_unit: 1,
  });
  return memory.put(info, figures);
}

/** The value -1 only asks for the current personality. Addresses are never random on a node. */
function personality({ kernel, process }: Thread, persona: number): number {
  const isUsual = persona === -1 || (persona & ~C.ADDR_NO_RANDOMIZE) === C.PER_LINUX;
  return isUsual ? C.PER_LINUX : kernel.gaps.refuse(process, 'another personality', E.EINVAL);
}

function privileged(name: string): Declaration {
  const what = `the system call ${name}, which needs privileges or namespaces`;
  return syscall(
    {},
    ({ kernel, process }) => kernel.gaps.refuseProbe(process, what, E.EPERM),
    'Fails with EPERM, and is reported as not simulated.',
  );
}

const PRIVILEGED = 'setgroups chroot mount umount2 unshare setns sethostname settimeofday clock_settime'.split(' ');
const ONE_USER = 'Any other user or group is a gap.';
const ENFORCED_LIMITS =
  'Enforces RLIMIT_NOFILE and RLIMIT_FSIZE. A lower limit on memory, CPU time, processes or pending signals, ' +
  'or another size of the stack, succeeds without effect and is a gap.';
const GET_ID = syscall({}, () => USER_ID);
const GET_THREE_IDS = syscall(
  { real: pointer, effective: pointer, saved: pointer },
  ({ memory }, real, effective, saved) => {
    for (const address of [real, effective, saved]) memory.put(address, ints(USER_ID));
    return 0;
  },
);
const SET_ID = syscall({ id: int }, (thread, id) => setIds(thread, id), ONE_USER);
const SET_TWO_IDS = syscall(
  { real: int, effective: int },
  (thread, real, effective) => setIds(thread, real, effective),
  ONE_USER,
);
const SET_THREE_IDS = syscall(
  { real: int, effective: int, saved: int },
  (thread, real, effective, saved) => setIds(thread, real, effective, saved),
  ONE_USER,
);
const SET_FILE_ID = syscall({ id: unused('Linux ignores it too for an unprivileged user') }, () => USER_ID);

export const IDENTITY_CALLS: Declarations = {
  getuid: GET_ID,
  getgid: GET_ID,
  geteuid: GET_ID,
  getegid: GET_ID,
  getresuid: GET_THREE_IDS,
  getresgid: GET_THREE_IDS,
  setuid: SET_ID,
  setgid: SET_ID,
  setreuid: SET_TWO_IDS,
  setregid: SET_TWO_IDS,
  setresuid: SET_THREE_IDS,
  setresgid: SET_THREE_IDS,
  setfsuid: SET_FILE_ID,
  setfsgid: SET_FILE_ID,
  getgroups: syscall({ size: int, list: pointer }, getgroups),
  capget: syscall({ header: pointer, data: pointer }, capget),
  capset: syscall({ header: pointer, data: pointer }, capset, 'Any capability is a gap.'),
  ...Object.fromEntries(PRIVILEGED.map((name) => [name, privileged(name)])),

  getrlimit: syscall({ resource: uint, rlim: pointer }, (thread, resource, rlim) =>
    prlimit(thread, 0, resource, 0, rlim),
  ),
  setrlimit: syscall(
    { resource: uint, rlim: pointer },
    (thread, resource, rlim) => prlimit(thread, 0, resource, rlim, 0),
    ENFORCED_LIMITS,
  ),
  prlimit64: syscall({ pid: int, resource: uint, new_limit: pointer, old_limit: pointer }, prlimit, ENFORCED_LIMITS),
  umask: syscall({ mask: uint }, ({ process }, mask) => {
    const old = process.umask;
    process.umask = mask & C.ACCESSPERMS;
    return old;
  }),
  personality: syscall({ persona: int }, personality, 'Anything but PER_LINUX and ADDR_NO_RANDOMIZE is a gap.'),
  uname: syscall({ buf: pointer }, uname),
  sysinfo: syscall({ info: pointer }, sysinfo, 'The load and the free memory are constant.'),
  getrandom: syscall(
    { buf: pointer, buflen: long, flags: allFlags('GRND_NONBLOCK', 'GRND_RANDOM', 'GRND_INSECURE') },
    ({ memory, kernel }, buf, buflen) => memory.scatter([[buf, buflen]], kernel.randomBytes(lengthOf([[buf, buflen]]))),
  ),
};
