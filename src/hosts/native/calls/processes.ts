import { ProcessHandle } from '../descriptions/notifications.js';
import { E, reject } from '../errno.js';
import { childSignal, endProcess, endThread } from '../kernel/lifecycle.js';
import { BLOCKED } from '../kernel/scheduler.js';
import { infoOf, SIG } from '../kernel/signals.js';
import type { Call, Process, Thread } from '../kernel/tasks.js';
import { LAST_CAPABILITY } from '../limits.js';
import { bytesOf, ints, joined } from '../memory.js';
import { addDescriptor } from './descriptors.js';
import { exec } from './exec.js';
import { CWD, nodeAt } from './paths.js';

const CLONE = {
  ...{ memory: 0x100, directory: 0x200, files: 0x400, pidFd: 0x1000, vfork: 0x4000, parent: 0x8000, thread: 0x10000 },
  ...{ parentId: 0x100000, clearId: 0x200000, childId: 0x1000000, namespaces: 0x7e020000 },
};
const WAIT = { noHang: 1, stopped: 2, exited: 4, continued: 8, keep: 0x1000000 };
const CONTINUED = 0xffff;

function fork(parent: Process, child: Process): void {
  const { group, session, umask, executable, args, variables } = parent;
  Object.assign(child, { group, session, umask, executable, args, variables } satisfies Partial<Process>);
  child.parent = parent;
  child.descriptors = parent.descriptors.fork();
  child.actions = new Map(parent.actions);
  child.limits = new Map(parent.limits);
}

const clone: Call = (thread, flags, stack, parentIdAt, childIdAt, tls) => {
  const { kernel, process, memory } = thread;
  const isThread = (flags & CLONE.thread) !== 0;
  if (flags & CLONE.namespaces) return kernel.gaps.refuse(process, 'namespaces', E.EPERM);
  if (!isThread && flags & (CLONE.files | CLONE.directory))
    return kernel.gaps.refuse(process, 'processes that share their descriptors or their directory', E.EINVAL);
  kernel.requireRoom();
  const real = thread.real.clone(flags, stack, tls);
  const child = kernel.addThread(isThread ? process : kernel.addProcess(process.directory), real, thread.name);
  if (!isThread) {
    fork(process, child.process);
    child.process.exitSignal = flags & 0xff;
    if (flags & CLONE.parent) child.process.parent = process.parent;
  }
  if (flags & CLONE.parentId) memory.put(parentIdAt, ints(child.id));
  if (flags & CLONE.pidFd)
    memory.put(parentIdAt, ints(process.descriptors.add(new ProcessHandle(child.process), { closesOnExec: true })));
  if (flags & CLONE.childId) child.memory.put(childIdAt, ints(child.id));
  if (flags & CLONE.clearId) child.clearsAt = childIdAt;
  if (!(flags & CLONE.vfork)) return child.id;
  const poll = () => (child.hasEnded || child.process.execs > 0 ? child.id : undefined);
  return kernel.scheduler.block(thread, { poll, restarts: 'never' });
};

const exitGroup: Call = ({ process }, code) => {
  endProcess(process, (code & 0xff) << 8);
  return BLOCKED;
};

/** Waits until one of the selected children has something to report, and passes that to `report`. */
function waitForChild(
  thread: Thread,
  selects: (child: Process) => boolean,
  options: number,
  report: (child: Process | null, status: number) => number,
): number {
  const { kernel, process } = thread;
  const statusOf = ({ status, change }: Process) => {
    if (status !== null) return options & WAIT.exited ? status : null;
    return options & (change === CONTINUED ? WAIT.continued : WAIT.stopped) ? change : null;
  };
  const poll = () => {
    const children = [...kernel.processes.values()].filter((each) => each.parent === process && selects(each));
    const child = children.find((each) => statusOf(each) !== null);
    if (child === undefined)
      return children.length === 0 ? E.ECHILD : options & WAIT.noHang ? report(null, 0) : undefined;
    const status = statusOf(child)!;
    if (!(options & WAIT.keep)) {
      child.change = null;
      if (child.status !== null) kernel.processes.delete(child.id);
    }
    return report(child, status);
  };
  return kernel.scheduler.block(thread, { poll, restarts: true });
}

export function processOfHandle(thread: Thread, fd: number): Process {
  const handle = thread.at(fd);
  return handle instanceof ProcessHandle ? handle.process : reject(E.EBADF);
}

