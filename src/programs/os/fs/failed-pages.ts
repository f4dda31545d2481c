/**
 * After a failed sync, Linux marks the pages clean although the disk does not have them. Reads still find the new data,
 * and the next sync succeeds, but a page reaches the disk only if the program changes it again.
 */
import type { DataChange } from './file-crash.ts';
import { PAGE_BYTES } from './image.ts';
import type { RegularFile, Restore } from './inodes.ts';

export class FailedPages {
  /** What the disk has instead of each such page, by file and offset. */
  private onDisk = new Map<RegularFile, Map<number, Uint8Array>>();

  /** Records that these changes, which are the latest ones of the file, never reach the disk. */
  add(file: RegularFile, changes: readonly DataChange[]): void {
    const pages = this.onDisk.get(file) ?? new Map<number, Uint8Array>();
    // A truncation is part of the metadata, which does not fail. The bytes that it has removed stay removed.
    let end = file.size;
    for (const { at, length, before, syncedPages } of changes.toReversed()) {
      if (length === null) end = Math.min(end, at);
      const last = Math.min(at + (length ?? 0), end);
      for (let from = at; from < last;) {
        const start = from - (from % PAGE_BYTES);
        const to = Math.min(last, start + PAGE_BYTES);
        if (!syncedPages?.has(start / PAGE_BYTES)) {
          const page = pages.get(start) ?? file.slice(start, PAGE_BYTES);
          page.fill(0, from - start, to - start);
          page.set(before[0]?.[1].subarray(from - at, to - at) ?? [], from - start);
          pages.set(start, page);
        }
        from = to;
      }
    }
    if (pages.size > 0) this.onDisk.set(file, pages);
  }

  /** Returns a write for each failed page that a new change makes dirty again. */
  redirty(file: RegularFile, { sequence, timeUs, at, length, sizeBefore }: DataChange): DataChange[] {
    const pages = length === null && at >= sizeBefore ? undefined : this.onDisk.get(file);
    const writes: DataChange[] = [];
    for (const [start, bytes] of pages ?? []) {
      if (start + PAGE_BYTES <= at || (length !== null && start >= at + length)) continue;
      pages!.delete(start);
      writes.push({ sequence, timeUs, at: start, length: bytes.length, sizeBefore, before: [[start, bytes]] });
    }
    return writes;
  }

  /** Saves all that `crash` changes. */
  checkpoint(): Restore {
    const onDisk = new Map(this.onDisk);
    const files = [...onDisk.keys()].map((file) => file.checkpoint());
    return () => {
      this.onDisk = onDisk;
      for (const restore of files) restore();
    };
  }

  /** Replaces the failed pages with what the disk has, and returns their ranges. */
  crash(): { readonly file: RegularFile; readonly at: number; readonly length: number }[] {
    const lost = [...this.onDisk].flatMap(([file, pages]) =>
      [...pages].map(([at, bytes]) => {
        file.write(at, bytes);
        return { file, at, length: bytes.length };
      }),
    );
    this.onDisk.clear();
    return lost;
  }
}
