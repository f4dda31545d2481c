import type { GoExports } from './go-module.ts';

/** Little-endian access to a program's linear memory. */
export class Memory {
  private readonly memory: GoExports['memory'];
  private cachedBytes = new Uint8Array(0);
  private cachedView = new DataView(this.cachedBytes.buffer);

  constructor(memory: GoExports['memory']) {
    this.memory = memory;
  }

  get bytes(): Uint8Array {
    // Growing the memory empties its views.
    if (this.cachedBytes.length === 0) {
      this.cachedBytes = new Uint8Array(this.memory.buffer);
      this.cachedView = new DataView(this.memory.buffer);
    }
    return this.cachedBytes;
  }

  get view(): DataView {
    void this.bytes;
    return this.cachedView;
  }

  slice(at: number, length: number): Uint8Array {
    return this.bytes.subarray(at, at + length);
  }

  /**
   * Returns the first buffer of an I/O vector. Any other buffers are ignored, because Go passes only one, and short
   * reads and writes are allowed.
   */
  buffer(vector: number): Uint8Array {
    return this.slice(this.get32(vector), this.get32(vector + 4));
  }

  get32(at: number): number {
    return this.view.getUint32(at, true);
  }

  get64(at: number): number {
    return this.get32(at) + this.get32(at + 4) * 2 ** 32;
  }

  set32(at: number, value: number): void {
    this.view.setUint32(at, value, true);
  }

  set64(at: number, value: number): void {
    this.set32(at, value % 2 ** 32);
    this.set32(at + 4, Math.floor(value / 2 ** 32));
  }
}
