import { FILES, type FileRecord } from '../../../core/sim/disk/file-record.ts';
import type { DiskDevice } from '../../../core/sim/disk/file-store.ts';
import type { StoredHandle } from '../../../core/sim/disk/journal.ts';
import { drawIndex } from '../../../core/sim/random/random.ts';
import { LimitExceeded } from '../errno.ts';
import type { Step, Unsynced } from './durability.ts';
import type { ByteRange } from './file-crash.ts';
import type { Inode, Restore } from './inodes.ts';
import { FILE_LIMITS } from './limits.ts';

const WRITEBACK_INTERVAL_US = 1_000_000;

export interface StartedSync {
  /** The number of the sync's record in the journal. */
  record: number;
  readonly sequence: number;
  readonly inode: Inode | null;
  readonly dataOnly: boolean;
  readonly blocks: boolean;
  readonly range: ByteRange | undefined;
  /** For a blocking sync, the expected duration of all syncs that were waiting when it was reserved, including itself. */
  endsAfterUs?: number | undefined;
  /** Set if this sync counts as ended before the journal says so. A lying disk only claims to persist the data. */
  earlyEnd?: 'persisted' | 'claimed';
  /** Set if the process was killed in an earlier blocking sync, so that it never began this one. */
  isUndone?: true;
}

type Owner = StoredHandle & { readonly user: { random(): number } };

/** Numbers the changes to a node's files, and records them in the journal of its disk, which times the syncs. */
export class ChangeLog {
  unsynced!: Unsynced;
  sequence = 0;
  /** Chooses what the next crash keeps. Null until the first change after a boot. */
  seed: number | null = null;
  syncs: StartedSync[] = [];
  lastRecord = 0;
  /** The first change that a process made after a fault had ended it. */
  firstUnreal: number | null = null;
  /** The sync that `interrupt` has returned to, until the end of the process has been reported. */
  interruptedSync: number | undefined;
  /** The latest recorded operation that `interrupt` has not undone. */
  private lastReached = 0;
  private readonly device: DiskDevice;
  private readonly owner: Owner;
  private nextWritebackUs = 0;
  private readonly inEvent = { changes: 0, bytes: 0 };

  constructor(device: DiskDevice, owner: Owner) {
    this.device = device;
    this.owner = owner;
  }

  beginEvent(): void {
    this.inEvent.changes = this.inEvent.bytes = 0;
  }

  /** @throws LimitExceeded if the node has exceeded a limit */
  begin(bytes = 0): Step {
    const { device, inEvent } = this;
    inEvent.changes += 1;
    inEvent.bytes += bytes;
    if (inEvent.bytes > FILE_LIMITS.bytesAtOnce)
      throw new LimitExceeded(`wrote more than ${FILE_LIMITS.bytesAtOnce / 2 ** 20} MB to files without blocking`);
    if (inEvent.changes > FILE_LIMITS.changesAtOnce)
      throw new LimitExceeded(`made more than ${FILE_LIMITS.changesAtOnce} file changes without blocking`);
    if (device.journal.unsynced > FILE_LIMITS.unsyncedChanges)
      throw new LimitExceeded(`made more than ${FILE_LIMITS.unsyncedChanges} file changes without a sync`);
    if (device.isEnding()) this.firstUnreal ??= this.sequence + 1;
    if (this.seed === null) {
      const seed = drawIndex(() => this.owner.user.random(), 2 ** 31);
      this.seed = seed;
      this.sequence += 1;
      this.record(() => ({ op: 'start', seed }));
    }
    const timeUs = device.now();
    if (timeUs >= this.nextWritebackUs) this.writeBack();
    return { sequence: ++this.sequence, timeUs };
  }

  record(describe: () => FileRecord, sync: StartedSync | null = null): void {
    if (this.firstUnreal !== null) return;
    const { journal } = this.device;
    const record = journal.strict === null && journal.watcher === null ? null : describe();
    journal.strict?.(record);
    journal.record(this.owner, sync, sync !== null);
    this.lastRecord = journal.written;
    this.lastReached = this.sequence;
    journal.watcher?.appended(FILES, this.sequence, record, sync !== null);
  }

  /** Completes a sync. */
  settle({ inode, sequence, dataOnly, range, isUndone }: StartedSync): void {
    if (isUndone) return;
    if (range !== undefined && inode?.type === 'file') this.unsynced.syncRange(inode, sequence, dataOnly, range);
    else this.unsynced.sync(inode, sequence, dataOnly);
  }

  /** Undoes what the program did after a blocking sync, because its process ended before that sync did. */
  interrupt({ sequence }: StartedSync): void {
    this.unsynced.revert(sequence);
    if (sequence >= this.lastReached) return;
    this.interruptedSync = sequence;
    this.lastReached = sequence;
  }

  /** Saves all that a power failure changes. */
  checkpoint(): Restore {
    const { seed, nextWritebackUs, interruptedSync, lastReached } = this;
    const restore = this.unsynced.checkpoint();
    return () => {
      restore();
      Object.assign(this, { seed, nextWritebackUs, interruptedSync, lastReached });
    };
  }

  writeBack(): void {
    const { health, journal } = this.device;
    this.nextWritebackUs = this.device.now() + WRITEBACK_INTERVAL_US;
    const isWorking = health.stalls === 0 && !health.isBroken && !health.errors.some(({ code }) => code === 'EIO');
    if (health.writesBack && isWorking && !journal.isLying) this.unsynced.writeBack(this.device.now());
  }
}
