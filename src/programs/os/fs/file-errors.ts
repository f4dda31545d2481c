import { endErrors, type FileFault } from '../../../core/sim/disk/disk-health.ts';
import type { DiskDevice } from '../../../core/sim/disk/file-store.ts';
import { matchesPath } from '../../../core/sim/disk/path-pattern.ts';
import { fail } from '../errno.ts';
import type { ChangeLog } from './change-log.ts';
import type { Inode, RegularFile } from './inodes.ts';

/** Makes the calls of programs fail while a `disk` fault with an `error` is active. */
export class FileErrors {
  private readonly device: DiskDevice;
  private readonly log: ChangeLog;

  constructor(device: DiskDevice, log: ChangeLog) {
    this.device = device;
    this.log = log;
  }

  private faultOn(code: FileFault['code'], file: Pick<Inode, 'path' | 'isVolatile'>): FileFault | undefined {
    const applies = (fault: FileFault) => fault.code === code && matchesPath(fault.path ?? '/', file.path);
    return file.isVolatile || this.log.firstUnreal !== null || this.device.isEnding()
      ? undefined
      : this.device.health.errors.find(applies);
  }

  private noteError(code: FileFault['code'], path: string): void {
    const fault = this.faultOn(code, { path, isVolatile: false });
    if (fault?.mayExit) this.device.health.waivesExit = true;
    if (fault?.once) endErrors(this.device.health, fault.id);
    this.device.onError?.();
  }

  deniesSpace(file: Pick<Inode, 'path' | 'isVolatile'>): boolean {
    return this.device.health.errors.length > 0 && this.faultOn('ENOSPC', file) !== undefined;
  }

  /** A program may treat a short write as the error, or get ENOSPC when it writes the rest. */
  noteShortWrite(file: RegularFile): void {
    if (this.faultOn('ENOSPC', file)?.mayExit) this.device.health.waivesExit = true;
    this.device.onError?.();
  }

  failForSpace(path: string, { number: inode }: Inode): never {
    this.log.begin();
    // The record may trigger a kill, after which no fault applies to the process.
    this.noteError('ENOSPC', path);
    this.log.record(() => ({ op: 'fail', code: 'ENOSPC', path, inode }));
    fail('ENOSPC');
  }

  /** Fails to write the dirty pages that a sync covers and a fault affects. Returns false if there are none. */
  failWrites(inode: Inode | null, sequence: number): boolean {
    const failing = () => this.log.unsynced.dirtyFiles(inode).filter((file) => this.faultOn('EIO', file));
    if (failing().length === 0) return false;
    // The syncs in progress will report success, so their data must not fail.
    if (!this.device.journal.isLying)
      for (const sync of this.log.syncs) if (sync.record > this.device.journal.durable) this.log.settle(sync);
    const files = failing();
    for (const file of files) {
      this.log.unsynced.failWrites(file, sequence);
      file.failures.count += 1;
      this.noteError('EIO', file.path);
    }
    return files.length > 0;
  }
}
