/** Converts between the bytes of a C structure and its named fields. */

export interface Field<Kind extends string = 'signed' | 'unsigned' | 'network' | 'bytes'> {
  readonly kind: Kind;
  readonly offset: number;
  readonly size: number;
}

function fieldOf<Kind extends string>(kind: Kind, size: number): (offset: number) => Field<Kind> {
  return (offset) => ({ kind, offset, size });
}

export const u8 = fieldOf('unsigned', 1);
export const u16 = fieldOf('unsigned', 2);
export const u32 = fieldOf('unsigned', 4);
export const i16 = fieldOf('signed', 2);
export const i32 = fieldOf('signed', 4);
/** Also stands for unsigned fields and pointers, so that a value such as RLIM_INFINITY is exact, as -1. */
export const i64 = fieldOf('signed', 8);
/** Integers in network byte order. */
export const be16 = fieldOf('network', 2);
export const be32 = fieldOf('network', 4);

/** An array, a union or a nested structure. */
export function raw(offset: number, size: number): Field<'bytes'> {
  return { kind: 'bytes', offset, size };
}

export type Fields = Readonly<Record<string, Field>>;
export type Values<Of extends Fields> = { [Name in keyof Of]: Of[Name]['kind'] extends 'bytes' ? Uint8Array : number };

// Neither function uses a DataView, because asking a small array for its buffer moves the array out of V8's heap.

export function readInteger(bytes: Uint8Array, { kind, offset, size }: Field, base = 0): number {
  let value = 0;
  for (let rank = 0; rank < size; rank += 1) {
    const byte = bytes[base + offset + (kind === 'network' ? rank : size - 1 - rank)] ?? 0;
    value = rank === 0 && kind === 'signed' ? (byte << 24) >> 24 : 256 * value + byte;
  }
  return value;
}

export function writeInteger(bytes: Uint8Array, { kind, offset, size }: Field, value: number, base = 0): void {
  const low = value | 0;
  const high = Math.floor(value / 2 ** 32) | 0;
  for (let rank = 0; rank < size; rank += 1) {
    const half = rank < 4 ? low : high;
    bytes[base + offset + (kind === 'network' ? size - 1 - rank : rank)] = half >> (8 * (rank & 3));
  }
}

export class Struct<Of extends Fields = Fields> {
  /** The type in C. */
  readonly name: string;
  readonly size: number;
  readonly fields: Of;

  constructor(name: string, size: number, fields: Of) {
    this.name = name;
    this.size = size;
    this.fields = fields;
  }

  /**
   * Fields that are left out are zero.
   *
   * @param size for a structure whose last field has a variable length
   */
  encode(values: Partial<Values<Of>>, size = this.size): Uint8Array {
    const bytes = new Uint8Array(size);
    for (const name in values) {
      const field = this.fields[name]!;
      const value = values[name] as number | Uint8Array | undefined;
      if (!value) continue;
      if (typeof value === 'number') writeInteger(bytes, field, value);
      else bytes.set(value.length > field.size ? value.slice(0, field.size) : value, field.offset);
    }
    return bytes;
  }

  /** The result shares no memory with `bytes`. */
  decode(bytes: Uint8Array, base = 0): Values<Of> {
    const values: Record<string, number | Uint8Array> = {};
    for (const name in this.fields) {
      const field = this.fields[name]!;
      const start = base + field.offset;
      values[name] = field.kind === 'bytes' ? bytes.slice(start, start + field.size) : readInteger(bytes, field, base);
    }
    return values as Values<Of>;
  }
}
