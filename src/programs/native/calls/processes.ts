import * as C from '../abi/constants.ts';
import { Rusage, Siginfo } from '../abi/structs.ts';
import { CONTINUED, exitedWith } from '../abi/wait-status.ts';
import { ProcessHandle } from '../descriptions/notifications.ts';
import { E, reject } from '../errno.ts';
import { childSignal, endProcess, endThread } from '../kernel/lifecycle.ts';
import { BLOCKED } from '../kernel/scheduler.ts';
import { infoOf } from '../kernel/signals.ts';
import type { Process, Thread } from '../kernel/tasks.ts';
import { INIT_ID } from '../limits.ts';
import { ints } from '../memory.ts';
import { allFlags, allValues, anyOf, type Declarations, int, pointer, syscall } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';
import { exec } from './exec.ts';
import { nodeAt } from './paths.ts';
import { PRCTL } from './prctl.ts';

function fork(parent: Process, child: Process): void {
  const { group, session, umask, executable, args, variables } = parent;
  Object.assign(child, { group, session, umask, executable, args, variables } satisfies Partial<Process>);
  child.parent = parent;
  child.descriptors = parent.descriptors.fork();
  child.actions = new Map(parent.actions);
  child.limits = new Map(parent.limits);
  child.settings = new Map(parent.settings);
}

function clone(
  thread: Thread,
  flags: number,
  stack: number,
  parentIdAt: number,
  childIdAt: number,
  tls: number,
): number {
  const { kernel, process, memory } = thread;
  const isThread = (flags & C.CLONE_THREAD) !== 0;
  if (!isThread && flags & (C.CLONE_FILES | C.CLONE_FS))
    return kernel.gaps.refuse(process, 'processes that share their descriptors or their directory', E.EINVAL);
  kernel.requireRoom();
  const real = thread.real.clone(flags, stack, tls);
  const child = kernel.addThread(isThread ? process : kernel.addProcess(process.directory), real, thread.name);
  Object.assign(child.scheduling, thread.scheduling);
  if (!isThread) {
    real.shared.addUser();
    fork(process, child.process);
    child.process.exitSignal = flags & C.CSIGNAL;
    if (flags & C.CLONE_PARENT) child.process.parent = process.parent;
  }
  if (flags & C.CLONE_PARENT_SETTID) memory.put(parentIdAt, ints(child.id));
  if (flags & C.CLONE_PIDFD)
    memory.put(parentIdAt, ints(process.descriptors.add(new ProcessHandle(child.process), { closesOnExec: true })));
  if (flags & C.CLONE_CHILD_SETTID) child.memory.put(childIdAt, ints(child.id));
  if (flags & C.CLONE_CHILD_CLEARTID) child.clearsAt = childIdAt;
  if (!(flags & C.CLONE_VFORK)) return child.id;
  const poll = () => (child.hasEnded || child.process.execs > 0 ? child.id : undefined);
  return kernel.scheduler.block(thread, { poll, restarts: 'never' });
}

function exitGroup({ process }: Thread, code: number): number {
  endProcess(process, exitedWith(code));
  return BLOCKED;
}

