/**
 * Describes where the threads of a process wait. The native stack of an interpreter or of Go's scheduler says little, so
 * those runtimes print their own stacks. They do so in a fork of the process, whose system calls have no effect.
 */

import type { Wait } from '../../core/sim/process/programs.ts';
import { LimitExceeded } from '../os/errno.ts';
import { callersInGo, goroutinesIn, pythonFrameOf } from '../shared/printed-stacks.ts';
import * as C from './abi/constants.ts';
import { nameOfCall } from './calls/table.ts';
import { infoOf } from './kernel/signals.ts';
import type { Thread } from './kernel/tasks.ts';
import { type Delivery, type NativeFrame, STOP, type TracedThread } from './tracer.ts';

/** The calls whose first argument is a descriptor. */
const WAITS_ON_DESCRIPTOR = /^(p?read|p?write|accept|connect|send|recv|epoll_p?wait|f(data)?sync|flock|fcntl)/;
/** CPython's fault handler uses this function, which needs no lock. It has the first name from Python 3.15. */
const PYTHON_DUMPS = ['PyUnstable_DumpTracebackThreads', '_Py_DumpTracebackThreads'];
/** The most threads that Python 3.15 is asked to print. Earlier versions take no such argument, and print as many. */
const MOST_PYTHON_THREADS = 100;
/** Go prints all its goroutines for SIGSTKFLT, and a program cannot catch that signal. */
const GO_DUMP = C.SIGSTKFLT;
const STANDARD_ERROR = 2;
const MOST_CALLS = 1_000_000;
/** The default name of a thread in Python and Java. Its number would keep equal stacks from being counted together. */
const NUMBERED_THREAD = /^Thread-\d+( \(.*)?$/;
const FRAMES_OF_PLACE = 4;
const PYTHON = /^(lib)?python\d/;
/** The files of runtimes, whose native frames do not show the program that they run. */
const RUNTIME = /^((lib)?python\d|lib(jvm|java|jli|nio|node|uv)\.|(java|node|nodejs)$)/;
const GO_EXIT = /^(runtime\.exit|(os|syscall)\.Exit|log\.Fatal)/;
/** A static executable contains the functions with which the C library starts and ends it. */
const C_START_OR_EXIT = /^(_start|_?exit|_Exit|__run_exit_handlers|__libc_start_\w+)$/;
const C_LIBRARY = /^(libc|libpthread|libstdc\+\+|libgcc_s|ld-linux-x86-64)[.-]/;

/** @param threads the threads of one process */
export function waitsOf(threads: readonly Thread[]): readonly Wait[] {
  const python = pythonStacksOf(threads[0]!);
  const waits = threads.map((thread) => ({
    what: `thread of ${thread.name.replace(NUMBERED_THREAD, 'Thread')}`,
    reason: reasonOf(thread),
    frames: python.get(thread.real.threadPointer) ?? thread.real.stack().map(frameInWords),
  }));
  const goroutines = goroutinesOf(threads[0]!);
  return goroutines.length > 0 ? goroutines : waits;
}

/** Describes the system call that a thread is making. */
export function callOf(thread: Thread): Wait {
  const { real, name } = thread;
  const reason = nameOfCall(real.call[0]!);
  // The addresses in a program without symbols would tell a reader nothing.
  const own = real.stack().filter((frame) => isOwn(frame) && frame.name !== null);
  const interpreted = pythonStacksOf(thread).get(real.threadPointer);
  // A Python extension, such as a storage engine, has frames that the interpreter does not know.
  const inner = own.slice(
    0,
    Math.max(
      0,
      own.findIndex(({ file }) => PYTHON.test(file ?? '')),
    ),
  );
  const python = interpreted && [...inner.slice(0, FRAMES_OF_PLACE).map(frameInWords), ...interpreted];
  const frames =
    python ?? callersInGo(goroutinesOf(thread)) ?? own.filter((frame) => !isOfRuntime(frame)).map(frameInWords);
  return { what: `thread of ${name}`, reason, frames };
}

/** Returns the program's own frames in a thread that has ended its process. */
export function framesAtFailure({ real }: Thread, isSignal: boolean): readonly string[] {
  const stack = real.stack();
  // A handler may have reported the signal and raised it again.
  const frames = stack.slice(stack.findLastIndex((frame) => frame.isSignal) + 1);
  const own = frames.filter(isOwn);
  // The address at which a shell or an interpreter exits is of no use.
  return own.filter((frame) => isSignal || (frame.name !== null && !isOfRuntime(frame))).map(frameInWords);
}

/** Names the place of a thread by its innermost frames. The C library is left out, unless nothing else is known. */
export function placeInWords(stack: readonly NativeFrame[]): string {
  const own = stack.filter((frame) => isOwn(frame) && !frame.isSignal).slice(0, FRAMES_OF_PLACE);
  return (own.length > 0 ? own : stack.slice(0, 1)).map(frameInWords).join(', called by ');
}

function isOfRuntime({ file, name }: NativeFrame): boolean {
  return RUNTIME.test(file ?? '') || GO_EXIT.test(name ?? '');
}

function isOwn({ name, file }: NativeFrame): boolean {
  return !C_START_OR_EXIT.test(name ?? '') && !C_LIBRARY.test(file ?? '');
}

function frameInWords({ name, file, offset, isSignal }: NativeFrame): string {
  if (isSignal) return 'a signal handler that interrupted';
  if (name !== null) return file === null ? name : `${name} (${file})`;
  return file === null ? 'code without a file' : `${file}+0x${offset.toString(16)}`;
}

function reasonOf({ wait, real, process }: Thread): string | null {
  if (wait === null) return null;
  const [name, fd] = [nameOfCall(real.call[0]!), real.call[1]! | 0];
  const description = WAITS_ON_DESCRIPTOR.test(name) ? process.descriptors.find(fd) : undefined;
  return description === undefined ? name : `${name}(${fd}: ${description.label})`;
}

/** Returns the frames of each Python thread by its `pthread_t`, which in glibc is the thread pointer. */
function pythonStacksOf(thread: Thread): ReadonlyMap<number, readonly string[]> {
  const stacks = new Map<number, string[]>();
  const address = PYTHON_DUMPS.map((name) => thread.real.find(name)).find((found) => found !== null);
  if (address === undefined) return stacks;
  const lines = outputOfFork(thread, (fork) => {
    fork.startCall(address, [STANDARD_ERROR, 0, 0, MOST_PYTHON_THREADS]);
    return null;
  });
  let id = 0;
  for (const line of lines) {
    id = Number(/^(?:Current t|T)hread (0x\w+)/.exec(line)?.[1] ?? id);
    const frame = pythonFrameOf(line);
    if (frame !== null) stacks.getOrInsert(id, []).push(frame);
  }
  return stacks;
}

function goroutinesOf(thread: Thread): readonly Wait[] {
  const action = thread.process.actions.get(GO_DUMP);
  if (action === undefined || thread.real.find('.gopclntab') === null) return [];
  const info = infoOf({ number: GO_DUMP, code: C.SI_USER, sender: 1 });
  return goroutinesIn(outputOfFork(thread, () => ({ signal: GO_DUMP, action: action.bytes, info, mask: 0n })));
}

/**
 * Returns what a fork of the thread's process writes until it faults or exits.
 *
 * @param start prepares the fork, and returns a signal for it to handle, if any
 */
function outputOfFork({ real, kernel }: Thread, start: (fork: TracedThread) => Delivery | null): readonly string[] {
  const [clock, decoder] = [{ ...kernel.clock }, new TextDecoder()];
  let fork: TracedThread | undefined;
  let text = '';
  try {
    fork = real.clone(0, 0, 0);
    let stop = fork.resume(clock, start(fork));
    for (let calls = 0; calls < MOST_CALLS && (stop === STOP.call || stop === STOP.polls); calls += 1) {
      const [name, address, length] = [
        stop === STOP.call ? nameOfCall(fork.call[0]!) : '',
        fork.call[2]!,
        fork.call[3]!,
      ];
      if (name.startsWith('exit')) break;
      if (name === 'write') text += decoder.decode(fork.read(address, length) ?? undefined, { stream: true });
      fork.setResult(name === 'write' ? length : 0);
      stop = fork.resume(clock, null);
    }
  } catch (error) {
    if (!(error instanceof LimitExceeded)) throw error;
  } finally {
    fork?.kill();
  }
  return text.split('\n');
}
