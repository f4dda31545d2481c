/**
 * Checks and rewrites the output of `GOOS=wasip1 GOARCH=wasm go build`.
 *
 * Go keeps all its stacks in linear memory, and its outermost loop continues from them after each goroutine switch. The
 * host can therefore suspend a program by throwing from a system call, which discards only the WebAssembly stack. To
 * resume, the host calls Go's wrapper of that system call again, and then the outermost loop. These functions are
 * private to the Go runtime, so they are looked up in the name section and exported here.
 */
import { concat, encodeNumber, HEADER, isWebAssembly, NO_RESULT, OP, Reader, type Section, SP } from './binary.ts';
import { engine } from './engine.ts';
import { withDirectJumps } from './jumps.ts';
import { LIMITS } from './limits.ts';

export const WASI = 'wasi_snapshot_preview1';

/** Go's wrappers of the system calls that can suspend a program. Each is exported under the name of its call. */
const WRAPPERS = {
  poll_oneoff: 'runtime.poll_oneoff',
  fd_sync: 'syscall.fd_sync',
  fd_write: 'syscall.fd_write',
  fd_pwrite: 'syscall.fd_pwrite',
} as const;
export type BlockingCall = keyof typeof WRAPPERS;
const MAIN_LOOP = 'wasm_pc_f_loop';
/** The function that prints all goroutines. From Go 1.25, the first is inlined, and the second takes a filter. */
const TRACEBACKS = ['runtime.tracebackothers', 'runtime.tracebacksomeothers'];
const TRACEBACK_FILTER = /^runtime\.(\w+\.)*tracebackothers\.func\d+$/;
/** The global that holds the running goroutine. */
const GOROUTINE = 2;
/** A code address in Go has the number of its function, plus this offset, above its lowest 16 bits. */
const FIRST_FUNCTION = 0x1000;

/** The exports of a rewritten module. */
export type GoExports = Readonly<Record<BlockingCall, (resumePoint: 0) => void>> & {
  readonly memory: { readonly buffer: ArrayBuffer };
  /** The number of backward jumps that remain before the program traps. */
  readonly fuel: { value: number };
  readonly sp: { value: number };
  readonly g: { value: bigint };
  readonly traceback?: (resumePoint: 0) => void;
  _start(): void;
  resume(): void;
};

export interface GoModule {
  readonly compiled: object;
  /** The names of the system calls that the program uses. */
  readonly imports: readonly string[];
  /** Whether the program contains code that accepts TCP connections or receives UDP datagrams. */
  readonly mayListen: boolean;
  /** The code address of the filter that `traceback` takes, or 0 if it takes none. */
  readonly tracebackFilter: number;
}

/** The message completes a sentence whose subject is the file. */
export class UnsupportedModule extends Error {}

const SECTION = { custom: 0, imports: 2, memory: 5, globals: 6, exports: 7, code: 10 } as const;
const [FUNCTION, GLOBAL] = [0, 3];
const FUNCTION_NAMES = 1;
const PAGE_BYTES = 65536;
const [I32, MUTABLE] = [0x7f, 1];

/**
 * The functions whose bodies are replaced by `EMPTY_BODY`. On wasip1, they spin forever after `signal.Notify`, and
 * never deliver a signal.
 */
const SIGNAL_LOOPS = ['os_signal.loop', 'os_signal.signalWaitUntilIdle'];
/** A function without locals that pops the return address from Go's stack and returns 0, for a normal return. */
const EMPTY_BODY = [0, OP.globalGet, SP, OP.const, 8, OP.add, OP.globalSet, SP, OP.const, 0, OP.end];

const LISTENERS = ['net.__ListenConfig_.Listen', 'net.ListenTCP', 'net.__ListenConfig_.ListenPacket', 'net.ListenUDP'];

const BUILD = 'GOOS=wasip1 GOARCH=wasm go build';

/** @throws UnsupportedModule if the bytes are not a Go program for wasip1 */
export function compileGo(bytes: Uint8Array): GoModule {
  if (!isWebAssembly(bytes)) throw new UnsupportedModule(`is not a WebAssembly module. Build it with ${BUILD}`);
  const reader = new Reader(bytes);
  if (!reader.skip(...HEADER)) throw new UnsupportedModule(`is a WebAssembly component. Build it with ${BUILD}`);
  try {
    return rewrite(reader.sections());
  } catch (error) {
    if (error instanceof UnsupportedModule) throw error;
    throw new UnsupportedModule(`is truncated or corrupted (${(error as Error).message}). Build it again`);
  }
}

function rewrite(sections: readonly Section[]): GoModule {
  if (customSection(sections, 'go:buildid') === null && !isProducedByGo(sections)) {
    throw new UnsupportedModule(
      `was not built by the standard Go compiler. Only ${BUILD} is supported; run programs in other languages as native executables`,
    );
  }
  const read = (id: number) => new Reader(sections.find((each) => each.id === id)?.content ?? Uint8Array.of(0));
  const imports = importsOf(read(SECTION.imports));
  const functions = functionsOf(sections);
  const fuel = read(SECTION.globals).number();
  const traceback = TRACEBACKS.flatMap((name) => functions.get(name) ?? []).slice(0, 1);
  const exports = [
    ...exportsFor(imports, functions),
    ...Object.entries({ fuel, sp: SP, g: GOROUTINE }).map(([name, index]) => exportOf(name, GLOBAL, index)),
    ...traceback.map((index) => exportOf('traceback', FUNCTION, index)),
  ];
  const [, filter] = [...functions].find(([name]) => TRACEBACK_FILTER.test(name)) ?? [];
  const tracebackFilter = filter === undefined ? 0 : (FIRST_FUNCTION + filter - imports.length) * 2 ** 16;
  const emptied = SIGNAL_LOOPS.map((name) => (functions.get(name) ?? -1) - imports.length);
  const replaced: Readonly<Record<number, Uint8Array>> = {
    [SECTION.memory]: limitedMemory(read(SECTION.memory)),
    [SECTION.globals]: extended(read(SECTION.globals), [[I32, MUTABLE, OP.const, 0, OP.end]]),
    [SECTION.exports]: extended(read(SECTION.exports), exports),
    [SECTION.code]: meteredCode(read(SECTION.code), fuel, emptied),
  };
  const pieces = sections.flatMap(({ id, content }) => {
    const bytes = replaced[id] ?? content;
    return [[id, ...encodeNumber(bytes.length)], bytes];
  });
  const mayListen = LISTENERS.some((name) => functions.has(name));
  return { compiled: new engine.Module(concat([HEADER, ...pieces])), imports, mayListen, tracebackFilter };
}

