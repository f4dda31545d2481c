/** What a program learns about its user and its machine. Every process belongs to the same unprivileged user. */
import { E } from '../errno.js';
import { KERNEL_RELEASE } from '../files/special-files.js';
import { type Call, type Process, RESOURCE, type Thread } from '../kernel/tasks.js';
import { LIMITS, REPORTED_MEMORY_BYTES, USER_ID } from '../limits.js';
import { bytesOf, ints, joined, longs } from '../memory.js';
import { processWithId } from './processes.js';

const UNLIMITED = -1;
/** The limits whose values have no effect. The remaining ones concern features that a node does not have. */
const NOT_ENFORCED: Readonly<Record<number, string>> = {
  0: 'CPU',
  2: 'DATA',
  3: 'STACK',
  6: 'NPROC',
  9: 'AS',
  11: 'SIGPENDING',
};

function changeLimit(
  { memory, kernel, process: caller }: Thread,
  process: Process,
  resource: number,
  at: number,
  oldAt: number,
): number {
  const [soft, hard] = process.limits.get(resource) ?? [UNLIMITED, UNLIMITED];
  if (at !== 0) {
    const wanted = [memory.long(at), memory.long(at + 8)] as const;
    const exceeds = (a: number, b: number) => b !== UNLIMITED && (a === UNLIMITED || a > b);
    if (exceeds(wanted[0], wanted[1])) return E.EINVAL;
    // The hard limit on open files is lower than on most real machines.
    if (exceeds(wanted[1], hard) && hard === LIMITS.descriptors && resource === RESOURCE.files)
      return kernel.gaps.refuseProbe(caller, `more than ${LIMITS.descriptors} open descriptors`, E.EPERM);
    if (exceeds(wanted[1], hard)) return E.EPERM;
    const ignored = NOT_ENFORCED[resource];
    if (ignored !== undefined && exceeds(soft, wanted[0])) kernel.gaps.refuse(process, `a lower RLIMIT_${ignored}`, 0);
    else if (resource === RESOURCE.stack && wanted[0] !== soft)
      kernel.gaps.refuseProbe(process, 'a higher RLIMIT_STACK', 0);
    process.limits.set(resource, wanted);
    if (resource === RESOURCE.files) process.descriptors.limit = wanted[0];
  }
  return memory.offer(oldAt, longs(soft, hard));
}

function setIds(count: number): Call {
  return ({ kernel, process }, ...ids) =>
    ids.slice(0, count).every((id) => (id | 0) === USER_ID || (id | 0) === -1)
      ? 0
      : kernel.gaps.refuse(process, 'running as another user', E.EPERM);
}

const getIds: Call = ({ memory }, real, effective, saved) =>
  [real, effective, saved].reduce((sum, at) => sum + memory.put(at, ints(USER_ID)), 0);
const user: Call = () => USER_ID;
/** A request that has no effect on a node, where threads have no priorities and memory is never swapped. */
const accepted: Call = () => 0;
const privileged =
  (name: string): Call =>
  ({ kernel, process }) =>
    kernel.gaps.refuseProbe(process, `the system call ${name}, which needs privileges or namespaces`, E.EPERM);
const PRIVILEGED = 'setgroups chroot mount umount2 unshare setns sethostname settimeofday clock_settime'.split(' ');
const each = (call: Call, names: string) => Object.fromEntries(names.split(' ').map((name) => [name, call]));

export const IDENTITY_CALLS: Readonly<Record<string, Call>> = {
  ...each(user, 'getuid getgid geteuid getegid setfsuid setfsgid'),
  ...each(setIds(1), 'setuid setgid'),
  ...each(setIds(2), 'setreuid setregid'),
  ...each(setIds(3), 'setresuid setresgid'),
  ...each(getIds, 'getresuid getresgid'),
  ...each(accepted, 'setpriority sched_setaffinity sched_setscheduler sched_getscheduler sched_setparam sched_setattr'),
  ...each(accepted, 'sched_get_priority_max sched_get_priority_min ioprio_set ioprio_get personality capset'),
  ...each(accepted, 'mlock mlock2 munlock mlockall munlockall'),
  ...Object.fromEntries(PRIVILEGED.map((name) => [name, privileged(name)])),
  getgroups: ({ memory }, count, at) => ((count | 0) === 0 ? 0 : memory.put(at, ints(USER_ID))) + 1,
  capget: ({ memory }, headerAt, at) => memory.put(headerAt, ints(0x20080522)) + memory.offer(at, new Uint8Array(24)),
  getpriority: () => 20,
  sched_getparam: ({ memory }, _id, at) => memory.put(at, ints(0)),
  sched_getaffinity: ({ memory, kernel }, _id, _size, at) =>
    memory.put(at, new Uint8Array(BigUint64Array.of((1n << BigInt(kernel.parts.cpus)) - 1n).buffer)) + 8,
  getcpu: ({ memory }, cpuAt, nodeAt) => memory.offer(cpuAt, ints(0)) + memory.offer(nodeAt, ints(0)),
  getrlimit: (thread, resource, at) => changeLimit(thread, thread.process, resource | 0, 0, at),
  setrlimit: (thread, resource, at) => changeLimit(thread, thread.process, resource | 0, at, 0),
  prlimit64: (thread, id, resource, at, oldAt) =>
    changeLimit(thread, processWithId(thread, id), resource | 0, at, oldAt),
  umask: ({ process }, mask) => {
    const old = process.umask;
    process.umask = mask & 0o777;
    return old;
  },
  uname: ({ memory, kernel }, at) => {
    const fields = ['Linux', kernel.parts.hostName, KERNEL_RELEASE, '#1 SMP', 'x86_64', '(none)'];
    return memory.put(at, joined(fields.map((field) => joined([bytesOf(field)], 65))));
  },
  sysinfo: ({ memory, kernel }, at) => {
    const [uptime, total] = [Math.floor(kernel.clock.ns / 1e9), REPORTED_MEMORY_BYTES];
    return memory.put(at, longs(uptime, 0, 0, 0, total, total / 2, 0, 0, 0, 0, kernel.processes.size, 0, 0, 1));
  },
  getrandom: ({ memory, kernel }, at, length) =>
    memory.scatter([[at, length]], kernel.randomBytes(Math.min(length, LIMITS.transferBytes))),
};
