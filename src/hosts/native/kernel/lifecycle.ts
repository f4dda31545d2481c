/** The end of threads and processes. */
import { attempt } from '../errno.js';
import { ints } from '../memory.js';
import { NEVER } from './scheduler.js';
import type { Signal } from './signals.js';
import type { Process, Thread } from './tasks.js';

const SIGCHLD = 17;
const [NO_CHILD_STOP, NO_CHILD_WAIT, IGNORE] = [1, 2, 1];
const CONTINUED = 0xffff;

/** Returns the SIGCHLD that describes a wait status. */
export function childSignal({ id }: Process, status: number): Signal {
  const signal = status & 0x7f;
  const [code, value] =
    status === CONTINUED ? [6, 18] : signal === 0x7f ? [5, status >> 8] : signal === 0 ? [1, status >> 8] : [2, signal];
  return { number: SIGCHLD, code, sender: id, value: [value] };
}

/** Reports that a process has stopped or continued. */
export function tellParent(process: Process, status: number): void {
  const { parent } = process;
  const { kernel } = process.threads[0]!;
  process.change = status;
  kernel.scheduler.hasChanged = true;
  if (parent !== null && !((parent.actions.get(SIGCHLD)?.flags ?? 0) & NO_CHILD_STOP))
    kernel.signal(parent, childSignal(process, status));
}

/** Ends a thread whose process goes on. */
export function endThread(thread: Thread): void {
  const { kernel, process, memory, clearsAt } = thread;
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
  for (const thread of process.threads) {
    if (thread !== kept) kernel.scheduler.remove(thread);
    kernel.futexes.abandon(thread);
  }
  if (kernel.failed[0]?.process !== process) real.kill();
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
  const action = parent?.actions.get(SIGCHLD);
  if (parent === null || action?.handler === IGNORE || (action?.flags ?? 0) & NO_CHILD_WAIT)
    kernel.processes.delete(process.id);
  if (parent !== null) kernel.signal(parent, { ...childSignal(process, status), number: process.exitSignal });
  kernel.onProcessEnd(process);
}