function customSection(sections: readonly Section[], name: string): Reader | null {
  const readers = sections.filter(({ id }) => id === SECTION.custom).map(({ content }) => new Reader(content));
  return readers.find((reader) => reader.text() === name) ?? null;
}

function isProducedByGo(sections: readonly Section[]): boolean {
  return new TextDecoder().decode(customSection(sections, 'producers')?.rest).includes('Go cmd/compile');
}

function importsOf(reader: Reader): readonly string[] {
  return reader.list(() => {
    const [module, name] = [reader.text(), reader.text()];
    if (module === 'gojs' || module === 'go') throw new UnsupportedModule(`was built with GOOS=js. Use ${BUILD}`);
    if (module !== WASI || reader.byte() !== FUNCTION)
      throw new UnsupportedModule(`imports ${module}.${name}, but only ${WASI} is available`);
    reader.number();
    return name;
  });
}

/** Returns the index of each function, by name. */
function functionsOf(sections: readonly Section[]): ReadonlyMap<string, number> {
  const names = customSection(sections, 'name')
    ?.sections()
    .find(({ id }) => id === FUNCTION_NAMES);
  if (names === undefined)
    throw new UnsupportedModule('has no function names. Build it without -ldflags=-s, and do not strip or optimize it');
  const reader = new Reader(names.content);
  const entries = reader.list(() => ({ index: reader.number(), name: reader.text() }));
  return new Map(entries.map(({ index, name }) => [name, index]));
}

function exportsFor(imports: readonly string[], functions: ReadonlyMap<string, number>): readonly number[][] {
  if (functions.has('_rt0_wasm_wasip1_lib') && !functions.has('_rt0_wasm_wasip1'))
    throw new UnsupportedModule('is a library. Build it without -buildmode=c-shared');
  // The runtime has its own wrapper of fd_write, which never blocks, so a program may lack the one in `syscall`.
  const used = Object.entries(WRAPPERS).filter(
    ([call, symbol]) => imports.includes(call) && (call !== 'fd_write' || functions.has(symbol)),
  );
  return [['resume', MAIN_LOOP] as const, ...used].map(([name, symbol]) => {
    const index = functions.get(symbol);
    if (index !== undefined) return exportOf(name, FUNCTION, index);
    throw new UnsupportedModule(
      `was built by an unsupported Go version: it has no function ${symbol}. See docs/real-software/maelstrom.md for the tested versions`,
    );
  });
}

function exportOf(name: string, kind: number, index: number): number[] {
  return [name.length, ...new TextEncoder().encode(name), kind, ...encodeNumber(index)];
}

/** Appends items to a section that consists of one list. */
function extended(reader: Reader, items: readonly (readonly number[])[]): Uint8Array {
  return concat([encodeNumber(reader.number() + items.length), reader.rest, ...items]);
}

function limitedMemory(reader: Reader): Uint8Array {
  const [count, , initial] = [reader.number(), reader.byte(), reader.number()];
  const maximum = LIMITS.memory / PAGE_BYTES;
  if (initial > maximum) throw new UnsupportedModule('has more static data than a node has memory');
  const hasMaximum = 1;
  return Uint8Array.of(count, hasMaximum, ...encodeNumber(initial), ...encodeNumber(maximum));
}

/**
 * Makes every backward jump consume fuel, so that an endless loop traps. Go compiles a function that has jumps into a single
 * loop around a branch table, so one check at the top of that loop covers them all.
 */
function meteredCode(reader: Reader, fuel: number, emptied: readonly number[]): Uint8Array {
  const [get, set] = [OP.globalGet, OP.globalSet].map((op) => [op, ...encodeNumber(fuel)]) as [number[], number[]];
  const check = [...get, OP.eqz, OP.if, NO_RESULT, OP.unreachable, OP.end, ...get, OP.const, 1, OP.sub, ...set];
  // The bodies are rewritten in place, and the caller may still need the original bytes.
  const copy = new Reader(new Uint8Array(reader.rest));
  const bodies = copy.list(() => copy.sized());
  const pieces = bodies.flatMap((original, index): ArrayLike<number>[] => {
    if (emptied.includes(index)) return [[EMPTY_BODY.length], EMPTY_BODY];
    const direct = withDirectJumps(original, check);
    if (direct !== null) return [encodeNumber(direct.reduce((sum, { length }) => sum + length, 0)), ...direct];
    const body = new Reader(original);
    body.list(() => [body.number(), body.byte()]);
    if (body.skip(OP.globalGet, SP, OP.localSet)) body.number();
    body.skip(OP.block, NO_RESULT);
    if (!body.skip(OP.loop, NO_RESULT)) return [encodeNumber(original.length), original];
    return [encodeNumber(original.length + check.length), body.consumed, check, body.rest];
  });
  return concat([encodeNumber(bodies.length), ...pieces]);
}
