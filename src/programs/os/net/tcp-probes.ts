import type { Microseconds } from '../../../core/sim/message.ts';
import type { ConnectionOwner } from './tcp-interfaces.ts';
import { DATA_RETRIES, doubled, type KeepAlive } from './tcp-settings.ts';

/** What probing needs from its connection. */
export interface Probed {
  hasUnacknowledgedData(): boolean;
  hasUnsentData(): boolean;
  userTimeoutUs(): Microseconds;
  /** Starts the user timeout unless it is running, and returns the time that is left of it. */
  patienceUs(): Microseconds;
  sendProbe(): void;
  timeOut(): void;
}

/** Probes a peer that is idle, or whose window is closed, and fails the connection if the peer does not respond. */
export class Prober {
  readonly #owner: ConnectionOwner;
  readonly #connection: Probed;
  #timer: number | null = null;

  constructor(owner: ConnectionOwner, connection: Probed) {
    this.#owner = owner;
    this.#connection = connection;
  }

  /** The user timeout ends a connection whose data waits for the window, even if the peer answers every probe. */
  probeWindow(waitUs = DATA_RETRIES.waitUs, retries = DATA_RETRIES.retries): void {
    this.#probeAfter(waitUs, () => {
      if (retries === 0) return null;
      const patienceUs = this.#connection.hasUnsentData() ? this.#connection.patienceUs() : Number.POSITIVE_INFINITY;
      return patienceUs <= 0 ? null : () => this.probeWindow(Math.min(doubled(waitUs), patienceUs), retries - 1);
    });
  }

  /** After one unanswered probe, the user timeout replaces the number of probes. */
  probeIdlePeer(settings: KeepAlive, sent = 0): void {
    const { idleUs, intervalUs, probes } = settings;
    this.#probeAfter(sent === 0 ? idleUs : intervalUs, () => {
      const userUs = this.#connection.userTimeoutUs();
      const givesUp = userUs === 0 ? sent >= probes : sent > 0 && idleUs + sent * intervalUs >= userUs;
      return givesUp ? null : () => this.probeIdlePeer(settings, sent + 1);
    });
  }

  stop(): void {
    if (this.#timer !== null) this.#owner.stopTimer(this.#timer);
    this.#timer = null;
  }

  /** @param decide returns what follows the probe, or null to fail the connection instead of probing */
  #probeAfter(waitUs: Microseconds, decide: () => (() => void) | null): void {
    this.#timer = this.#owner.startTimer(waitUs, () => {
      this.#timer = null;
      // While data is unacknowledged, its retransmissions decide when the connection fails.
      if (this.#connection.hasUnacknowledgedData()) return;
      const next = decide();
      if (next === null) this.#connection.timeOut();
      else {
        this.#connection.sendProbe();
        next();
      }
    });
  }
}
