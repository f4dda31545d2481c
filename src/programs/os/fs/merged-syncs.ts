import type { DiskDevice } from '../../../sim/disk/file-store.js';

/**
 * Notices a message that waits for a sync which the program began only after sending it. The disk merges all the syncs
 * that are waiting to start, so a message that is held for one of them leaves when all have ended. A crash during
 * those syncs then cannot show that the program sent it too early.
 *
 * The sync of a later request is different. It delays a message only while the disk is busy, as a slow disk could, and
 * the held message cannot have caused that request. It counts only if it may persist a change that preceded the message.
 */
export class MergedSyncs {
  /** Whether a crash has discarded such a message. */
  hasHiddenMessage = false;
  private readonly device: DiskDevice;
  /** The journal's record for which the latest held message waits, or null if the process has had none. */
  private awaitedRecord: number | null = null;
  /** The same for the latest held message that followed a change with no sync in between. */
  private earlyRecord: number | null = null;
  /** The same for the latest held message that a sync of the current event may belong to. */
  private relatedRecord: number | null = null;
  /** The record of the latest sync that delays an earlier message, or 0. */
  private delayingRecord = 0;
  /** When the latest such sync would end on a real disk, if it is awaited and therefore takes no time here. */
  private awaitedUntilUs = 0;
  private hasEndedWhileDelaying = false;

  constructor(device: DiskDevice) {
    this.device = device;
  }

  /** @param isInput whether the event comes from the network. A timer or a completed sync may continue any handler. */
  noteEvent(isInput: boolean): void {
    this.relatedRecord = isInput ? this.earlyRecord : this.awaitedRecord;
  }

  noteHeldMessage(): void {
    const { forced, written } = this.device.journal;
    this.awaitedRecord = forced;
    this.relatedRecord = forced;
    if (written > forced) this.earlyRecord = forced;
  }

  noteSync(record: number, blocks: boolean): void {
    const { device } = this;
    if (this.relatedRecord === null || device.journal.hasStartedSyncOf(this.relatedRecord)) return;
    this.delayingRecord = record;
    if (blocks) return;
    // The blocking syncs are the estimate for this sync, and for any that the disk has already started.
    const blockingUs = device.reservedSyncUs?.() ?? 0;
    const startedUs = device.journal.isSyncing ? blockingUs : 0;
    this.awaitedUntilUs = device.now() + startedUs + 2 * blockingUs;
  }

  /** The held messages end with their process. */
  noteProcessEnd(): void {
    this.hasEndedWhileDelaying =
      this.delayingRecord > this.device.journal.durable || this.device.now() < this.awaitedUntilUs;
    this.awaitedRecord = null;
    this.earlyRecord = null;
    this.relatedRecord = null;
    this.delayingRecord = 0;
    this.awaitedUntilUs = 0;
  }

  /** A crash ends the process first. */
  noteCrash(): void {
    this.hasHiddenMessage ||= this.hasEndedWhileDelaying;
  }
}
