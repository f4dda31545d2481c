import type { Description } from '../descriptors.ts';
import { fail } from '../errno.ts';
import type { Inode, RegularFile } from './inodes.ts';
import { FILE_LIMITS } from './limits.ts';
import type { Storage, Sync, SyncOptions } from './storage.ts';

export interface OpenMode {
  readonly create?: boolean;
  readonly exclusive?: boolean;
  readonly truncate?: boolean;
  readonly directory?: boolean;
  readonly noFollow?: boolean;
  readonly read?: boolean;
  readonly write?: boolean;
  readonly append?: boolean;
  /** Whether the host must follow every write with a sync. */
  readonly sync?: boolean;
  /** The permission bits of a new file, before the umask is applied. Default: 0o666. */
  readonly permissions?: number;
}

/** An open file or directory. It stays usable after its last name has been removed. */
export class OpenFile implements Description {
  references = 0;
  readonly inode: Inode;
  mode: OpenMode;
  position = 0;
  private readonly storage: Storage;
  /** Each open file reports a failure once, even if another one has reported it already. */
  private reportedFailures = 0;

  constructor(storage: Storage, inode: Inode, mode: OpenMode) {
    this.storage = storage;
    this.inode = inode;
    this.mode = mode;
    if (inode.type !== 'file') return;
    storage.noteOpen(inode);
    this.reportedFailures = inode.failures.reported;
  }

  private get file(): RegularFile {
    return this.inode.type === 'file' ? this.inode : fail(this.inode.type === 'directory' ? 'EISDIR' : 'EINVAL');
  }

  /** @param at the offset, or null to use and advance the position */
  read(into: Uint8Array, at: number | null = null): number {
    if (!this.mode.read) fail('EBADF');
    if ((at ?? 0) < 0) fail('EINVAL');
    const count = this.storage.read(this.file, at ?? this.position, into);
    if (at === null) this.position += count;
    return count;
  }

  /**
   * Returns the number of bytes written, which is smaller than requested only if the disk is full.
   *
   * @param offset the offset, or null to use and advance the position
   */
  write(bytes: Uint8Array, offset: number | null = null): number {
    if (!this.mode.write) fail('EBADF');
    if ((offset ?? 0) < 0) fail('EINVAL');
    if (bytes.length === 0) return 0;
    if (this.file.sink !== null) {
      this.storage.sinkWrites += 1;
      this.file.sink(bytes);
      return bytes.length;
    }
    const at = this.mode.append ? this.inode.size : (offset ?? this.position);
    if (at + bytes.length > FILE_LIMITS.size) fail('EFBIG');
    const count = this.file.roomAt(at, bytes.length, this.storage.freeBytesFor(this.file));
    if (count === 0) this.storage.errors.failForSpace(this.file.path, this.file);
    if (count < bytes.length) this.storage.writeShort(this.file, at, bytes.subarray(0, count));
    else this.storage.write(this.file, at, bytes);
    if (offset === null) this.position = at + count;
    return count;
  }

  /** Reserves the space up to the end of a range, so that writes to it succeed on a full disk. */
  reserve(at: number, length: number): void {
    const { file, storage } = this;
    if (file.roomAt(at, length, storage.freeBytesFor(file)) < length) storage.errors.failForSpace(file.path, file);
    file.reservedBytes = Math.max(file.reservedBytes, at + length);
    storage.space.noteChange(file);
  }

  /** @param whence 0 for the start of the file, 1 for the current position and 2 for the end */
  seek(offset: number, whence: number): number {
    const origin = [0, this.position, this.inode.size][whence] ?? fail('EINVAL');
    if (origin + offset < 0) fail('EINVAL');
    this.position = origin + offset;
    return this.position;
  }

  truncate(size: number): void {
    if (!this.mode.write || size < 0) fail('EINVAL');
    if (size > FILE_LIMITS.size) fail('EFBIG');
    this.storage.resize(this.file, size);
  }

  sync(options: SyncOptions = {}): Sync {
    const { inode } = this;
    const sync = this.storage.sync(inode, {
      dataOnly: options.dataOnly,
      blocks: options.blocks,
      range: options.range,
      reportedFailures: this.reportedFailures,
    });
    if (inode.type === 'file') this.reportedFailures = inode.failures.count;
    return sync;
  }

  close(): void {
    if (this.inode.type === 'file') this.storage.noteClosed(this.inode);
  }
}
