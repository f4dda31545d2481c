/** Reads the function names and the unwinding tables of an x86-64 ELF file (System V ABI, chapter 4). */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { CallFrames } from './call-frames.ts';

const [LOAD, FUNCTION, NO_BITS] = [1, 2, 8];
const SYMBOL_TABLES = [2, 11];
const [SEGMENT_BYTES, SECTION_BYTES, SYMBOL_BYTES] = [56, 64, 24];
const FILES_CACHED = 64;

interface FunctionSymbol {
  readonly start: number;
  readonly end: number;
  readonly name: () => string;
}

const cache = new Map<string, ElfFile>();

export class ElfFile {
  readonly callFrames: CallFrames | null;
  private readonly segments: readonly { readonly offset: number; readonly address: number; readonly size: number }[];
  private readonly sections: ReadonlyMap<string, number>;
  private readonly functions: readonly FunctionSymbol[];
  /** A search decodes every name, and each run asks for the same few. */
  private readonly found = new Map<string, number | null>();

  /** Returns null if the path names no readable ELF file. */
  static open(path: string): ElfFile | null {
    let fd: number | undefined;
    try {
      fd = openSync(path, 'r');
      const { dev, ino, mtimeMs, size } = fstatSync(fd);
      const key = [dev, ino, mtimeMs, size].join();
      if (cache.size >= FILES_CACHED) cache.clear();
      const read = (offset: number, length: number) => {
        const bytes = Buffer.alloc(Math.max(0, Math.min(length, size - offset)));
        return bytes.subarray(0, readSync(fd!, bytes, 0, bytes.length, offset));
      };
      return cache.getOrInsertComputed(key, () => new ElfFile(read));
    } catch {
      return null;
    } finally {
      if (fd !== undefined) closeSync(fd);
    }
  }

  /** @throws RangeError if the file is damaged */
  private constructor(read: (offset: number, length: number) => Buffer) {
    const header = read(0, 64);
    if (header.toString('latin1', 0, 5) !== '\x7fELF\x02') throw new RangeError('not a 64-bit ELF file');
    const table = (offsetAt: number, countAt: number, size: number) =>
      rowsOf(read(word(header, offsetAt), size * header.readUInt16LE(countAt)), size);
    this.segments = table(32, 56, SEGMENT_BYTES)
      .filter((row) => row.readUInt32LE(0) === LOAD)
      .map((row) => ({ offset: word(row, 8), address: word(row, 16), size: word(row, 32) }));
    const sections = table(40, 60, SECTION_BYTES);
    const contentOf = (row: Buffer | undefined) =>
      row === undefined || row.readUInt32LE(4) === NO_BITS ? Buffer.alloc(0) : read(word(row, 24), word(row, 32));
    const titles = contentOf(sections[header.readUInt16LE(62)]);
    const named = new Map(sections.map((row) => [textAt(titles, row.readUInt32LE(0)), row]));
    this.sections = new Map([...named].map(([name, row]) => [name, word(row, 16)]));
    const frames = named.get('.eh_frame');
    this.callFrames = frames === undefined ? null : new CallFrames(contentOf(frames), word(frames, 16));
    this.functions = sections
      .filter((row) => SYMBOL_TABLES.includes(row.readUInt32LE(4)))
      .flatMap((row) => functionsIn(contentOf(row), contentOf(sections[row.readUInt32LE(40)])));
  }

  /** Converts an offset in the file to the address that the file's own tables use. */
  addressAt(offset: number): number | null {
    const segment = this.segments.findLast((each) => offset >= each.offset && offset < each.offset + each.size);
    return segment === undefined ? null : offset - segment.offset + segment.address;
  }

  /** Of several names for one function, the shortest is usually the public one. */
  nameAt(address: number): string | null {
    const names = this.functions
      .filter(({ start, end }) => address >= start && address < end)
      .map(({ name }) => name());
    return names.sort((a, b) => a.length - b.length)[0] ?? null;
  }

  /** Returns the offset of a function in the file. */
  offsetOf(name: string): number | null {
    const address = this.find(name) ?? -1;
    const segment = this.segments.find((each) => address >= each.address && address < each.address + each.size);
    return segment === undefined ? null : address - segment.address + segment.offset;
  }

  /** Returns the address of a section or a function. */
  find(name: string): number | null {
    if (name.startsWith('.')) return this.sections.get(name) ?? null;
    const search = () => this.functions.find((each) => each.name() === name)?.start ?? null;
    return this.found.getOrInsertComputed(name, search);
  }
}

function functionsIn(symbols: Buffer, names: Buffer): FunctionSymbol[] {
  const functions: FunctionSymbol[] = [];
  for (let at = 0; at + SYMBOL_BYTES <= symbols.length; at += SYMBOL_BYTES) {
    if ((symbols[at + 4]! & 0xf) !== FUNCTION || symbols.readUInt16LE(at + 6) === 0) continue;
    const [nameAt, start] = [symbols.readUInt32LE(at), word(symbols, at + 8)];
    functions.push({ start, end: start + word(symbols, at + 16), name: () => textAt(names, nameAt) });
  }
  return functions;
}

function rowsOf(bytes: Buffer, size: number): readonly Buffer[] {
  return Array.from({ length: Math.floor(bytes.length / size) }, (_, row) => bytes.subarray(row * size));
}

function word(bytes: Buffer, at: number): number {
  return bytes.readUInt32LE(at) + bytes.readUInt32LE(at + 4) * 2 ** 32;
}

function textAt(bytes: Buffer, at: number): string {
  return bytes.toString('utf8', at, bytes.indexOf(0, at));
}
