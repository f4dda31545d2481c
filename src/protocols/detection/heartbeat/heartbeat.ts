import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { Suspicions } from '../shared/suspicions.ts';
import type { Heartbeat, HeartbeatMessage, Ping, PingAck } from './messages.ts';
import type { HeartbeatOptions } from './options.ts';
import { PingGaps } from './ping-gaps.ts';
import { RestartingTimeouts } from './restarting-timeouts.ts';

/**
 * The NFD-S failure detector (Chen, Toueg & Aguilera, "On the Quality of Service of Failure Detectors", 2002, Figure
 * 6), with every node monitoring every other node. Heartbeat i is sent at σ_i = i × period. At the freshness point τ_i
 * = σ_i + shift, a peer is suspected unless its heartbeat i or a later heartbeat has arrived. The deadlines are fixed,
 * so a late heartbeat does not postpone the next deadline, as it would with a timeout that restarts on each arrival.
 * The option `timeout` selects that simpler design, which is in `restarting-timeouts.ts`.
 */
export class HeartbeatDetector
  extends Node<HeartbeatMessage, HeartbeatOptions>
  implements Handlers<HeartbeatMessage>, Timeouts<'Beat' | 'Freshness'>
{
  protected readonly suspicions = new Suspicions(this.host);
  /** The highest heartbeat number received from each peer. */
  protected latest = new Map<NodeId, number>();
  /** The number of the next freshness point to check. */
  protected due = 0;
  private readonly pingGaps = new PingGaps();
  private readonly timeouts =
    this.options.timeout == null ? null : new RestartingTimeouts(this.host, this.suspicions, this.timeout());

  /**
   * Monitoring begins with the first heartbeat that is due after startup, because earlier ones may have been missed.
   */
  override onStart(): void {
    this.due = Math.ceil(this.clock() / this.options.period);
    this.setTimer('Beat', this.until(this.due * this.options.period));
    if (this.timeouts === null) this.waitForFreshness();
    else for (const peer of this.peers) this.timeouts.restart(peer);
  }

  /**
   * NFD-S in push mode uses the wall clock, which the paper assumes to be synchronised. Otherwise the local clock suffices.
   */
  protected clock(): Microseconds {
    return this.options.mode === 'push' && this.timeouts === null ? this.wallClock() : this.now();
  }

  private until(time: Microseconds): Microseconds {
    return Math.max(0, time - this.clock());
  }

  onBeatTimeout(): void {
    const { period, mode } = this.options;
    const number = Math.floor(this.clock() / period);
    if (mode === 'ping' && this.timeouts === null) this.pingGaps.onPing(number, this.freshnessNow());
    this.broadcast({ type: mode === 'push' ? 'Heartbeat' : 'Ping', number });
    this.setTimer('Beat', this.until((number + 1) * period));
  }

  onHeartbeat(from: NodeId, { number }: Heartbeat): void {
    this.heard(from, number);
  }

  onPing(from: NodeId, { number }: Ping): void {
    this.send(from, { type: 'PingAck', number });
  }

  onPingAck(from: NodeId, { number }: PingAck): void {
    this.heard(from, number);
  }

  /** A peer is trusted again if its message is still fresh (j ≥ i). */
  protected heard(from: NodeId, number: number): void {
    if (this.timeouts !== null) {
      this.timeouts.restart(from);
      return;
    }
    if (number <= (this.latest.get(from) ?? Number.NEGATIVE_INFINITY)) return;
    this.latest.set(from, number);
    if (number >= this.freshnessNow()) this.suspicions.trust(from);
  }

  protected timeout(): Microseconds {
    return this.options.timeout!;
  }

  protected shift(): Microseconds {
    return this.options.shift;
  }

  /** Returns the i for which τ_i ≤ now < τ_(i+1). */
  protected freshnessNow(): number {
    return Math.floor((this.clock() - this.shift()) / this.options.period);
  }

  protected waitForFreshness(): void {
    this.setTimer('Freshness', this.until(this.due * this.options.period + this.shift()));
  }

  /**
   * At freshness point τ_i, suspects every peer from which no message m_j with j ≥ i has arrived. If this node is
   * running late because of a pause or a clock jump, it first processes the messages that have arrived in the meantime.
   */
  onFreshnessTimeout(): void {
    if (this.timeouts !== null) {
      this.timeouts.suspectSilentPeers();
      return;
    }
    const now = this.freshnessNow();
    if (now === this.due) {
      const owed = this.pingGaps.owedAt(this.due);
      if (owed !== null) this.judge(owed);
      this.due += 1;
    } else {
      this.mark('judged-late');
      this.due = now;
    }
    this.waitForFreshness();
  }

  protected judge(number: number): void {
    for (const peer of this.peers) {
      if ((this.latest.get(peer) ?? Number.NEGATIVE_INFINITY) < number) this.suspicions.suspect(peer);
    }
  }

  override status(): Status {
    return { suspected: this.suspicions.all };
  }
}
