import type { NodeId } from '../../../core/sim/message.ts';

export type MemberState = 'alive' | 'suspect' | 'dead';

/** A membership update, as gossiped between members. */
export interface Update {
  readonly member: NodeId;
  readonly state: MemberState;
  /** Only the member itself increments this number, which it does to refute a suspicion. */
  readonly incarnation: number;
}

/** A probe. Both probes and acks carry piggybacked updates. */
export interface Ping {
  readonly type: 'Ping';
  readonly sequence: number;
  /** True if the sender may have missed updates and wants the full membership list. */
  readonly asksForAll: boolean;
  readonly updates: readonly Update[];
}

/** What the updates of a PingAck contain. Traces and triggers use these values. */
export const ACK_CONTENT = {
  recentUpdates: 'news',
  /** The membership list of a member that is still joining, which may be incomplete. */
  partialList: 'little',
  fullList: 'all',
} as const;

export type AckContent = (typeof ACK_CONTENT)[keyof typeof ACK_CONTENT];

/** The reply to a Ping, sent directly or relayed for an indirect probe. */
export interface PingAck {
  readonly type: 'PingAck';
  readonly sequence: number;
  readonly told: AckContent;
  readonly updates: readonly Update[];
}

/** Asks the receiver to probe the target on behalf of the sender. */
export interface PingRequest {
  readonly type: 'PingRequest';
  readonly sequence: number;
  readonly target: NodeId;
  readonly updates: readonly Update[];
}

export type SwimMessage = Ping | PingAck | PingRequest;
