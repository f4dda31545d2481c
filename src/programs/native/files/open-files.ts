import { prefixOf } from '../../os/data.ts';
import type { Inode } from '../../os/fs/inodes.ts';
import type { OpenFile } from '../../os/fs/open-file.ts';
import * as C from '../abi/constants.ts';
import { Description } from '../descriptions/description.ts';
import { E, reject } from '../errno.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { sendSignal } from '../kernel/signals.ts';
import { bytesOf } from '../memory.ts';
import { type FileNode, modeOf, statusOf, typeOf, type VirtualNode } from './nodes.ts';
import type { Place } from './paths.ts';

/** An open file or directory. */
export abstract class FileDescription extends Description {
  readonly node: FileNode;
  position = 0;
  /** The names that a directory had when the program began to read it. */
  listing: readonly string[] | null = null;
  protected readonly kernel: Kernel;

  constructor(kernel: Kernel, node: FileNode, flags: number) {
    super();
    this.kernel = kernel;
    this.node = node;
    this.mode = modeOf(node);
    this.flags = flags & ~(C.O_CREAT | C.O_EXCL | C.O_TRUNC | C.O_CLOEXEC);
  }

  get label(): string {
    return this.node.path;
  }

  get size(): number {
    return statusOf(this.node).size;
  }

  get isReadable(): boolean {
    return (this.flags & C.O_ACCMODE) !== C.O_WRONLY && !(this.flags & C.O_PATH);
  }

  get isWritable(): boolean {
    return (this.flags & C.O_ACCMODE) !== 0 && !(this.flags & C.O_PATH);
  }

  override get unreadBytes(): number {
    return this.size - this.position;
  }

  protected abstract contentAt(offset: number, limit: number): Uint8Array;

  readAt(offset: number, limit: number): Uint8Array {
    if (!this.isReadable) reject(E.EBADF);
    return typeOf(this.node) === C.S_IFDIR ? reject(E.EISDIR) : this.contentAt(offset, limit);
  }

  /** Returns the offset from which lseek or a record lock counts. */
  originOf(whence: number): number {
    if (whence === C.SEEK_SET) return 0;
    if (whence === C.SEEK_CUR) return this.position;
    return whence === C.SEEK_END ? this.size : reject(E.EINVAL);
  }

  override write(_bytes: Uint8Array): number {
    return E.EBADF;
  }

  override close(): void {
    this.kernel.locks.release(this);
  }
}

/** An open file or directory of the node's own file system. */
export class DiskFile extends FileDescription {
  declare readonly node: Inode;
  readonly file: OpenFile;
  /** The name under which the file was opened, which follows renames. */
  place: Place;

  constructor(kernel: Kernel, file: OpenFile, place: Place, flags: number) {
    super(kernel, file.inode, flags);
    this.file = file;
    this.place = place;
    kernel.files.watches.onOpened(this);
    kernel.mappings.onOpen(this.node, 1);
  }

  override get size(): number {
    return this.node.size;
  }

  protected contentAt(offset: number, limit: number): Uint8Array {
    const bytes = new Uint8Array(Math.max(0, Math.min(limit, this.size - offset)));
    return prefixOf(bytes, this.file.read(bytes, offset));
  }

  /** RLIMIT_FSIZE of the calling process. */
  private get sizeLimit(): number {
    const soft = this.kernel.scheduler.current?.process.limits.get(C.RLIMIT_FSIZE)?.[0] ?? -1;
    return soft < 0 ? Number.POSITIVE_INFINITY : soft;
  }

  private requireSize(size: number): void {
    if (size <= this.sizeLimit) return;
    const thread = this.kernel.scheduler.current!;
    sendSignal(thread.process, { number: C.SIGXFSZ, code: C.SI_USER, sender: thread.process.id }, thread);
    reject(E.EFBIG);
  }

  writeAt(at: number, bytes: Uint8Array): number {
    const count = this.writeWithoutEvent(at, bytes);
    if (count > 0) this.kernel.files.watches.onUsed(this, C.IN_MODIFY);
    return count;
  }

  /** Linux does not report a write through io_submit to inotify. */
  writeWithoutEvent(at: number, bytes: Uint8Array): number {
    if (!this.isWritable) reject(E.EBADF);
    if (bytes.length > 0) this.requireSize(at + 1);
    return this.file.write(prefixOf(bytes, Math.max(0, this.sizeLimit - at)), at);
  }

  resize(size: number): void {
    if (!this.isWritable || size < 0) reject(E.EINVAL);
    this.kernel.finishDirectTransfers(this.node);
    if (size > this.size) this.requireSize(size);
    this.file.truncate(size);
    this.kernel.files.watches.onChanged(this.place, C.IN_MODIFY);
  }

  override close(): void {
    if (this.isWritable) this.kernel.files.watches.onUsed(this, C.IN_CLOSE_WRITE);
    this.closeUnreported();
  }

  /** Closes a file that the kernel has opened for its own use. */
  closeUnreported(): void {
    super.close();
    this.file.close();
    this.kernel.files.watches.onClosed(this);
    // Another thread may wait for one of the locks.
    this.kernel.scheduler.hasChanged = true;
    this.kernel.mappings.onOpen(this.node, -1);
  }
}

/** An open file or directory of the installed software or of /proc. It cannot be changed. */
export class VirtualFile extends FileDescription {
  declare readonly node: VirtualNode;
  private generated: Uint8Array | null = null;

  protected contentAt(offset: number, limit: number): Uint8Array {
    const { content, path, size = 0 } = this.node;
    if (content === undefined)
      return this.kernel.parts.software.read(path, offset, Math.max(0, Math.min(limit, size - offset)));
    if (offset === 0 || this.generated === null) this.generated = bytesOf(content());
    return prefixOf(offset === 0 ? this.generated : this.generated.subarray(offset), limit);
  }
}

/** A descriptor from O_PATH. It cannot be read or written, but it keeps a removed name in use. */
export class PathFile extends VirtualFile {
  place: Place;

  constructor(kernel: Kernel, place: Place, flags: number) {
    super(kernel, place.node!, flags);
    this.place = place;
    kernel.files.watches.onOpened(this);
  }

  override close(): void {
    super.close();
    this.kernel.files.watches.onClosed(this);
  }
}
