import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { PrimaryBackupOptions } from './options.ts';

/**
 * The primary's part of a planned switchover. The primary rejects new requests, waits until the successor has its whole
 * log, and then asks the view service to promote the successor. If the view has not changed within `deadAfter`, the
 * primary resumes serving requests.
 */
export class Switchover {
  private readonly host: Host;
  private current: { readonly to: NodeId; readonly untilUs: Microseconds; isReady: boolean } | null = null;

  constructor(host: Host) {
    this.host = host;
  }

  get isUnderWay(): boolean {
    return this.current !== null && this.host.now() < this.current.untilUs;
  }

  /** The successor if a switchover is in progress and the successor has caught up, otherwise null. */
  get successor(): NodeId | null {
    return this.isUnderWay && this.current!.isReady ? this.current!.to : null;
  }

  begin(to: NodeId): void {
    const { deadAfter } = this.host.options as PrimaryBackupOptions;
    if (!this.isUnderWay) this.current = { to, untilUs: this.host.now() + deadAfter, isReady: false };
  }

  /** Returns true on the first call after the successor has caught up, and false on all other calls. */
  becomesReady(hasWholeLog: (replica: NodeId) => boolean): boolean {
    if (!this.isUnderWay || this.current!.isReady) return false;
    this.current!.isReady = hasWholeLog(this.current!.to);
    return this.current!.isReady;
  }

  end(): void {
    this.current = null;
  }
}
