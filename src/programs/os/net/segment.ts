import type { Message, NodeId } from '../../../core/sim/message.ts';
import type { OrphanedSockets } from '../../../core/sim/process/operating-system.ts';
import { copyToKernel } from '../data.ts';

/** The largest payload of a UDP datagram over IPv4. */
export const MAX_DATAGRAM_BYTES = 65_507;

/** A port number, or the service `http`, which accepts whole requests for every port. */
export type Service = number | 'http';

/** A kernel message of the network stack. Fields that start with `$` are internal, and timelines omit them. */
export interface Segment {
  readonly type: string;
  /** The connection IDs at the receiver and at the sender. A datagram has its source port in `$from`. */
  readonly $to?: number;
  readonly $from: number;
  readonly $seq?: number;
  /** The source and destination ports of a new connection. */
  readonly $port?: number;
  readonly port?: Service;
  /** The destination and source addresses of a new connection or a datagram within one node. Default: 127.0.0.1. */
  readonly $ip?: number;
  readonly $source?: number;
  /** The port to use if the node has no service `http`. Default: 80. */
  readonly $tcp?: number;
  /** How often the receiver's buffer has filled up, and how often it has been drained. Absent until it first fills. */
  readonly $full?: number;
  readonly $drained?: number;
  /** An application-level summary of the data, such as `POST /charges`. */
  readonly summary?: string;
  readonly data?: unknown;
}

/** The state in which an ended process left one connection. */
export interface OrphanedConnection {
  readonly peer: number;
  readonly $to: number;
  /** The data that the peer has not acknowledged. The end of the stream follows it. Null resets the connection. */
  readonly segments: readonly Segment[] | null;
  /** The sequence number of the last segment that has been sent. The later ones were still in the send buffer. */
  readonly sent: number;
}

/** Copies a stack's orphans into the message that the kernel passes from `orphanedSockets` to `onConnectionReset`. */
export function orphansMessage(connections: readonly OrphanedConnection[]): Message {
  const copies = copyToKernel(connections) as readonly OrphanedConnection[];
  const unsent = copies.flatMap(({ peer, segments, sent }) =>
    (segments ?? []).filter(({ $seq }) => $seq! > sent).map((message) => ({ to: peer as NodeId, message })),
  );
  return { type: 'TcpOrphans', connections: copies, unsent } as OrphanedSockets;
}

export function orphansIn(message: Message | undefined): readonly OrphanedConnection[] | undefined {
  return (message as { readonly connections?: readonly OrphanedConnection[] } | undefined)?.connections;
}