/** Waits until one of the selected children has something to report, and passes that to `report`. */
function waitForChild(
  thread: Thread,
  selects: (child: Process) => boolean,
  options: number,
  report: (child: Process | null, status: number) => number,
): number {
  const { kernel, process } = thread;
  const statusOf = ({ status, change }: Process) => {
    if (status !== null) return options & C.WEXITED ? status : null;
    return options & (change === CONTINUED ? C.WCONTINUED : C.WSTOPPED) ? change : null;
  };
  const poll = () => {
    const children = [...kernel.processes.values()].filter((each) => each.parent === process && selects(each));
    const child = children.find((each) => statusOf(each) !== null);
    if (child === undefined)
      return children.length === 0 ? E.ECHILD : options & C.WNOHANG ? report(null, 0) : undefined;
    const status = statusOf(child)!;
    if (!(options & C.WNOWAIT)) {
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
  return id === 0 ? process : (kernel.processes.get(id) ?? reject(E.ESRCH));
}

function wait4(thread: Thread, pid: number, wstatus: number, options: number, rusage: number): number {
  const { memory, process } = thread;
  return waitForChild(
    thread,
    (child) => isSelectedBy(pid, process, child),
    options | C.WEXITED,
    (child, status) => {
      if (child === null) return 0;
      memory.offer(wstatus, ints(status));
      memory.offer(rusage, Rusage.encode({}));
      return child.id;
    },
  );
}

/** Interprets the `pid` of kill(2) and wait4(2): one process, every other process, the caller's group or another group. */
export function isSelectedBy(pid: number, caller: Process, candidate: Process): boolean {
  if (pid > 0) return candidate.id === pid;
  return pid === -1 ? candidate !== caller : candidate.group === (-pid || caller.group);
}

function waitid(thread: Thread, idtype: number, id: number, infop: number, options: number, rusage: number): number {
  const { memory, process } = thread;
  if (!(options & (C.WEXITED | C.WSTOPPED | C.WCONTINUED))) return E.EINVAL;
  const pid = idtype === C.P_PIDFD ? processOfHandle(thread, id).id : id;
  const selects = (child: Process) =>
    idtype === C.P_ALL || (idtype === C.P_PGID ? child.group === (id || process.group) : child.id === pid);
  return waitForChild(thread, selects, options, (child, status) => {
    memory.offer(rusage, Rusage.encode({}));
    return memory.offer(infop, child === null ? Siginfo.encode({}) : infoOf(childSignal(child, status)));
  });
}

function exit(thread: Thread, status: number): number {
  if (thread.process.threads.length === 1) return exitGroup(thread, status);
  endThread(thread);
  return BLOCKED;
}

function execveat(thread: Thread, dirfd: number, pathname: number, argv: number, envp: number, flags: number): number {
  const node = nodeAt(thread, dirfd, pathname, flags);
  return exec(thread, node, node.path, argv, envp);
}

function setpgid(thread: Thread, pid: number, pgid: number): number {
  if (pgid < 0) return E.EINVAL;
  const target = processWithId(thread, pid);
  if (target.session === target.id) return E.EPERM;
  target.group = pgid || target.id;
  return 0;
}

function setsid({ process }: Thread): number {
  if (process.group === process.id) return E.EPERM;
  process.group = process.id;
  process.session = process.id;
  return process.id;
}

const NO_TRACING = 'no program can trace another';
const CLONE_FLAGS = anyOf({
  implemented: [
    'CSIGNAL',
    'CLONE_VM',
    'CLONE_FS',
    'CLONE_FILES',
    'CLONE_SIGHAND',
    'CLONE_PIDFD',
    'CLONE_VFORK',
    'CLONE_PARENT',
    'CLONE_THREAD',
    'CLONE_SYSVSEM',
    'CLONE_SETTLS',
    'CLONE_PARENT_SETTID',
    'CLONE_CHILD_SETTID',
    'CLONE_CHILD_CLEARTID',
  ],
  ignored: { CLONE_PTRACE: NO_TRACING, CLONE_UNTRACED: NO_TRACING, CLONE_IO: 'it only affects performance' },
  missing: [
    'CLONE_NEWNS',
    'CLONE_NEWCGROUP',
    'CLONE_NEWUTS',
    'CLONE_NEWIPC',
    'CLONE_NEWUSER',
    'CLONE_NEWPID',
    'CLONE_NEWNET',
  ],
  others: 'ignored',
  error: E.EPERM,
});
const EVERY_CHILD = 'every child can be awaited';
const WAIT_SUPPORT = {
  ignored: { __WALL: EVERY_CHILD, __WCLONE: EVERY_CHILD },
  missing: ['__WNOTHREAD'],
  others: 'invalid',
} as const;
const WAIT4_OPTIONS = anyOf({ ...WAIT_SUPPORT, implemented: ['WNOHANG', 'WUNTRACED', 'WCONTINUED'] });
const WAITID_OPTIONS = anyOf({
  ...WAIT_SUPPORT,
  implemented: ['WNOHANG', 'WEXITED', 'WSTOPPED', 'WCONTINUED', 'WNOWAIT'],
});
const NO_USAGE = "A child's use of resources is zero.";

export const PROCESS_CALLS: Declarations = {
  clone: syscall(
    { flags: CLONE_FLAGS, stack: pointer, parent_tid: pointer, child_tid: pointer, tls: pointer },
    clone,
    'CLONE_FS or CLONE_FILES without CLONE_THREAD is a gap.',
  ),
  fork: syscall({}, (thread) => clone(thread, C.SIGCHLD, 0, 0, 0, 0)),
  vfork: syscall({}, (thread) => clone(thread, C.CLONE_VM | C.CLONE_VFORK | C.SIGCHLD, 0, 0, 0, 0)),
  execve: syscall({ pathname: pointer, argv: pointer, envp: pointer }, (thread, pathname, argv, envp) =>
    exec(thread, nodeAt(thread, C.AT_FDCWD, pathname), thread.memory.text(pathname), argv, envp),
  ),
  execveat: syscall(
    {
      dirfd: int,
      pathname: pointer,
      argv: pointer,
      envp: pointer,
      flags: allFlags('AT_EMPTY_PATH', 'AT_SYMLINK_NOFOLLOW'),
    },
    execveat,
  ),
  exit: syscall({ status: int }, exit),
  exit_group: syscall({ status: int }, exitGroup),
  wait4: syscall({ pid: int, wstatus: pointer, options: WAIT4_OPTIONS, rusage: pointer }, wait4, NO_USAGE),
  waitid: syscall(
    {
      idtype: allValues('P_ALL', 'P_PID', 'P_PGID', 'P_PIDFD'),
      id: int,
      infop: pointer,
      options: WAITID_OPTIONS,
      rusage: pointer,
    },
    waitid,
    NO_USAGE,
  ),
  pidfd_open: syscall({ pid: int, flags: allFlags('O_NONBLOCK') }, (thread, pid, flags) =>
    pid <= 0 ? E.EINVAL : addDescriptor(thread, new ProcessHandle(processWithId(thread, pid)), flags | C.O_CLOEXEC),
  ),
  set_tid_address: syscall({ tidptr: pointer }, (thread, tidptr) => {
    thread.clearsAt = tidptr;
    return thread.id;
  }),
  prctl: PRCTL,
  getpid: syscall({}, ({ process }) => process.id),
  gettid: syscall({}, ({ id }) => id),
  getppid: syscall({}, ({ process }) => process.parent?.id ?? INIT_ID),
  getpgrp: syscall({}, ({ process }) => process.group),
  getpgid: syscall({ pid: int }, (thread, pid) => processWithId(thread, pid).group),
  getsid: syscall({ pid: int }, (thread, pid) => processWithId(thread, pid).session),
  setpgid: syscall({ pid: int, pgid: int }, setpgid),
  setsid: syscall({}, setsid),
};
