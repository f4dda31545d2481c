import type { OperatingSystem } from '../../sim/process/operating-system.js';
import type { Storage } from './storage.js';

/** Keeps a node's files, with their unsynced changes, from one process to the next. */
export class PageCache implements OperatingSystem {
  /** Null until a process has recovered the files from the disk. */
  storage: Storage | null = null;

  get keepsWrites(): boolean {
    return this.storage?.isUsed === true;
  }

  onWritesLost(): void {
    this.storage = null;
  }
}
