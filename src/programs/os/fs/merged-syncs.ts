import type { Journal } from '../../../sim/disk/journal.js';

/**
 * Notices a message that waits for a sync which the program began only after sending it. The disk merges all the syncs
 * that are waiting to start, so a message that is held for one of them leaves when all have ended. A crash then cannot
 * show that the program sent it too early.
 */
export class MergedSyncs {
  hasDelayedMessage = false;
  private readonly journal: Journal;
  /** The journal's record for which the latest held message waits, or null if the process has had none. */
  private awaitedRecord: number | null = null;

  constructor(journal: Journal) {
    this.journal = journal;
  }

  noteHeldMessage(): void {
    this.awaitedRecord = this.journal.forced;
  }

  noteSync(): void {
    if (this.awaitedRecord !== null && !this.journal.hasStartedSyncOf(this.awaitedRecord))
      this.hasDelayedMessage = true;
  }

  /** The held messages end with their process. */
  noteProcessEnd(): void {
    this.awaitedRecord = null;
  }
}
