/** Walks the stack of a stopped thread. */

import { basename } from 'node:path';
import type { NativeFrame } from '../../tracer.ts';
import { type Region, regionsOf } from '../tracing/address-space.ts';
import { get64 } from '../tracing/linux.ts';
import type { Ptrace } from '../tracing/ptrace.ts';
import { SHARED, SHARED_BYTES } from '../tracing/shared-pages.ts';
import type { FrameRules } from './call-frames.ts';
import { ElfFile } from './elf-file.ts';
import { readableName } from './symbol-names.ts';

const MOST_FRAMES = 64;
/** DWARF's numbers for the frame pointer, the stack pointer and the return address. */
const [BP, SP, IP] = [6, 7, 16];
/** The index of each DWARF register in `user_regs_struct`, and in the `ucontext_t` of a signal handler. */
const IN_THREAD = [10, 12, 11, 5, 13, 14, 4, 19, 9, 8, 7, 6, 3, 2, 1, 0, 16];
const IN_CONTEXT = [18, 17, 19, 16, 14, 13, 15, 20, 5, 6, 7, 8, 9, 10, 11, 12, 21];
/** The rules for code without tables, which holds if it keeps a frame pointer, as Go and most JIT compilers do. */
const FRAME_POINTER: FrameRules = {
  register: BP,
  offset: 16,
  saved: new Map([
    [IP, -8],
    [BP, -16],
  ]),
  isSignal: false,
};
/** The rules for code that keeps nothing on the stack but its return address. */
const NO_FRAME: FrameRules = { register: SP, offset: 8, saved: new Map([[IP, -8]]), isSignal: false };

type Registers = readonly (number | null)[];

/** The executable and the libraries of a process. */
export class LoadedCode {
  private readonly pid: number;
  private readonly regions: readonly Region[];
  private readonly files = new Map<string, ElfFile | null>();

  constructor(pid: number) {
    this.pid = pid;
    this.regions = regionsOf(pid).filter(({ permissions }) => permissions[2] === 'x');
  }

  private fileOf({ path }: Region): ElfFile | null {
    // An executable in the simulated file system has no real path. A library in it cannot be read at all.
    const isExecutable = isInMemory(path) && path === this.regions[0]!.path;
    if (!this.files.has(path))
      this.files.set(path, path.startsWith('/') ? ElfFile.open(isExecutable ? `/proc/${this.pid}/exe` : path) : null);
    return this.files.get(path)!;
  }

  /** Returns null if the address holds no code. */
  at(address: number): { readonly frame: NativeFrame; readonly rules: FrameRules } | null {
    const region = this.regions.find(({ start, end }) => address >= start && address < end);
    if (region === undefined) return null;
    const [file, offset] = [this.fileOf(region), address - region.start + region.offset];
    const inFile = file?.addressAt(offset) ?? null;
    const rules = (inFile !== null && file!.callFrames?.rulesAt(inFile)) || FRAME_POINTER;
    const symbol = inFile === null ? null : file!.nameAt(inFile);
    const name = symbol && readableName(symbol);
    const title = region.path.startsWith('/') && !isInMemory(region.path) ? basename(region.path) : null;
    return { frame: { name, file: title, offset: inFile ?? offset, isSignal: rules.isSignal }, rules };
  }

  /** Returns the address of a function or a section in the first file that has it. */
  find(name: string): number | null {
    for (const region of this.regions) {
      const [file, last] = [this.fileOf(region), region.end - region.start + region.offset - 1];
      const address = file?.find(name) ?? null;
      if (address === null) continue;
      // A mapping is rounded to pages, so its first bytes may belong to another segment.
      for (let offset = Math.min(last, region.offset + 4095); offset >= region.offset; offset -= 1) {
        const inFile = file!.addressAt(offset);
        if (inFile !== null) return address - inFile + region.start + offset - region.offset;
      }
    }
    return null;
  }
}

export function isInMemory(path: string): boolean {
  return path.startsWith('/memfd:');
}

/** @param saved the thread's `user_regs_struct` */
export function backtrace(thread: Ptrace, saved: Int32Array): readonly NativeFrame[] {
  const code = new LoadedCode(thread.pid);
  const frames: NativeFrame[] = [];
  let registers: Registers = IN_THREAD.map((index) => get64(saved, index));
  // The virtual clock is not the program's code. Its functions have no tables, and do not use the stack.
  while (registers[IP]! >= SHARED && registers[IP]! < SHARED + SHARED_BYTES)
    registers = callerOf(thread, registers, NO_FRAME) ?? registers.map(() => null);
  while (frames.length < MOST_FRAMES && registers[IP] !== null && registers[SP] !== null) {
    // A return address follows its call, and may already belong to the next function.
    const isReturn = frames.length > 0 && !frames.at(-1)!.isSignal;
    const found = code.at(registers[IP]! - Number(isReturn));
    if (found === null && isReturn) break;
    frames.push(found?.frame ?? { name: null, file: null, offset: registers[IP]!, isSignal: false });
    // After a call through a bad pointer, the return address is still on top of the stack.
    const rules = found?.rules ?? NO_FRAME;
    const caller = callerOf(thread, registers, rules);
    if (caller === null) break;
    registers = caller;
  }
  return frames;
}

function callerOf(thread: Ptrace, registers: Registers, rules: FrameRules): Registers | null {
  const sp = registers[SP]!;
  if (rules.isSignal) return IN_CONTEXT.map((index) => thread.readWord(sp + 8 * index));
  if (rules.register === null) return callerOf(thread, registers, FRAME_POINTER);
  const base = (registers[rules.register] ?? 0) + rules.offset;
  if (base <= sp || !Number.isSafeInteger(base)) return null;
  return registers.map((value, register) => {
    const offset = rules.saved.get(register);
    if (register === SP) return base;
    if (offset === undefined) return register === IP ? null : value;
    return offset === null ? null : thread.readWord(base + offset);
  });
}
