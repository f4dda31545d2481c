import type { Reply } from '../../../core/models/client.ts';
import type { Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { type ArrivalWindow, deviationOf, deviationsAt, meanInterval } from '../../detection/shared/arrival-window.ts';
import { Arrivals } from '../../detection/shared/arrivals.ts';
import type { PrimaryBackupMessage } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';

/** The failure detector of the view service, which monitors the replicas' pings. */
export abstract class ReplicaWatch
  extends Node<PrimaryBackupMessage | Reply, PrimaryBackupOptions>
  implements Timeouts<'Check'>
{
  protected readonly replicas = this.nodesOf('replica');
  protected readonly arrivals = new Arrivals(this.host, this.replicas, {
    period: this.options.pingInterval,
    window: this.options.window,
  });
  /** For the SWIM detector, the time at which indirect pings to each silent replica began. */
  protected askedUs = new Map<NodeId, Microseconds>();
  protected readonly deviations = deviationsAt(this.options.threshold);

  protected scheduleCheck(): void {
    const { pingInterval, deadAfter, watch, detector } = this.options;
    let delay = pingInterval;
    if (watch && detector === 'heartbeat') {
      for (const [replica, { lastUs }] of this.arrivals.windows) {
        if (!this.arrivals.suspicions.has(replica))
          delay = Math.min(delay, Math.max(1, lastUs + deadAfter - this.now()));
      }
    }
    this.setTimer('Check', delay);
  }

  /**
   * A new leader of the view service restarts the timeout of every replica, because the previous leader may have
   * received the replicas' pings only moments ago.
   */
  protected restartDetector(): void {
    this.arrivals.noticeOwnPause();
    for (const window of this.arrivals.windows.values()) {
      window.lastUs = this.now();
      window.heard = false;
    }
  }

  protected stopDetector(): void {
    this.cancelTimer('Check');
    for (const replica of this.replicas) this.isThere(replica);
  }

  /** Records that a replica is shutting down. Pings that it sent earlier no longer count as signs of life. */
  protected noteLeaving(replica: NodeId, sentUs: Microseconds): void {
    const window = this.arrivals.windows.get(replica)!;
    if (sentUs < window.newestUs) return;
    window.newestUs = sentUs;
    this.arrivals.suspicions.suspect(replica);
  }

  /**
   * Records a ping that the replica sent at its local time `sentUs`. A ping that arrives after a newer one is ignored.
   */
  protected heardOf(replica: NodeId, sentUs: Microseconds): void {
    this.discountOwnPause();
    if (this.arrivals.takeIn(replica, sentUs)) this.isThere(replica);
  }

  /** Records a successful indirect ping. */
  protected heardThroughOthers(replica: NodeId): void {
    this.arrivals.windows.get(replica)!.lastUs = this.now();
    this.isThere(replica);
  }

  private isThere(replica: NodeId): void {
    this.askedUs.delete(replica);
    this.arrivals.suspicions.trust(replica);
  }

  onCheckTimeout(): void {
    this.discountOwnPause();
    for (const [replica, window] of this.arrivals.windows) {
      if (this.isSilent(replica, window)) this.arrivals.suspicions.suspect(replica);
    }
    this.scheduleCheck();
    this.decide();
  }

  /** Acts on the current set of suspected replicas. */
  protected abstract decide(): void;

  private discountOwnPause(): void {
    const gap = this.arrivals.noticeOwnPause();
    if (gap === 0) return;
    for (const [replica, asked] of this.askedUs) this.askedUs.set(replica, asked + gap);
  }

  private isSilent(replica: NodeId, window: ArrivalWindow): boolean {
    const { detector, deadAfter, minDeviation } = this.options;
    const silence = this.now() - window.lastUs;
    if (detector === 'phi-accrual') {
      return silence >= meanInterval(window) + this.deviations * Math.max(deviationOf(window), minDeviation);
    }
    if (silence < deadAfter) return false;
    return detector === 'heartbeat' || this.isUnreachable(replica);
  }

  /** As in SWIM, the other replicas ping the silent replica, which gets one more timeout period to respond. */
  private isUnreachable(replica: NodeId): boolean {
    const asked = this.askedUs.get(replica);
    if (asked !== undefined) return this.now() - asked >= this.options.deadAfter;
    this.askedUs.set(replica, this.now());
    for (const helper of this.replicas) {
      if (helper !== replica) this.send(helper, { type: 'PingRequest', target: replica });
    }
    return false;
  }

  override status(): Status {
    return { suspected: this.arrivals.suspicions.all };
  }
}
