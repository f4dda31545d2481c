/**
 * Where personality(ADDR_NO_RANDOMIZE) is refused, gives a program the addresses that it would have had with that call.
 *
 * Before the first instruction, only two registers and the top of the stack hold addresses, so everything that Linux has
 * loaded can still be moved. Later mappings get their addresses from placement.ts.
 */

import * as C from '../../abi/constants.ts';
import { ElfHeader, ElfSegment, PrctlMmMap } from '../../abi/structs.ts';
import { PAGE, type Region, regionsOf } from './address-space.ts';
import { SYS } from './linux.ts';
import { type Inject, MAPPINGS_END, roundedDown } from './placement.ts';
import type { Ptrace } from './ptrace.ts';
import { SHARED, SHARED_BYTES } from './shared-pages.ts';

/** Where Linux puts the stack and a position-independent program if it does not randomise. */
const STACK_END = 0x7ffffffff000;
const PROGRAM = 0x555555554000;
const WORD = 8;
const STACK_ALIGNMENT = 16;
/** The entries of the auxiliary vector that hold addresses. */
const ADDRESSES = [C.AT_PHDR, C.AT_BASE, C.AT_ENTRY, C.AT_PLATFORM, C.AT_RANDOM, C.AT_EXECFN, C.AT_SYSINFO_EHDR];

const wordAt = (bytes: Buffer, at: number) => Number(bytes.readBigUInt64LE(at));

export class Layout {
  private readonly thread: Ptrace;
  private readonly moves: (Region & { readonly by: number })[] = [];
  private readonly heap: number;
  /** The used part of the stack, its address, and the offset of the auxiliary vector in it. */
  private readonly stack: Buffer;
  private readonly stackPointer: number;
  private readonly vectorAt: number;
  private readonly auxiliary = new Map<number, number>();

