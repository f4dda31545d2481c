/** The calls of sched(7). A thread's settings are checked and stored, but only the seed decides which thread runs. */

import * as C from '../abi/constants.ts';
import { E, reject } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { INIT_ID } from '../limits.ts';
import { bytesOfSet, ints, joined, LONG_BYTES, viewOf } from '../memory.ts';
import { type Declarations, int, oneOf, pointer, syscall, uint, withoutEffect } from './declaration.ts';

const NICE = { least: -20, most: 19 };
const REAL_TIME_PRIORITY = { least: 1, most: 99 };
/** A thread that keeps yielding waits for something, so each further call stands for several. */
const YIELD_NS = { perRepeat: 500, most: 100_000 };

const isRealTime = (policy: number) => policy === C.SCHED_FIFO || policy === C.SCHED_RR;

/** The ID 0 stands for the caller. */
export function threadWithId(thread: Thread, id: number): Thread {
  return id === 0 ? thread : (thread.kernel.threads.find((each) => each.id === id) ?? reject(E.ESRCH));
}

/** The calls on policies treat a negative ID as invalid instead of unknown. Init belongs to another user. */
function settingsOf(thread: Thread, pid: number): Thread['scheduling'] {
  if (pid === INIT_ID) return reject(E.EPERM);
  return pid < 0 ? reject(E.EINVAL) : threadWithId(thread, pid).scheduling;
}

function setpriority(thread: Thread, _which: number, who: number, prio: number): number {
  threadWithId(thread, who).scheduling.nice = Math.min(Math.max(prio, NICE.least), NICE.most);
  return 0;
}

function setscheduler(thread: Thread, pid: number, policy: number, param: number): number {
  const settings = settingsOf(thread, pid);
  const priority = thread.memory.int(param || reject(E.EINVAL));
  const { least, most } = isRealTime(policy & ~C.SCHED_RESET_ON_FORK) ? REAL_TIME_PRIORITY : { least: 0, most: 0 };
  if (priority < least || priority > most) return E.EINVAL;
  settings.policy = policy;
  settings.priority = priority;
  return 0;
}

function everyCpu({ kernel }: Thread): bigint {
  return (1n << BigInt(kernel.parts.cpus)) - 1n;
}

function getaffinity(thread: Thread, pid: number, cpusetsize: number, mask: number): number {
  if (cpusetsize === 0 || cpusetsize % LONG_BYTES !== 0) return E.EINVAL;
  thread.memory.put(mask, bytesOfSet(threadWithId(thread, pid).scheduling.cpus ?? everyCpu(thread)));
  return LONG_BYTES;
}

function setaffinity(thread: Thread, pid: number, cpusetsize: number, mask: number): number {
  const { scheduling } = threadWithId(thread, pid);
  const bytes = joined([thread.memory.peek(mask, Math.min(cpusetsize, LONG_BYTES))], LONG_BYTES);
  const cpus = viewOf(bytes).getBigUint64(0, true) & everyCpu(thread);
  if (cpus === 0n) return thread.kernel.gaps.refuseProbe(thread.process, "a processor beyond 'cpus'", E.EINVAL);
  scheduling.cpus = cpus;
  return 0;
}

const ONLY_STORED = 'The setting can be read back, but does not affect which thread runs.';
const WHICH = oneOf({ implemented: ['PRIO_PROCESS'], missing: ['PRIO_PGRP', 'PRIO_USER'], others: 'invalid' });
const POLICY = oneOf({
  implemented: ['SCHED_OTHER', 'SCHED_FIFO', 'SCHED_RR', 'SCHED_BATCH', 'SCHED_IDLE'],
  modifiers: ['SCHED_RESET_ON_FORK'],
  missing: ['SCHED_DEADLINE'],
  others: 'invalid',
});

export const SCHEDULING_CALLS: Declarations = {
  // The C library subtracts the result from NZERO, so that it cannot look like an error.
  getpriority: syscall(
    { which: WHICH, who: int },
    (thread, _which, who) => C.NZERO - threadWithId(thread, who).scheduling.nice,
  ),
  setpriority: syscall({ which: WHICH, who: int, prio: int }, setpriority, ONLY_STORED),
  sched_getscheduler: syscall({ pid: int }, (thread, pid) => settingsOf(thread, pid).policy),
  sched_setscheduler: syscall({ pid: int, policy: POLICY, param: pointer }, setscheduler, ONLY_STORED),
  sched_getparam: syscall({ pid: int, param: pointer }, (thread, pid, param) =>
    thread.memory.put(param, ints(settingsOf(thread, pid).priority)),
  ),
  sched_setparam: syscall(
    { pid: int, param: pointer },
    (thread, pid, param) => setscheduler(thread, pid, settingsOf(thread, pid).policy, param),
    ONLY_STORED,
  ),
  sched_setattr: withoutEffect('the seed decides which thread runs'),
  sched_get_priority_min: syscall({ policy: POLICY }, (_thread, policy) =>
    isRealTime(policy) ? REAL_TIME_PRIORITY.least : 0,
  ),
  sched_get_priority_max: syscall({ policy: POLICY }, (_thread, policy) =>
    isRealTime(policy) ? REAL_TIME_PRIORITY.most : 0,
  ),
  sched_getaffinity: syscall({ pid: int, cpusetsize: uint, mask: pointer }, getaffinity),
  sched_setaffinity: syscall({ pid: int, cpusetsize: uint, mask: pointer }, setaffinity, ONLY_STORED),
  sched_yield: syscall({}, ({ kernel, repeats }) => {
    kernel.clock.ns += Math.min(YIELD_NS.most, YIELD_NS.perRepeat * repeats);
    kernel.scheduler.isYielding = true;
    return 0;
  }),
  getcpu: syscall(
    { cpu: pointer, node: pointer },
    ({ memory }, cpu, node) => {
      memory.offer(cpu, ints(0));
      return memory.offer(node, ints(0));
    },
    'Every thread runs on processor 0.',
  ),
  ioprio_get: withoutEffect('the disk has no priorities'),
  ioprio_set: withoutEffect('the disk has no priorities'),
};
