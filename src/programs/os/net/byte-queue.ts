import { prefixOf } from '../data.ts';

/** A first-in, first-out queue of bytes. */
export class ByteQueue {
  length = 0;
  readonly #chunks: Uint8Array[] = [];

  /** Adds a chunk without copying it. */
  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return;
    this.#chunks.push(chunk);
    this.length += chunk.length;
  }

  /** Removes and returns up to `limit` bytes. */
  take(limit = this.length): Uint8Array {
    const size = Math.min(limit, this.length);
    this.length -= size;
    if (this.#chunks[0]?.length === size) return this.#chunks.shift()!;
    const bytes = new Uint8Array(size);
    for (let at = 0; at < size;) {
      const first = this.#chunks[0]!;
      const count = Math.min(first.length, size - at);
      bytes.set(prefixOf(first, count), at);
      at += count;
      if (count === first.length) this.#chunks.shift();
      else this.#chunks[0] = first.subarray(count);
    }
    return bytes;
  }

  /** Returns all bytes without removing them. */
  peek(): Uint8Array {
    const bytes = this.take();
    this.push(bytes);
    return bytes;
  }
}
