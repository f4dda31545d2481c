/** The end of threads and processes. */

import { assert } from '../../../core/base/assert.ts';
import * as C from '../abi/constants.ts';
import { CONTINUED, exitCodeOf, fatalSignalOf, isStop } from '../abi/wait-status.ts';
import { attempt } from '../errno.ts';
import { ints } from '../memory.ts';
import { NEVER } from './scheduler.ts';
import type { Signal } from './signals.ts';
import type { Process, Thread } from './tasks.ts';

/** Returns the C.SIGCHLD that describes a wait status. */
export function childSignal({ id }: Process, status: number): Signal {
  const signal = (code: number, value: number) => ({ number: C.SIGCHLD, code, sender: id, value: ints(value) });
  if (status === CONTINUED) return signal(C.CLD_CONTINUED, C.SIGCONT);
  if (isStop(status)) return signal(C.CLD_STOPPED, exitCodeOf(status));
  return fatalSignalOf(status) === 0
    ? signal(C.CLD_EXITED, exitCodeOf(status))
    : signal(C.CLD_KILLED, fatalSignalOf(status));
}

/** Reports that a process has stopped or continued. */
export function tellParent(process: Process, status: number): void {
  const { parent } = process;
  const { kernel } = process.threads[0]!;
  process.change = status;
  kernel.scheduler.hasChanged = true;
  if (parent !== null && !((parent.actions.get(C.SIGCHLD)?.flags ?? 0) & C.SA_NOCLDSTOP))
    kernel.signal(parent, childSignal(process, status));
}

/** Ends a thread whose process goes on. */
export function endThread(thread: Thread): void {
  const { kernel, process, memory, clearsAt } = thread;
  assert(process.threads.length > 1, 'the last thread ends with its process');
  kernel.scheduler.remove(thread);
  kernel.futexes.abandon(thread);
  if (clearsAt !== 0) attempt(() => memory.put(clearsAt, ints(0)));
  kernel.futexes.wake(kernel.futexes.keyOf(thread, clearsAt, false), 1);
  process.threads = process.threads.filter((each) => each !== thread);
  thread.real.exit();
}

/** Ends the program that a process runs, with all its threads except `kept`, which goes on in another program. */
export function endProgram(process: Process, kept: Thread | null): void {
  const { kernel, real } = process.threads[0]!;
  // Linux waits for the requests in flight before it frees their buffers.
  process.aioWork.finish(kernel);
  for (const thread of process.threads) {
    if (thread !== kept) kernel.scheduler.remove(thread);
    kernel.futexes.abandon(thread);
  }
  if (kernel.failed[0]?.process !== process) real.kill();
  real.shared.removeUser();
  process.aioContexts.clear();
  kernel.scheduler.hasChanged = true;
}

export function endProcess(process: Process, status: number): void {
  const { kernel } = process.threads[0]!;
  const { parent } = process;
  process.status = status;
  if (status !== 0 && kernel.failed.length === 0 && kernel.parts.endsNode(process)) {
    const { current } = kernel.scheduler;
    kernel.failed = process.threads.toSorted((a, b) => Number(b === current) - Number(a === current));
  }
  endProgram(process, null);
  for (const timer of process.timers.values()) kernel.scheduler.setTimer(timer, NEVER, 0);
  kernel.locks.release(process);
  process.descriptors.closeAll();
  for (const child of [...kernel.processes.values()]) {
    if (child.parent !== process) continue;
    child.parent = null;
    if (child.status !== null) kernel.processes.delete(child.id);
    else kernel.signal(child, { number: child.deathSignal, code: 0, sender: process.id });
  }
  const action = parent?.actions.get(C.SIGCHLD);
  if (parent === null || action?.handler === C.SIG_IGN || (action?.flags ?? 0) & C.SA_NOCLDWAIT)
    kernel.processes.delete(process.id);
  if (parent !== null) kernel.signal(parent, { ...childSignal(process, status), number: process.exitSignal });
  kernel.onProcessEnd(process);
}