  constructor(thread: Ptrace, stackPointer: number) {
    const regions = regionsOf(thread.pid);
    const holding = (address: number) => regions.find(({ start, end }) => address >= start && address < end)!;
    const stack = Buffer.from(thread.read(stackPointer, holding(stackPointer).end - stackPointer)!);
    // The stack holds argc, argv, the environment and the auxiliary vector. Each list ends with a zero.
    let at = WORD * (wordAt(stack, 0) + 2);
    while (wordAt(stack, at) !== 0) at += WORD;
    this.thread = thread;
    this.stack = stack;
    this.stackPointer = stackPointer;
    this.vectorAt = at + WORD;
    for (at += WORD; wordAt(stack, at) !== 0; at += 2 * WORD)
      this.auxiliary.set(wordAt(stack, at), wordAt(stack, at + WORD));

    const move = (group: readonly Region[], by: number) => this.moves.push(...group.map((each) => ({ ...each, by })));
    let top = MAPPINGS_END;
    const putOnTop = (group: readonly Region[], alignment = PAGE) => {
      if (group.length === 0) return;
      top = roundedDown(top - (group.at(-1)!.end - group[0]!.start), alignment);
      move(group, top - group[0]!.start);
    };
    const { path } = holding(this.auxiliary.get(C.AT_ENTRY)!);
    const { start } = regions.find((each) => each.path === path)!;
    const { isFixed, alignment, size } = this.imageAt(start);
    const loaded = regions.filter((each) => !/^\[(v|stack)/.test(each.path));
    const program = loaded.filter((each) => each.start >= start && each.start < start + size);
    const isOwnInterpreter = !isFixed && this.auxiliary.get(C.AT_BASE) === 0;
    if (isOwnInterpreter) putOnTop(program, alignment);
    else move(program, isFixed ? 0 : roundedDown(PROGRAM, alignment) - start);
    this.heap = isOwnInterpreter ? PROGRAM + PAGE : this.moved(program.at(-1)!.end - 1) + 1;
    putOnTop(loaded.filter((each) => !program.includes(each)));
    putOnTop(regions.filter((each) => each.path.startsWith('[v')));
    move([holding(stackPointer)], STACK_END - holding(stackPointer).end);
  }

  private imageAt(start: number): { isFixed: boolean; alignment: number; size: number } {
    const header = ElfHeader.decode(this.thread.read(start, ElfHeader.size)!);
    const table = this.thread.read(this.auxiliary.get(C.AT_PHDR)!, header.e_phnum * ElfSegment.size)!;
    const segments = Array.from({ length: header.e_phnum }, (_, index) =>
      ElfSegment.decode(table, index * ElfSegment.size),
    );
    const loaded = segments.filter(({ p_type }) => p_type === C.PT_LOAD);
    const low = Math.min(...loaded.map(({ p_vaddr }) => roundedDown(p_vaddr, PAGE)));
    const high = Math.max(...loaded.map(({ p_vaddr, p_memsz }) => p_vaddr + p_memsz));
    const alignment = Math.max(PAGE, ...loaded.map(({ p_align }) => p_align));
    return { isFixed: header.e_type === C.ET_EXEC, alignment, size: high - low };
  }

  /** Whether Linux happened to put something where another thing must go. The program must then be started again. */
  get collides(): boolean {
    const targets = [...this.moves.filter(({ by }) => by !== 0), { start: 0, end: SHARED_BYTES, by: SHARED }];
    return targets.some(({ start, end, by }) =>
      this.moves.some((each) => each.start < end + by && each.end > start + by),
    );
  }

  moved(address: number): number {
    return address + (this.moves.find(({ start, end }) => address >= start && address < end)?.by ?? 0);
  }

  /** Returns the new stack pointer, or null if Linux has refused a step. */
  apply(inject: Inject, scratch: (bytes: Uint8Array) => number): number | null {
    const { stack, stackPointer, vectorAt, auxiliary, heap } = this;
    for (const { start, end, by } of this.moves)
      if (
        by !== 0 &&
        inject(SYS.mremap, [start, end - start, end - start, C.MREMAP_MAYMOVE | C.MREMAP_FIXED, start + by]) < 0
      )
        return null;

    // Linux leaves a gap of random size between the strings and the tables below them.
    const strings = wordAt(stack, WORD);
    const tablesEnd = auxiliary.get(C.AT_PLATFORM)! + 'x86_64\0'.length;
    const gap = roundedDown(strings, STACK_ALIGNMENT) - tablesEnd;
    const adjust = (at: number) => {
      const old = wordAt(stack, at);
      stack.writeBigUInt64LE(BigInt(this.moved(old) + (old >= stackPointer && old < tablesEnd ? gap : 0)), at);
    };
    for (let at = WORD; at < vectorAt; at += WORD) adjust(at);
    for (const [index, type] of [...auxiliary.keys()].entries())
      if (ADDRESSES.includes(type)) adjust(vectorAt + 2 * WORD * index + WORD);
    stack.copyWithin(gap, 0, tablesEnd - stackPointer).fill(0, 0, gap);
    this.thread.write(this.moved(stackPointer), stack);

    // PR_SET_MM_MAP sets the start of the heap, and needs no capability as long as the executable stays the same.
    const [top, first] = [this.moved(stackPointer) + gap, this.moved(strings)];
    const last = wordAt(stack, gap + WORD * (wordAt(stack, gap) + 2)) || STACK_END - WORD;
    const map = PrctlMmMap.encode({
      start_code: heap - 1,
      end_code: heap,
      start_data: heap,
      end_data: heap,
      start_brk: heap,
      brk: heap,
      start_stack: top,
      arg_start: first,
      arg_end: last,
      env_start: last,
      env_end: last,
      auxv: top + vectorAt,
      auxv_size: 2 * WORD * (auxiliary.size + 1),
      exe_fd: -1,
    });
    return inject(SYS.prctl, [C.PR_SET_MM, C.PR_SET_MM_MAP, scratch(map), map.length]) < 0 ? null : top;
  }
}
