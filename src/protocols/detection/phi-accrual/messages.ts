import type { Microseconds } from '../../../core/sim/message.ts';

/** A periodic message that shows that the sender is alive. */
export interface Heartbeat {
  readonly type: 'Heartbeat';
  /** The sender's local time, used to discard duplicate and out-of-order heartbeats. */
  readonly sentUs: Microseconds;
}
