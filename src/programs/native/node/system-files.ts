import { closeSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';

const LARGEST_KEPT_FILE = 2 ** 18;
const MOST_KEPT_BYTES = 32 * 2 ** 20;

export function readRange(path: string, offset: number, length: number): Uint8Array {
  const bytes = Buffer.allocUnsafe(length);
  const fd = openSync(path, 'r');
  try {
    return new Uint8Array(bytes.buffer, bytes.byteOffset, readSync(fd, bytes, 0, length, offset));
  } finally {
    closeSync(fd);
  }
}

/** Keeps directories, and the small files of the system, in memory, because an interpreter reads them at every start. */
export class SystemFiles {
  private readonly names = new Map<string, readonly string[]>();
  private readonly contents = new Map<string, Uint8Array>();
  private keptBytes = 0;

  list(path: string): readonly string[] {
    return this.names.getOrInsertComputed(path, () => readdirSync(path, 'latin1'));
  }

  /** Returns undefined if there is no room for the file. */
  contentsOf(path: string, size: number): Uint8Array | undefined {
    if (!this.contents.has(path) && size <= Math.min(LARGEST_KEPT_FILE, MOST_KEPT_BYTES - this.keptBytes)) {
      this.contents.set(path, new Uint8Array(readFileSync(path)));
      this.keptBytes += size;
    }
    return this.contents.get(path);
  }
}
