/**
 * A program cannot map a simulated file, so it maps a mirror of the file in real memory. Changes to the file are copied
 * to the mirror at once. Stores to the mirror are copied to the file whenever anything could observe them.
 */

import type { FileImage } from '../../os/fs/image.ts';
import { type Inode, imageOf, type Mapping, type RegularFile } from '../../os/fs/inodes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { NEVER, type Timer } from '../kernel/scheduler.ts';
import type { MemoryFiles } from '../tracer.ts';

const PAGE = 4096;
const CHUNK = 2 ** 20;
/** How often stores become dirty pages, so that background writeback finds them. */
const COLLECTION_NS = 5e9;

/** Yields copies of the parts of a file in real memory that have ever been accessed. */
export function* chunksOf(files: MemoryFiles, handle: number): Generator<readonly [offset: number, bytes: Uint8Array]> {
  for (let extent = files.nextExtent(handle, 0); extent !== null; extent = files.nextExtent(handle, extent[1])) {
    const [start, end] = extent;
    for (let at = start; at < end; at += CHUNK) {
      const bytes = new Uint8Array(Math.min(CHUNK, end - at));
      files.read(handle, at, bytes);
      yield [at, bytes];
    }
  }
}

function isZero(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length; at += 1) if (bytes[at] !== 0) return false;
  return true;
}

class Mirror implements Mapping {
  readonly handle: number;
  isWritable = false;
  private readonly kernel: Kernel;
  private readonly file: RegularFile;
  private size: number;
  private isCollecting = false;

  constructor(kernel: Kernel, file: RegularFile) {
    const { memoryFiles } = kernel.parts.tracer;
    this.kernel = kernel;
    this.file = file;
    this.size = file.size;
    this.handle = memoryFiles.create(file.size);
    for (const [page, bytes] of (imageOf(file) as FileImage).pages)
      memoryFiles.write(this.handle, page * PAGE, bytes.subarray(0, Math.max(0, file.size - page * PAGE)));
  }

  follow(from: number, to: number): void {
    if (this.isCollecting) return;
    const { file, handle, size: previous } = this;
    const { memoryFiles } = this.kernel.parts.tracer;
    if (file.size !== previous) memoryFiles.resize(handle, file.size);
    this.size = file.size;
    const end = Math.min(to, file.size);
    const buffer = new Uint8Array(Math.max(0, Math.min(CHUNK, end - from)));
    for (let at = from; at < end; at += CHUNK) {
      const bytes = buffer.subarray(0, file.read(at, buffer.subarray(0, end - at)));
      // The mirror of a sparse file must stay sparse.
      if (at < previous || !isZero(bytes)) memoryFiles.write(handle, at, bytes);
    }
  }

  collect(): void {
    if (!this.isWritable || this.isCollecting) return;
    const { file, handle } = this;
    const { tracer, storage } = this.kernel.parts;
    if (!tracer.memoryFiles.mayHaveStores(handle, this.size)) return;
    this.isCollecting = true;
    try {
      const { allocations } = storage.space;
      const holes = new Set(file.pageNumbers);
      for (const [at, bytes] of chunksOf(tracer.memoryFiles, handle)) {
        storage.store(file, at, bytes);
        for (let done = 0; done < bytes.length; done += PAGE) holes.delete((at + done) / PAGE);
      }
      // MADV_REMOVE takes pages out of the mirror.
      const zeros = new Uint8Array(PAGE);
      for (const page of holes) storage.store(file, page * PAGE, zeros);
      if (storage.space.allocations > allocations && storage.space.isExceeded)
        this.kernel.gaps.refuseForGood("SIGBUS for a store to a mapping that exceeds 'disk.size'");
    } finally {
      this.isCollecting = false;
    }
  }
}

export class Mappings {
  private readonly kernel: Kernel;
  private readonly mirrors = new Map<RegularFile, Mirror>();
  private readonly opens = new Map<Inode, number>();
  private readonly timer: Timer = { deadline: NEVER, interval: 0, fire: () => this.collect() };

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Returns the handle of the real memory that stands for a file. */
  mirror(file: RegularFile, isWritable: boolean): number {
    const { kernel } = this;
    kernel.parts.storage.inheritedReads.noteRead(file);
    let mirror = this.mirrors.get(file);
    if (mirror === undefined) {
      // Existing mappings keep their memory, and nothing else can observe a deleted file that nobody has open.
      for (const each of this.mirrors.keys()) if (each.links === 0 && !this.opens.has(each)) this.drop(each);
      mirror = new Mirror(kernel, file);
      this.mirrors.set(file, mirror);
      file.mappings.add(mirror);
    }
    if (isWritable) this.watchStores(file);
    return mirror.handle;
  }

  /** Finding stores means reading the whole mirror, so it starts only when a mapping allows them. */
  watchStores(file: RegularFile): void {
    const { kernel, timer } = this;
    const mirror = this.mirrors.get(file);
    if (mirror === undefined) return;
    mirror.isWritable = true;
    if (!file.isVolatile) kernel.parts.storage.storedFiles.add(file);
    if (timer.deadline === NEVER) kernel.scheduler.setTimer(timer, kernel.clock.ns + COLLECTION_NS, COLLECTION_NS);
  }

  onOpen(inode: Inode, change: number): void {
    const count = (this.opens.get(inode) ?? 0) + change;
    if (count === 0) this.opens.delete(inode);
    else this.opens.set(inode, count);
  }

  collect(): void {
    for (const mirror of this.mirrors.values()) mirror.collect();
  }

  /** Leaves out shared memory, which is often large and survives no power failure. */
  collectFromDisk(): void {
    for (const [file, mirror] of this.mirrors) if (!file.isVolatile) mirror.collect();
  }

  private drop(file: RegularFile): void {
    const mirror = this.mirrors.get(file)!;
    file.mappings.delete(mirror);
    this.mirrors.delete(file);
    this.kernel.parts.tracer.memoryFiles.close(mirror.handle);
  }

  release(): void {
    for (const file of this.mirrors.keys()) this.drop(file);
  }
}
