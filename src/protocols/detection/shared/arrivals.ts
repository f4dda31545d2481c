import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import { type ArrivalWindow, addInterval, openWindow } from './arrival-window.ts';
import { Suspicions } from './suspicions.ts';

/** Settings for sampling heartbeat arrivals. */
export interface ArrivalOptions {
  /** The interval at which other nodes send heartbeats. */
  readonly period: Microseconds;
  /** The number of recent intervals to keep. */
  readonly window: number;
}

/**
 * Tracks the intervals between heartbeats for a failure detector. It also detects pauses of the local node, because
 * silence during such a pause says nothing about other nodes (Lifeguard 2017; Cassandra does the same).
 */
export class Arrivals {
  readonly suspicions: Suspicions;
  readonly windows: ReadonlyMap<NodeId, ArrivalWindow>;
  protected readonly host: Host;
  private readonly options: ArrivalOptions;
  /** The time of the last call to `noticeOwnPause`. A timer ensures at least one call per period. */
  protected awakeUs: Microseconds;
  /** The time at which this node last resumed from a pause, or −1 if it has never paused. */
  private resumedUs: Microseconds = -1;

  constructor(host: Host, others: readonly NodeId[], options: ArrivalOptions) {
    this.host = host;
    this.options = options;
    this.suspicions = new Suspicions(host);
    this.awakeUs = host.now();
    // No heartbeat can arrive before time 0, so that time does not count as silence.
    const sinceUs = Math.max(0, host.now());
    this.windows = new Map(others.map((node) => [node, openWindow(sinceUs, options.period, options.window)]));
  }

  /**
   * Call this at the start of every handler. Returns the length of the pause that has just ended, or 0 if there was
   * none.
   */
  noticeOwnPause(): Microseconds {
    const now = this.host.now();
    const gap = now - this.awakeUs;
    this.awakeUs = now;
    if (gap <= 2 * this.options.period) return 0;
    this.resumedUs = now;
    for (const window of this.windows.values()) window.lastUs += gap;
    return gap;
  }

  /**
   * Records a heartbeat sent at `sentUs` on the sender's clock. Returns false for a duplicate or out-of-order
   * heartbeat, which carries no new information.
   */
  takeIn(from: NodeId, sentUs: Microseconds): boolean {
    const window = this.windows.get(from)!;
    if (sentUs <= window.newestUs) return false;
    window.newestUs = sentUs;
    const now = this.host.now();
    if (this.isSample(from, window)) addInterval(window, now - window.lastUs, this.options.window);
    window.lastUs = now;
    // A heartbeat from before time 0 left late, so the interval after it is too short to be a sample.
    window.heard = sentUs >= 0;
    return true;
  }

  /**
   * Returns true if the heartbeat interval that has just ended is a valid sample. An interval is not valid if it spans
   * an outage, or if it begins or ends while this node is processing its backlog after a pause.
   */
  private isSample(from: NodeId, window: ArrivalWindow): boolean {
    const isOfBurst = this.host.now() === this.resumedUs || window.lastUs === this.resumedUs;
    return window.heard && !isOfBurst && !this.endsOutage(from, window);
  }

  /**
   * Returns true if the sender was suspected and silent for more than three periods. Shorter gaps are kept as samples,
   * because dropping the longest intervals would cause far more false positives than the threshold implies.
   */
  protected endsOutage(from: NodeId, { lastUs, expectedUs }: ArrivalWindow): boolean {
    return this.suspicions.has(from) && this.host.now() - lastUs > 3 * expectedUs;
  }
}
