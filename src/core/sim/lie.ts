import type { Message, NodeId } from './message.ts';
import type { Signed } from './signatures.ts';

/** The capabilities of a Byzantine node that are available to a `Lie`. */
export interface Liar {
  readonly id: NodeId;
  /** The other servers. */
  readonly peers: readonly NodeId[];
  /** Returns a uniform random number in [0, 1) from a stream reserved for Byzantine behavior. */
  random(): number;
  /** Signs arbitrary content, but only with the node's own key. */
  sign<Content>(content: Content): Signed<Content>;
}

/**
 * A Byzantine behavior. The function returns the message to send in place of the original, or null to send nothing. The
 * function must not mutate the original message, which other nodes may also receive.
 */
export type Lie<Sent extends Message = Message> = (message: Sent, to: NodeId, liar: Liar) => Message | null;