/** The ID 0 stands for the caller. */
export function processWithId({ kernel, process }: Thread, id: number): Process {
  return (id | 0) === 0 ? process : (kernel.processes.get(id | 0) ?? reject(E.ESRCH));
}

const prctl: Call = (thread, option, argument) => {
  const { kernel, process, memory } = thread;
  switch (option | 0) {
    case 1: // PR_SET_PDEATHSIG
      process.deathSignal = argument | 0;
      return 0;
    case 2: // PR_GET_PDEATHSIG
      return memory.put(argument, ints(process.deathSignal));
    case 15: // PR_SET_NAME
      thread.name = memory.text(argument).slice(0, 15);
      return 0;
    case 16: // PR_GET_NAME
      return memory.put(argument, joined([bytesOf(thread.name)], 16));
    case 3: // PR_GET_DUMPABLE
      return 1;
    case 22: // PR_SET_SECCOMP
    case 36: // PR_SET_CHILD_SUBREAPER
      return kernel.gaps.refuseProbe(process, `the prctl option ${option | 0}`, E.EINVAL);
    case 23: // PR_CAPBSET_READ, with which programs count the capabilities
      return argument > LAST_CAPABILITY ? E.EINVAL : 1;
    default:
      // The other options concern core dumps, privileges, huge pages and the precision of timers.
      return 0;
  }
};

export const PROCESS_CALLS: Readonly<Record<string, Call>> = {
  clone,
  fork: (thread) => clone(thread, SIG.CHLD, 0, 0, 0, 0, 0),
  vfork: (thread) => clone(thread, CLONE.memory | CLONE.vfork | SIG.CHLD, 0, 0, 0, 0, 0),
  execve: (thread, path, argv, envp) => exec(thread, nodeAt(thread, CWD, path), thread.memory.text(path), argv, envp),
  execveat: (thread, base, path, argv, envp, flags) => {
    const node = nodeAt(thread, base, path, flags);
    return exec(thread, node, node.path, argv, envp);
  },
  exit: (thread, code) => {
    if (thread.process.threads.length === 1) return exitGroup(thread, code, 0, 0, 0, 0, 0);
    endThread(thread);
    return BLOCKED;
  },
  exit_group: exitGroup,
  wait4: (thread, given, statusAt, options, usageAt) => {
    const id = given | 0;
    const selects = (child: Process) =>
      id > 0 ? child.id === id : id === -1 || child.group === (-id || thread.process.group);
    return waitForChild(thread, selects, options | WAIT.exited, (child, status) =>
      child === null
        ? 0
        : thread.memory.offer(statusAt, ints(status)) + thread.memory.offer(usageAt, new Uint8Array(144)) + child.id,
    );
  },
  waitid: (thread, kind, given, infoAt, options, usageAt) => {
    const id = (kind | 0) === 3 ? processOfHandle(thread, given).id : given | 0;
    const selects = (child: Process) =>
      (kind | 0) === 0 || ((kind | 0) === 2 ? child.group === (id || thread.process.group) : child.id === id);
    return waitForChild(thread, selects, options, (child, status) => {
      thread.memory.offer(usageAt, new Uint8Array(144));
      return thread.memory.offer(infoAt, child === null ? new Uint8Array(28) : infoOf(childSignal(child, status)));
    });
  },
  pidfd_open: (thread, id, flags) =>
    addDescriptor(thread, new ProcessHandle(processWithId(thread, id)), flags | 0x80000),
  set_tid_address: (thread, address) => {
    thread.clearsAt = address;
    return thread.id;
  },
  prctl,
  getpid: ({ process }) => process.id,
  gettid: ({ id }) => id,
  getppid: ({ process }) => process.parent?.id ?? 1,
  getpgrp: ({ process }) => process.group,
  getpgid: (thread, id) => processWithId(thread, id).group,
  getsid: (thread, id) => processWithId(thread, id).session,
  setpgid: (thread, id, group) => {
    const target = processWithId(thread, id);
    if (target.session === target.id) return E.EPERM;
    target.group = group | 0 || target.id;
    return 0;
  },
  setsid: ({ process }) => {
    if (process.group === process.id) return E.EPERM;
    process.group = process.id;
    process.session = process.id;
    return process.id;
  },
};
