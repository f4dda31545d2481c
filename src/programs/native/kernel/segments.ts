/** System V shared memory. A segment belongs to the boot: it outlives all processes, but not a crash. */
import * as C from '../abi/constants.ts';
import { E, reject } from '../errno.ts';
import { chunksOf } from '../files/mappings.ts';
import { wholePages } from '../files/shared-ranges.ts';
import type { MemoryFiles } from '../tracer.ts';

export interface Segment {
  readonly id: number;
  key: number;
  readonly size: number;
  mode: number;
  /** The real memory, while the node has processes. Otherwise `saved` has the contents, so that nothing real can leak. */
  handle: number | null;
  readonly saved: (readonly [offset: number, bytes: Uint8Array])[];
}

export class Segments {
  private readonly memoryFiles: MemoryFiles;
  private readonly byId = new Map<number, Segment>();
  private lastId = 0;

  constructor(memoryFiles: MemoryFiles) {
    this.memoryFiles = memoryFiles;
  }

  get(id: number): Segment {
    return this.byId.get(id) ?? reject(E.EINVAL);
  }

  withKey(key: number): Segment | undefined {
    return this.byId.values().find((segment) => segment.key === key);
  }

  create(key: number, size: number, mode: number): number {
    const id = ++this.lastId;
    this.byId.set(id, { id, key, size, mode, handle: null, saved: [] });
    return id;
  }

  handleOf(segment: Segment): number {
    segment.handle ??= this.memoryFiles.create(wholePages(segment.size));
    for (const [offset, bytes] of segment.saved.splice(0)) this.memoryFiles.write(segment.handle, offset, bytes);
    return segment.handle;
  }

  /** The key becomes free at once, but the segment stays for as long as it is attached. */
  markRemoved(segment: Segment): void {
    segment.key = C.IPC_PRIVATE;
    segment.mode |= C.SHM_DEST;
  }

  freeRemoved(isAttached: (id: number) => boolean): void {
    for (const { id, mode, handle } of this.byId.values()) {
      if (!(mode & C.SHM_DEST) || isAttached(id)) continue;
      this.byId.delete(id);
      if (handle !== null) this.memoryFiles.close(handle);
    }
  }

  /** Frees the real memory, and keeps the contents for the node's next processes. */
  suspend(): void {
    this.freeRemoved(() => false);
    for (const segment of this.byId.values()) {
      if (segment.handle === null) continue;
      for (const chunk of chunksOf(this.memoryFiles, segment.handle)) segment.saved.push(chunk);
      this.memoryFiles.close(segment.handle);
      segment.handle = null;
    }
  }
}
