/** Writes the state of a stopped process in the format of Linux's core dumps; see core(5) and elf(5). */
import { readFileSync, readlinkSync } from 'node:fs';
import type { CoreDump, SparseFile } from '../../../../core/sim/process/programs.ts';
import { PAGE, type Region, regionsOf, touchedRanges } from '../tracing/address-space.ts';
import type { Ptrace } from '../tracing/ptrace.ts';
import { isInMemory } from './backtrace.ts';

const [HEADER_BYTES, SEGMENT_BYTES, CHUNK_BYTES] = [64, 56, 2 ** 20];
const SEGMENT = { load: 1, note: 4 };
const NOTE = { status: 1, floatingPoint: 2, process: 3, auxiliary: 6, files: 0x46494c45 };

export interface DumpedThread {
  /** The ID that the program sees. */
  readonly id: number;
  readonly ptrace: Ptrace;
  /** The `user_regs_struct`. */
  readonly registers: Int32Array;
}

export interface DumpedProcess {
  readonly id: number;
  readonly name: string;
  /** The signal that has ended the process, or 0. */
  readonly signal: number;
  /** A debugger selects the first thread. */
  readonly threads: readonly DumpedThread[];
}

export function coreDumpOf(process: DumpedProcess): CoreDump {
  const { ptrace } = process.threads[0]!;
  const regions = regionsOf(ptrace.pid);
  const notes = notesOf(process, regions);
  const notesAt = HEADER_BYTES + SEGMENT_BYTES * (regions.length + 1);
  let size = Math.ceil((notesAt + notes.length) / PAGE) * PAGE;
  const loads = regions.map((region) => {
    const length = dumpedBytes(region);
    size += length;
    return { region, offset: size - length, length };
  });
  const headers = Buffer.concat([
    fileHeader(loads.length + 1),
    segmentHeader(SEGMENT.note, 0, [notesAt, 0, 0, notes.length, 0, 4]),
    ...loads.map(({ region: { start, end, permissions }, offset, length }) => {
      const flags = [4, 2, 1].reduce((sum, bit, at) => sum + (permissions[at] === '-' ? 0 : bit), 0);
      return segmentHeader(SEGMENT.load, flags, [offset, start, 0, length, end - start, PAGE]);
    }),
  ]);
  function* chunks(): ReturnType<SparseFile['chunks']> {
    yield [0, Buffer.concat([headers, notes])];
    for (const { region, offset, length } of loads.filter((each) => each.length > 0)) {
      const isAnonymous = !region.path.startsWith('/');
      const ranges = isAnonymous ? touchedRanges(ptrace.pid, region) : [[region.start, region.start + length] as const];
      for (const [start, end] of ranges) {
        for (const [address, bytes] of readable(ptrace, start, end)) yield [offset + address - region.start, bytes];
      }
    }
  }
  const executable = readlinkSync(`/proc/${ptrace.pid}/exe`);
  const code = regions.filter(({ path, permissions }) => permissions[2] === 'x' && isRealFile(path));
  return {
    name: `${process.name}.${process.id}`,
    core: { size, chunks },
    executable: isInMemory(executable) ? wholeFile(readFileSync(`/proc/${ptrace.pid}/exe`)) : executable,
    libraries: code.map(({ path }) => path).filter((path) => path !== executable),
  };
}

function isRealFile(path: string): boolean {
  return path.startsWith('/') && !path.endsWith(' (deleted)');
}

function wholeFile(bytes: Uint8Array): SparseFile {
  return { size: bytes.length, chunks: () => [[0, bytes]] };
}

/** A debugger reads code from its file, and needs only the first page to recognise that file. */
function dumpedBytes({ start, end, permissions, path, offset }: Region): number {
  if (permissions[0] !== 'r' || path.startsWith('[v')) return 0;
  if (permissions.startsWith('r-x') && isRealFile(path)) return offset === 0 ? PAGE : 0;
  return end - start;
}

/** Yields the parts of a range that can be read and are not empty. A mapping may extend beyond the end of its file. */
function* readable(ptrace: Ptrace, start: number, end: number, step = CHUNK_BYTES): Generator<[number, Uint8Array]> {
  for (let at = start; at < end; at += step) {
    const length = Math.min(step, end - at);
    const bytes = ptrace.read(at, length);
    if (bytes === null && step > PAGE) yield* readable(ptrace, at, at + length, PAGE);
    else if (bytes !== null && !Buffer.alloc(length).equals(bytes)) yield [at, Uint8Array.from(bytes)];
  }
}

function notesOf({ id, name, signal, threads }: DumpedProcess, regions: readonly Region[]): Buffer {
  const summary = Buffer.alloc(136);
  summary.writeInt32LE(id, 24);
  summary.write(name, 40, 15, 'latin1');
  summary.write(name, 56, 79, 'latin1');
  const files = regions.filter(({ path }) => isRealFile(path));
  const ranges = files.flatMap(({ start, end, offset }) => [start, end, offset / PAGE]);
  const paths = Buffer.from(files.map(({ path }) => `${path}\0`).join(''));
  return Buffer.concat([
    note(NOTE.process, summary),
    note(NOTE.auxiliary, readFileSync(`/proc/${threads[0]!.ptrace.pid}/auxv`)),
    note(NOTE.files, Buffer.concat([words([files.length, PAGE, ...ranges]), paths])),
    ...threads.flatMap(({ id: threadId, ptrace, registers }) => {
      const status = Buffer.alloc(336);
      status.writeInt32LE(signal, 0);
      status.writeInt16LE(signal, 12);
      status.writeInt32LE(threadId, 32);
      status.set(new Uint8Array(registers.buffer), 112);
      return [note(NOTE.status, status), note(NOTE.floatingPoint, ptrace.registerSet(NOTE.floatingPoint))];
    }),
  ]);
}

function note(type: number, content: Buffer): Buffer {
  const header = new Uint8Array(Uint32Array.of(5, content.length, type).buffer);
  return Buffer.concat([header, Buffer.from('CORE\0\0\0\0'), content, Buffer.alloc(-content.length & 3)]);
}

function fileHeader(segments: number): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.write('\x7fELF\x02\x01\x01', 'latin1');
  // The type is "core", the machine is x86-64, and the version is 1.
  header.set([4, 0, 62, 0, 1], 16);
  header.writeUInt32LE(HEADER_BYTES, 32);
  for (const [index, value] of [HEADER_BYTES, SEGMENT_BYTES, segments].entries())
    header.writeUInt16LE(value, 52 + 2 * index);
  return header;
}

/** @param fields the offset, the two addresses, the sizes in the file and in memory, and the alignment */
function segmentHeader(type: number, flags: number, fields: readonly number[]): Buffer {
  return Buffer.concat([new Uint8Array(Uint32Array.of(type, flags).buffer), words(fields)]);
}

function words(values: readonly number[]): Uint8Array {
  return new Uint8Array(BigUint64Array.from(values, BigInt).buffer);
}
