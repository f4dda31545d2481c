/** The timeouts and buffer sizes of TCP. */
import type { Microseconds } from '../../../core/sim/message.ts';

// The Linux defaults: the initial retransmission timeouts for SYN and data segments, the maximum timeout, and the retry
// counts.
export const OPEN_RETRIES = { waitUs: 1_000_000, retries: 6 };
export const DATA_RETRIES = { waitUs: 200_000, retries: 15 };
const LONGEST_WAIT_US = 120_000_000;
/** The number of unacknowledged segments at which a sender waits. With Ethernet's segment size, this is 64 KB. */
export const WINDOW_SEGMENTS = 44;
/** The amount of unread data at which a receiver closes its window. */
export const RECEIVE_BUFFER_BYTES = 256 * 1024;

export const HTTP_PORT = 80;

export interface KeepAlive {
  readonly idleUs: Microseconds;
  readonly intervalUs: Microseconds;
  readonly probes: number;
}

/** The Linux defaults: tcp_keepalive_time, tcp_keepalive_intvl and tcp_keepalive_probes. */
export const DEFAULT_KEEP_ALIVE: KeepAlive = { idleUs: 7_200_000_000, intervalUs: 75_000_000, probes: 9 };

/** When a connection gives up. */
export interface Timeouts {
  /** TCP_USER_TIMEOUT: how long data may wait for its acknowledgement. 0 leaves that to the retry counts. */
  readonly userUs: Microseconds;
  /** TCP_SYNCNT. */
  readonly openRetries: number;
}

export const DEFAULT_TIMEOUTS: Timeouts = { userUs: 0, openRetries: OPEN_RETRIES.retries };

export function doubled(waitUs: Microseconds): Microseconds {
  return Math.min(2 * waitUs, LONGEST_WAIT_US);
}
