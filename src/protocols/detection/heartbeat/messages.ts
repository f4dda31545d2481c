/** A heartbeat in push mode. Heartbeat number i is sent when the clock reads i × period. */
export interface Heartbeat {
  readonly type: 'Heartbeat';
  readonly number: number;
}

/** A liveness probe in ping mode. */
export interface Ping {
  readonly type: 'Ping';
  readonly number: number;
}

/** The reply to a Ping, which echoes its number. */
export interface PingAck {
  readonly type: 'PingAck';
  readonly number: number;
}

export type HeartbeatMessage = Heartbeat | Ping | PingAck;
