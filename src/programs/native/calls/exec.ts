import { textOf } from '../../os/data.ts';
import * as C from '../abi/constants.ts';
import { ElfHeader } from '../abi/structs.ts';
import { E, reject } from '../errno.ts';
import { type FileNode, modeOf, typeOf } from '../files/nodes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { endProgram } from '../kernel/lifecycle.ts';
import { NEVER } from '../kernel/scheduler.ts';
import type { Caller, Process, Thread } from '../kernel/tasks.ts';
import { bytesOf, Memory } from '../memory.ts';
import type { TracedThread } from '../tracer.ts';
import { NAME_BYTES } from './prctl.ts';

/** Linux reads this much of a script's first line, and follows this many interpreters. */
const [HEADER_BYTES, MOST_INTERPRETERS] = [256, 4];
const AT_RANDOM_BYTES = 16;

export interface Command {
  readonly node: FileNode;
  /** The path as the program gave it, which an interpreter receives. */
  readonly path: string;
  readonly args: readonly string[];
  readonly variables: readonly string[];
}

function headerOf({ parts }: Kernel, node: FileNode): string {
  if (typeOf(node) !== C.S_IFREG || !(modeOf(node) & (C.S_IXUSR | C.S_IXGRP | C.S_IXOTH))) reject(E.EACCES);
  if (node.type === 'virtual') return textOf(parts.software.read(node.path, 0, HEADER_BYTES));
  const bytes = new Uint8Array(HEADER_BYTES);
  return node.type === 'file' ? textOf(bytes.subarray(0, parts.storage.read(node, 0, bytes))) : '';
}

/** Starts a real process for a command, and makes it the program of `process`. Fails without any change. */
export function launch(caller: Caller, command: Command, depth = 0): TracedThread {
  const { kernel, process } = caller;
  const { node, path, args, variables } = command;
  const header = headerOf(kernel, node);
  if (node.type === 'virtual') kernel.parts.onLoad(node.path);
  const [, interpreter, argument] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*?)[ \t]*(?:\n|$)/.exec(header) ?? [];
  if (interpreter !== undefined) {
    if (depth === MOST_INTERPRETERS) reject(E.ELOOP);
    const found = kernel.files.lookUp(caller, process.directory, interpreter);
    const words = [interpreter, ...(argument ? [argument] : []), path, ...args.slice(1)];
    return launch(caller, { node: found, path: interpreter, args: words, variables }, depth + 1);
  }
  if (!header.startsWith('\x7fELF')) reject(E.ENOEXEC);
  const { e_ident, e_machine } = ElfHeader.decode(bytesOf(header));
  if (e_ident[C.EI_CLASS] !== C.ELFCLASS64 || e_machine !== C.EM_X86_64)
    reject(kernel.gaps.refuse(process, `${path}, which is not an x86-64 program`, E.ENOEXEC));
  const executable =
    node.type === 'file' ? kernel.mappings.mirror(node, false) : (node as { realPath: string }).realPath;
  const real = kernel.parts.tracer.launch({
    executable,
    args: args.length > 0 ? args : [''],
    variables,
    random: kernel.randomBytes(AT_RANDOM_BYTES),
  });
  if (typeof real === 'number') return reject(real);
  Object.assign(process, { executable: node, args, variables, execs: process.execs + 1 } satisfies Partial<Process>);
  real.shared.addUser();
  return real;
}

export function threadNameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1).slice(0, NAME_BYTES - 1);
}

/** The new program gets a new real process, which also ends the sharing of memory that vfork has begun. */
export function exec(thread: Thread, node: FileNode, path: string, argv: number, envp: number): number {
  const { kernel, process, memory } = thread;
  const real = launch(thread, { node, path, args: memory.texts(argv), variables: memory.texts(envp) });
  real.mask = thread.real.mask;
  endProgram(process, thread);
  process.threads = [thread];
  Object.assign(thread, {
    real,
    memory: new Memory(real),
    id: process.id,
    name: threadNameOf(path),
    clearsAt: 0,
  } satisfies Partial<Thread>);
  process.actions = new Map([...process.actions].filter(([, { handler }]) => handler === C.SIG_IGN));
  for (const [id, timer] of process.timers)
    if (id >= 0 && process.timers.delete(id)) kernel.scheduler.setTimer(timer, NEVER, 0);
  process.descriptors.exec();
  return 0;
}
