import { Fifo, type Linked } from '../events/fifo.ts';

/** The interface between the journal and a file on a simulated disk. */
export interface StoredHandle {
  readonly name: string;
  /** Reverts the most recent write. */
  undo(data: unknown): void;
  /** Marks the oldest pending write as durable. */
  settle(data: unknown): void;
  /**
   * Implemented by files that track how much of their content a sync covers.
   *
   * @param writes how many of the file's pending writes it covers, if not all. Such a file must only be appended to.
   */
  syncStarts?(writes?: number): void;
  syncEnds?(): void;
  /** Returns a copy of the written contents. */
  copy(): unknown;
  /** Durably replaces the contents with a copy, or resets the file if `copy` is undefined. */
  replace(copy: unknown): void;
  /** Called after a crash, once all non-durable writes have been reverted. */
  recovered(): void;
}

/** Receives each write as it happens. */
export interface DiskWatcher {
  cellWritten(name: string, value: unknown): void;
  appended(name: string, index: number, entry: unknown, forced: boolean): void;
  truncated(name: string, length: number): void;
  compacted(name: string, firstKept: number): void;
  mapWritten(name: string, key: string | number, value: unknown): void;
}

class Write implements Linked<Write> {
  readonly handle: StoredHandle;
  readonly data: unknown;
  next: Write | null = null;

  constructor(handle: StoredHandle, data: unknown) {
    this.handle = handle;
    this.data = data;
  }
}

/**
 * The writes to one disk that are not yet durable, in program order, each with its undo record. A node reads its own
 * writes, and a crash undoes them in reverse order. Writes are counted from the start of the run. `written` is the
 * total number of writes, and `durable` is the number that would survive a crash.
 */
export class Journal {
  /** True if writes become durable immediately, without a sync. */
  readonly instant: boolean;
  /** A hook that receives each written value when payloads are frozen or hashed. */
  strict: ((value: unknown) => void) | null = null;
  /** Freezes a value, if written values are frozen. */
  freeze: ((value: unknown) => void) | null = null;
  watcher: DiskWatcher | null = null;
  written = 0;
  durable = 0;
  /** The number of writes that have been reported to listeners as durable. */
  reported = 0;
  /** The number of the last write that messages must wait for. */
  forced = 0;
  /** The number of the last write covered by the sync in progress, or 0 if there is none. */
  private syncing = 0;
  private readonly pending = new Fifo<Write>();
  /** The number of active faults that make the disk acknowledge syncs without persisting the data. */
  private lies = 0;
  /**
   * Writes that the disk acknowledged without persisting them. A crash loses these writes, and the next real sync
   * persists them.
   */
  private claimed: Write[] = [];
  /**
   * If this field is set, the process is about to crash, and writes whose number exceeds this value never become
   * durable.
   */
  private keptBackFrom: number | null = null;

  constructor(instant: boolean) {
    this.instant = instant;
  }

  /** Records a write and returns true if it is durable immediately. */
  record(handle: StoredHandle, data: unknown, forced: boolean): boolean {
    this.written += 1;
    if (this.instant && this.keptBackFrom === null) {
      this.durable = this.written;
      this.forced = this.written;
      this.settle(new Write(handle, data));
      return true;
    }
    if (forced) this.forced = this.written;
    this.pending.push(new Write(handle, data));
    return false;
  }

  /** Makes later messages wait until every write so far is durable. */
  force(): void {
    this.forced = this.written;
  }

  /** Makes later messages wait for the pending writes to a file, or only for those whose record matches. */
  forceWritesTo(handle: StoredHandle, matches?: (data: unknown) => boolean): void {
    if (this.forced === this.written) return;
    let number = this.durable;
    for (let write = this.pending.first; write !== null; write = write.next) {
      number += 1;
      if (write.handle === handle && (matches?.(write.data) ?? true)) this.forced = Math.max(this.forced, number);
    }
  }

  /** True if a forced write is pending and no sync is in progress. */
  get needsSync(): boolean {
    return this.forced > this.durable && this.syncing === 0;
  }

  get isSyncing(): boolean {
    return this.syncing !== 0;
  }

