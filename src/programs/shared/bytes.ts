/** A growing array of bytes. */
export class Bytes {
  private buffer = new Uint8Array(1024);
  length = 0;

  append(bytes: Uint8Array): void {
    const length = this.length + bytes.length;
    if (length > this.buffer.length) {
      const { content } = this;
      this.buffer = new Uint8Array(2 * length);
      this.buffer.set(content);
    }
    this.buffer.set(bytes, this.length);
    this.length = length;
  }

  get content(): Uint8Array {
    return this.buffer.subarray(0, this.length);
  }

  /** Removes bytes from the start. */
  drop(count: number): void {
    this.buffer.copyWithin(0, count, this.length);
    this.length -= count;
  }
}
