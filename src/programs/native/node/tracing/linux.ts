/** The supervisor's own system calls, which it makes through the FFI package koffi. */
import { join } from 'node:path';
import { packageRoot } from '../../../../io/package-root.ts';
import * as C from '../../abi/constants.ts';

export const SYS = {
  open: 2,
  close: 3,
  lseek: 8,
  mmap: 9,
  mprotect: 10,
  munmap: 11,
  brk: 12,
  sigaction: 13,
  mremap: 25,
  msync: 26,
  setitimer: 38,
  clone: 56,
  exit: 60,
  wait4: 61,
  kill: 62,
  ptrace: 101,
  sigsuspend: 130,
  prctl: 157,
  archPrctl: 158,
  setAffinity: 203,
  getAffinity: 204,
  exitGroup: 231,
  tgkill: 234,
  getcpu: 309,
  readMemory: 310,
  writeMemory: 311,
  memfdCreate: 319,
} as const;

/** The offsets in the buffer that holds the arguments and results of the supervisor's calls. */
export const AT = { registers: 0, status: 256, vectors: 272, small: 320, data: 4096 } as const;
export const DATA_BYTES = 8 * 2 ** 20;

const READ_WRITE = C.PROT_READ | C.PROT_WRITE;

type Pointer = unknown;

interface Koffi {
  load(library: string): { func<Signature>(declaration: string): Signature };
  address(pointer: Pointer): bigint;
  view(pointer: Pointer, length: number): ArrayBuffer;
  proto(result: string, parameters: readonly string[]): unknown;
  decode<Signature>(pointer: Pointer, type: unknown): Signature;
}

type Numbers<Result> = (...args: (number | bigint)[]) => Result;

export function get64(words: Int32Array, index: number): number {
  return (words[2 * index]! >>> 0) + words[2 * index + 1]! * 2 ** 32;
}

export function set64(words: Int32Array, index: number, value: number): void {
  words[2 * index] = value;
  words[2 * index + 1] = Math.floor(value / 2 ** 32);
}

export class Linux {
  /** Takes a call's number and exactly six arguments. Returns -1 on failure. */
  readonly call: Numbers<number>;
  /** The address of `bytes` and `words`. */
  readonly base: number;
  readonly bytes: Buffer;
  readonly words: Int32Array;
  readonly buffer: ArrayBufferLike;
  readonly data: DataView;
  private readonly koffi = process.getBuiltinModule('node:module').createRequire(join(packageRoot(), 'package.json'))(
    'koffi',
  ) as Koffi;
  private readonly libc = this.koffi.load('libc.so.6');
  private readonly mmap = this.libc.func<Numbers<Pointer>>('void *mmap(long, long, int, int, int, long)');
  private readonly posixSpawn = this.libc.func<Numbers<number>>('int posix_spawn(long, long, long, long, long, long)');

  /** @throws Error if koffi is not installed */
  constructor() {
    this.call = this.libc.func('long syscall(long, long, long, long, long, long, long)');
    const { address, buffer } = this.allocate(AT.data + DATA_BYTES);
    this.base = address;
    this.bytes = Buffer.from(buffer);
    this.buffer = buffer;
    this.data = new DataView(this.buffer, AT.data, 16);
    this.words = new Int32Array(this.bytes.buffer, 0, AT.data / 4);
  }

  /** Returns zeroed memory that never moves and is never freed. */
  allocate(length: number): { readonly address: number; readonly buffer: ArrayBuffer } {
    const memory = this.mmap(0, length, READ_WRITE, C.MAP_PRIVATE | C.MAP_ANONYMOUS, -1, 0);
    return { address: Number(this.koffi.address(memory)), buffer: this.koffi.view(memory, length) };
  }

  /** Creates an empty file that exists only in memory. Returns -1 on failure. */
  memoryFile(): number {
    this.bytes.write('splitbrain\0', AT.small);
    return this.call(SYS.memfdCreate, this.base + AT.small, 1, 0, 0, 0, 0);
  }

  /** Returns a path through which a traced process can open one of the supervisor's descriptors. */
  pathOf(fd: number): string {
    return `/proc/${process.pid}/fd/${fd}`;
  }

  mapShared(fd: number, length: number): Buffer {
    return Buffer.from(this.koffi.view(this.mmap(0, length, READ_WRITE, C.MAP_SHARED, fd, 0), length));
  }

  /** Makes machine code callable. */
  functionOf<Signature>(code: Buffer, result: string, parameters: readonly string[]): Signature {
    const page = this.mmap(0, code.length, READ_WRITE | C.PROT_EXEC, C.MAP_PRIVATE | C.MAP_ANONYMOUS, -1, 0);
    Buffer.from(this.koffi.view(page, code.length)).set(code);
    return this.koffi.decode(page, this.koffi.proto(result, parameters));
  }

  /** Returns the ID of the new process, or a negative error number. Strings have one character per byte. */
  spawn(path: string, args: readonly string[], variables: readonly string[]): number {
    const { base, bytes } = this;
    const strings = [path, ...args, null, ...variables, null];
    let at = AT.data + 8 * strings.length;
    for (const [index, text] of strings.entries()) {
      bytes.writeBigUInt64LE(text === null ? 0n : BigInt(base + at), AT.data + 8 * index);
      if (text !== null) at += bytes.write(`${text}\0`, at, 'latin1');
    }
    const [first, list] = [base + AT.data + 8 * strings.length, base + AT.data + 8];
    const error = this.posixSpawn(base + AT.status, first, 0, 0, list, list + 8 * (args.length + 1));
    return error === 0 ? this.words[AT.status / 4]! : -error;
  }
}