  /** @internal Whether the write with this number is durable, or is covered by the sync in progress. */
  hasStartedSyncOf(write: number): boolean {
    return write <= Math.max(this.durable, this.syncing);
  }

  /** Prevents later writes from becoming durable, so that a crash loses them. */
  keepBack(): void {
    this.keptBackFrom = this.written;
  }

  /** Allows writes to become durable again. */
  stopKeepingBack(): void {
    this.keptBackFrom = null;
  }

  /**
   * Abandons the sync in progress, and leaves the unsynced writes pending for the next process. Returns false if
   * `keepBack` was called, in which case the caller must call `crash`.
   */
  outliveProcess(): boolean {
    this.syncing = 0;
    return this.keptBackFrom === null;
  }

  /** True if the disk acknowledges syncs without persisting the data. */
  get isLying(): boolean {
    return this.lies > 0;
  }

  /** Increments or decrements the number of active `lying-sync` faults. */
  changeLies(by: 1 | -1): void {
    this.lies += by;
  }

  /**
   * Marks a write as durable or, during a `lying-sync` fault, as acknowledged but not persisted. A real sync also
   * persists writes that were falsely acknowledged earlier.
   */
  private settle(write: Write): void {
    if (this.isLying) {
      this.claimed.push(write);
      return;
    }
    if (this.claimed.length > 0) this.persistClaimed();
    write.handle.settle(write.data);
  }

  private persistClaimed(): void {
    for (const write of this.claimed) write.handle.settle(write.data);
    this.claimed = [];
  }

  /** Starts a sync and notifies the files that track sync progress. */
  startSync(handles: readonly StoredHandle[]): void {
    this.syncing = this.written;
    for (let index = 0; index < handles.length; index += 1) handles[index]!.syncStarts?.();
  }

  /** @internal Starts a sync that leaves the writes after the one with this number pending. */
  startSyncUpTo(last: number, handles: readonly StoredHandle[]): void {
    this.syncing = last;
    const covered: StoredHandle[] = [];
    for (let write = this.pending.first!; covered.length < last - this.durable; write = write.next!)
      covered.push(write.handle);
    for (const handle of handles) handle.syncStarts?.(covered.filter((each) => each === handle).length);
  }

  /** Completes the sync in progress and returns the number of writes it covered. */
  endSync(handles: readonly StoredHandle[]): number {
    const covered = this.syncing - this.durable;
    for (let left = covered; left > 0; left -= 1) this.settle(this.pending.shift());
    for (let index = 0; index < handles.length; index += 1) handles[index]!.syncEnds?.();
    this.durable = this.syncing;
    this.reported = this.durable;
    this.syncing = 0;
    return covered;
  }

  /** Rebases the write counters so that they exclude durable writes, and returns the number excluded. */
  rebase(): number {
    const { durable } = this;
    this.written -= durable;
    this.forced = Math.max(0, this.forced - durable);
    if (this.syncing !== 0) this.syncing -= durable;
    this.durable = 0;
    this.reported = 0;
    return durable;
  }

  /** The number of falsely acknowledged writes, which a crash would lose. */
  get claimedWrites(): number {
    return this.claimed.length;
  }

  /** The number of writes in flight to the disk. Some of these writes may survive a crash. */
  get inFlight(): number {
    return (this.keptBackFrom ?? this.written) - this.durable;
  }

  /** The number of writes that a crash would lose now. */
  get unsynced(): number {
    return this.written - this.durable;
  }

  /**
   * Simulates a crash by reverting all falsely acknowledged writes and all but the first `kept` pending writes. Returns
   * the number of writes lost.
   */
  crash(handles: Iterable<StoredHandle>, kept = 0): number {
    const pending = this.pending.drain();
    const torn = this.claimed.length > 0 ? [] : pending.splice(0, kept);
    const lost = [...this.claimed, ...pending];
    for (const write of lost.reverse()) write.handle.undo(write.data);
    for (const write of torn) write.handle.settle(write.data);
    this.claimed = [];
    this.keptBackFrom = null;
    for (const handle of handles) handle.recovered();
    this.syncing = 0;
    this.written -= lost.length;
    this.durable = this.written;
    if (!this.instant) this.reported = this.written;
    this.forced = this.written;
    return lost.length;
  }
}
