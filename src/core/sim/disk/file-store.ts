import type { Microseconds } from '../message.ts';
import type { RandomStream } from '../random/random.ts';
import type { Corruption, DiskDamage, DiskHealth } from './disk-health.ts';
import type { Journal, StoredHandle } from './journal.ts';

/** A change to a file or directory that a crash has undone. Paths are the current ones, with one character per byte. */
export interface UndoneChange {
  readonly op: 'write' | 'truncate' | 'create' | 'rename' | 'remove';
  readonly path: string;
  readonly inode: number;
  /** The file or directory whose sync would have made the change durable. */
  readonly missingSync: string;
  /** Set if the program did sync the file, and the sync failed. */
  readonly hasFailed?: true;
  /** Set if the program called `sync_file_range` instead of syncing the file. */
  readonly isRangeFlushed?: true;
  /** Set if the program has since synced a range of the file that does not include the whole write. */
  readonly isOutsideSync?: true;
  /** Set if the file has no name before or after the crash, so that `path` may now belong to another file. */
  readonly isDeleted?: true;
  /** The range of a write. At least a part of it was lost. */
  readonly at?: number;
  readonly length?: number;
}

/** What a file system needs from its node. */
export interface DiskDevice {
  readonly journal: Journal;
  readonly health: DiskHealth;
  /** Returns the virtual time. */
  now(): Microseconds;
  /** Whether a fault has ended the process during the current handler, so that its further actions never happen. */
  isEnding(): boolean;
  /** Reports that a fault has made an operation fail. */
  onError?(): void;
  /** Adds a sync of its own to the disk's work, and returns the node's monotonic time at which it is due to end. */
  reserveSync?(): Microseconds;
  /** @internal Returns the total duration of the reserved syncs that have not started yet. */
  reservedSyncUs?(): Microseconds;
  /** @internal Returns how long the disk has worked on the sync in progress. */
  workedSyncUs?(): Microseconds;
}

/** A file system on a node's disk. Unlike a log, it decides for itself which unsynced changes survive a crash. */
export interface FileStore extends StoredHandle {
  /** How many of its records the journal has discarded so far. */
  readonly discardedRecords: number;
  /** @internal The paths of the mapped files whose earlier values a power failure could not keep. */
  readonly unwatchedPaths?: ReadonlySet<string>;
  /** Called before the resources of a process are released. */
  endProcess(): void;
  /** @internal Called before a fault of the whole disk starts or ends. */
  beforeHealthChange?(): void;
  /** Makes durable what background writeback has written by now. */
  writeBack(): void;
  /**
   * Called when the node crashes, before the journal discards its pending writes.
   *
   * @param kept how many of the journal's pending writes still complete
   * @param isTorn false to also allow that all unsynced changes are kept, or that none is
   */
  crash(kept: number, isTorn: boolean): readonly UndoneChange[];
  /** @internal Returns `interruptedSync` for the observation of the kill or crash that has just happened. */
  takeInterruptedSync?(): number | undefined;
  /**
   * Damages a file that the node has written. Returns the file and the offset, or null if there is no such file.
   *
   * @param path a pattern that the path must match
   */
  corrupt(how: Corruption, random: RandomStream, path?: string): DiskDamage | null;
}
