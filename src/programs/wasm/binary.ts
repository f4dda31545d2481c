/** A reader and a writer for the WebAssembly binary format (WebAssembly Core Specification, chapter 5). */

/** A section of a module, or a subsection of its name section. */
export interface Section {
  readonly id: number;
  readonly content: Uint8Array;
}

export const HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];

export const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  br: 0x0c,
  brIf: 0x0d,
  brTable: 0x0e,
  localGet: 0x20,
  localSet: 0x21,
  globalGet: 0x23,
  globalSet: 0x24,
  const: 0x41,
  floatConst: 0x43,
  doubleConst: 0x44,
  eqz: 0x45,
  eq: 0x46,
  add: 0x6a,
  sub: 0x6b,
  prefix: 0xfc,
} as const;
export const NO_RESULT = 0x40;
/** The global that holds Go's stack pointer. */
export const SP = 0;

const decoder = new TextDecoder();

/** Every method throws a RangeError if the input ends too early. */
export class Reader {
  private readonly input: Uint8Array;
  at = 0;

  constructor(input: Uint8Array) {
    this.input = input;
  }

  byte(): number {
    if (this.at >= this.input.length) throw new RangeError('unexpected end');
    return this.input[this.at++]!;
  }

  /** Reads an unsigned LEB128 integer. */
  number(): number {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.byte();
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  }

  /** Reads a length and that many bytes. */
  sized(): Uint8Array {
    const length = this.number();
    if (!(this.at + length <= this.input.length)) throw new RangeError('unexpected end');
    this.at += length;
    return this.input.subarray(this.at - length, this.at);
  }

  text(): string {
    return decoder.decode(this.sized());
  }

  /** Consumes these bytes if they come next. */
  skip(...bytes: readonly number[]): boolean {
    const isNext = bytes.every((byte, index) => this.input[this.at + index] === byte);
    if (isNext) this.at += bytes.length;
    return isNext;
  }

  /** Reads a count and that many items. */
  list<T>(read: () => T): T[] {
    const items: T[] = [];
    for (let left = this.number(); left > 0; left -= 1) items.push(read());
    return items;
  }

  sections(): Section[] {
    const sections: Section[] = [];
    while (this.at < this.input.length) sections.push({ id: this.byte(), content: this.sized() });
    return sections;
  }

  get consumed(): Uint8Array {
    return this.input.subarray(0, this.at);
  }

  get rest(): Uint8Array {
    return this.input.subarray(this.at);
  }
}

/** Encodes an unsigned LEB128 integer. */
export function encodeNumber(value: number): number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...encodeNumber(value >>> 7)];
}

export function concat(pieces: readonly ArrayLike<number>[]): Uint8Array {
  const bytes = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    bytes.set(piece, at);
    at += piece.length;
  }
  return bytes;
}

export function isWebAssembly(bytes: Uint8Array): boolean {
  return new Reader(bytes).skip(...HEADER.slice(0, 4));
}
