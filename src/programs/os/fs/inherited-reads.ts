import type { RegularFile } from './inodes.ts';

/** Tracks how much a restarted program can have seen of the contents that its predecessor left in each file. */
export class InheritedReads {
  /** By the file's path at the restart: the number of leading bytes, or infinity for the whole file. */
  readonly bytesByPath = new Map<string, number>();
  private readonly inherited = new WeakMap<RegularFile, { readonly path: string; bytes: number }>();

  noteProcessEnd(file: RegularFile): void {
    this.inherited.set(file, { path: file.path, bytes: Number.POSITIVE_INFINITY });
  }

  noteResize(file: RegularFile): void {
    const left = this.inherited.get(file);
    if (left !== undefined) left.bytes = Math.min(left.bytes, file.size);
  }

  /** Notes that a program has read or mapped the file. */
  noteRead(file: RegularFile): void {
    const left = this.inherited.get(file);
    if (left !== undefined) this.bytesByPath.set(left.path, Math.max(left.bytes, this.bytesByPath.get(left.path) ?? 0));
  }
}
