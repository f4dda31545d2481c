/**
 * Allocates zeroed Int32Arrays from one buffer. A separately allocated array takes ten times as long to create, and
 * each search needs about a dozen.
 */
export class WordBlock {
  private readonly buffer: ArrayBuffer;
  private used = 0;

  /** @param words the total length of all arrays */
  constructor(words: number) {
    this.buffer = new ArrayBuffer(words * Int32Array.BYTES_PER_ELEMENT);
  }

  /** @throws RangeError if the block has too little space left */
  take(length: number): Int32Array {
    const array = new Int32Array(this.buffer, this.used, length);
    this.used += array.byteLength;
    return array;
  }
}
