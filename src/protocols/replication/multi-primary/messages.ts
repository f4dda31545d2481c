import type { Held } from './objects/object-type.ts';
import type { Vector } from './vectors.ts';

/**
 * The sender's version vector and latest timestamp, which are included in every message. Clients copy these values from
 * each reply into their next request.
 */
export interface Known {
  /** The updates that the sender has applied. */
  readonly vector: Vector;
  /** The highest timestamp that the sender has seen. */
  readonly time: number;
}

/** Broadcasts an object after a local update. */
export interface Push extends Known {
  readonly type: 'Push';
  readonly key: string;
  readonly object: Held;
}

/** Sends a node's version vector to a random peer for anti-entropy. */
export interface Digest extends Known {
  readonly type: 'Digest';
}

/** The reply to a Digest message. The reply contains every object with updates that the receiver has not seen. */
export interface News extends Known {
  readonly type: 'News';
  readonly objects: readonly (readonly [key: string, object: Held])[];
  /** True if the receiver should reply with the objects that the sender lacks. */
  readonly wantsNews: boolean;
}

export type MultiPrimaryMessage = Push | Digest | News;
