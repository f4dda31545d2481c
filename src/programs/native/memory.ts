import { textOf } from '../os/data.ts';
import { PAGE_BYTES } from '../os/fs/image.ts';
import * as C from './abi/constants.ts';
import type { Fields, Struct, Values } from './abi/struct.ts';
import { E, reject } from './errno.ts';
import { LIMITS } from './limits.ts';
import type { TracedThread } from './tracer.ts';

export const EMPTY: Uint8Array = new Uint8Array(0);
export const INT_BYTES = 4;
export const LONG_BYTES = 8;
const LONGEST_STRING = 131_072;

/** The buffers of a call such as readv. */
export type Vector = readonly (readonly [address: number, length: number])[];

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

export function int64(view: DataView, at: number): number {
  return view.getUint32(at, true) + view.getInt32(at + 4, true) * 2 ** 32;
}

/** Reads a 32-bit integer. Missing bytes count as zero. */
export function intIn(bytes: Uint8Array, at = 0): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}

/** Returns a set of 64 signals or processors as bytes. */
export function bytesOfSet(set: bigint): Uint8Array {
  return new Uint8Array(BigUint64Array.of(set).buffer);
}

export function aligned(length: number, unit: number): number {
  return Math.ceil(length / unit) * unit;
}

export function hasAll(flags: number, wanted: number): boolean {
  return (flags & wanted) === wanted;
}

/** Returns 32-bit integers as bytes. */
export function ints(...values: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(4 * values.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = values[at >> 2]! >> (8 * (at & 3));
  return bytes;
}

/** Returns 64-bit integers as bytes. */
export function longs(...values: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(LONG_BYTES * values.length);
  for (let at = 0; at < bytes.length; at += 1) {
    const value = values[at >> 3]!;
    const half = at & INT_BYTES ? Math.floor(value / 2 ** 32) : value;
    bytes[at] = half >> (8 * (at & 3));
  }
  return bytes;
}

/** Joins arrays, and then pads or cuts the result to `length`. */
export function joined(
  parts: readonly Uint8Array[],
  length = parts.reduce((sum, part) => sum + part.length, 0),
): Uint8Array {
  const bytes = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    bytes.set(at + part.length > length ? part.subarray(0, length - at) : part, at);
    at = Math.min(length, at + part.length);
  }
  return bytes;
}

/** Strings that programs see have one character per byte. */
export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}

export function lengthOf(vector: Vector): number {
  let length = 0;
  for (const [, part] of vector) length += part < 0 ? reject(E.EINVAL) : part;
  return Math.min(length, LIMITS.transferBytes);
}

/** A thread's memory. An invalid address makes the call fail with EFAULT. */
export class Memory {
  private readonly thread: TracedThread;

  constructor(thread: TracedThread) {
    this.thread = thread;
  }

  /** The result is valid until the next access to any thread's memory. */
  peek(address: number, length: number): Uint8Array {
    return this.thread.read(address, length) ?? reject(E.EFAULT);
  }

  /** The result is valid until the next access to any thread's memory. */
  view(address: number, length: number): DataView {
    if (length > 16) return viewOf(this.peek(address, length));
    return this.thread.view(address, length) ?? reject(E.EFAULT);
  }

  bytes(address: number, length: number): Uint8Array {
    return this.peek(address, length).slice();
  }

  struct<Of extends Fields>(struct: Struct<Of>, address: number): Values<Of> {
    return struct.decode(this.peek(address, struct.size));
  }

  int(address: number): number {
    return this.view(address, 4).getInt32(0, true);
  }

  long(address: number): number {
    return int64(this.view(address, 8), 0);
  }

  text(address: number): string {
    for (let text = ''; text.length < LONGEST_STRING;) {
      const at = address + text.length;
      const chunk = this.peek(at, Math.min(256 + text.length, PAGE_BYTES - (at % PAGE_BYTES)));
      const end = chunk.indexOf(0);
      if (end >= 0) return text + textOf(chunk.subarray(0, end));
      text += textOf(chunk);
    }
    return reject(E.E2BIG);
  }

  /** Reads a list such as `argv`. */
  texts(address: number): readonly string[] {
    const texts: string[] = [];
    for (let at = address; address !== 0 && this.long(at) !== 0; at += 8) texts.push(this.text(this.long(at)));
    return texts;
  }

  vector(address: number, count: number): Vector {
    if (count < 0 || count > C.IOV_MAX) reject(E.EINVAL);
    const view = this.view(address, 16 * count);
    return Array.from({ length: count }, (_, index) => [int64(view, 16 * index), int64(view, 16 * index + 8)]);
  }

  gather(vector: Vector): Uint8Array {
    if (vector.length === 1) return this.bytes(vector[0]![0], lengthOf(vector));
    const bytes = new Uint8Array(lengthOf(vector));
    let at = 0;
    for (const [address, length] of vector) {
      const part = this.peek(address, Math.min(length, bytes.length - at));
      bytes.set(part, at);
      at += part.length;
    }
    return bytes;
  }

  /** Returns the number of bytes that fit. */
  scatter(vector: Vector, bytes: Uint8Array): number {
    let at = 0;
    for (const [address, length] of vector) {
      if (at < bytes.length)
        this.put(address, length >= bytes.length && at === 0 ? bytes : bytes.subarray(at, at + length));
      at += length;
    }
    return Math.min(at, bytes.length);
  }

  /** Returns 0, which is the result of most calls that fill a structure. */
  put(address: number, bytes: Uint8Array): number {
    return this.thread.write(address, bytes) ? 0 : reject(E.EFAULT);
  }

  /** Like `put`, for a result that the program can decline with a null pointer. */
  offer(address: number, bytes: Uint8Array): number {
    return address === 0 ? 0 : this.put(address, bytes);
  }
}
