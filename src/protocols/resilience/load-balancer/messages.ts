import type { Json, Operation } from '../../../core/models/model.ts';

/** A request that a balancer forwards to a server. */
export interface Work {
  readonly type: 'Work';
  /** An ID that is unique among the requests that one balancer forwards. */
  readonly id: number;
  readonly session: number;
  readonly sequence: number;
  readonly operation: Operation;
}

/** The server's response to `Work`. */
export interface Done {
  readonly type: 'Done';
  readonly id: number;
  /** False if the server rejected the request because its queue was full. */
  readonly served: boolean;
  readonly value: Json;
}

/** A health check. */
export interface Check {
  readonly type: 'Check';
  readonly round: number;
}

/** A server's membership state: accepting requests, finishing its remaining requests, or removed. */
export interface Standing {
  readonly phase: 'serving' | 'draining' | 'out';
  /** The number of times that the server's membership state has changed. */
  readonly changes: number;
}

export interface Health extends Standing {
  readonly type: 'Health';
  /** The round number of the health check, or null if the message announces a change of membership state. */
  readonly round: number | null;
  readonly weight: number;
}

export type LoadBalancerMessage = Work | Done | Check | Health;
