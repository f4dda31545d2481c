import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { AccrualDetector } from '../shared/accrual-detector.ts';
import type { Heartbeat } from './messages.ts';
import type { PhiAccrualOptions } from './options.ts';

/**
 * The φ accrual failure detector (Hayashibara, Défago, Yared & Katayama 2004), with every node monitoring every other
 * node.
 */
export class PhiAccrual
  extends Node<Heartbeat, PhiAccrualOptions>
  implements Handlers<Heartbeat>, Timeouts<'Beat' | 'Suspicion'>
{
  protected readonly detector = new AccrualDetector(this.host, this.peers, this.options);

  override onStart(): void {
    this.onBeatTimeout();
    this.detector.waitForThreshold();
  }

  onBeatTimeout(): void {
    this.detector.awake();
    this.broadcast({ type: 'Heartbeat', sentUs: this.now() });
    this.setTimer('Beat', this.options.period);
  }

  onHeartbeat(from: NodeId, { sentUs }: Heartbeat): void {
    this.detector.heardFrom(from, sentUs);
  }

  onSuspicionTimeout(): void {
    this.detector.judge();
  }

  override status(): Status {
    return { suspected: this.detector.suspicions.all };
  }
}
