import type { Microseconds } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';

/**
 * Handles the `stop` fault. A primary rejects new requests and waits until its backups have its entire log. The replica
 * then asks to be removed from the view, and exits once the view service has responded.
 */
export class GracefulStop {
  isStopping = false;
  private readonly host: Host;
  private leavingSince: Microseconds | null = null;

  constructor(host: Host) {
    this.host = host;
  }

  get isLeaving(): boolean {
    return this.leavingSince !== null;
  }

  leave(): void {
    this.leavingSince = this.host.now();
  }

  /** Records that the view service has responded to the ping sent at `sentUs`. */
  noteResponse(sentUs: Microseconds): void {
    if (this.leavingSince !== null && sentUs >= this.leavingSince) this.host.exit?.();
  }
}
