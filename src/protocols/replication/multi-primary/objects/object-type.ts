import { equalJson } from '../../../../core/models/json.ts';
import type { Json, Operation } from '../../../../core/models/model.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { joined, type Vector } from '../vectors.ts';

/** An update that a replica has accepted, in the form that is applied to an object. */
export interface Update {
  readonly session: number;
  readonly sequence: number;
  readonly operation: Operation;
  /** The node at which the update originated, and the sequence number that the node assigned to the update. */
  readonly node: NodeId;
  readonly number: number;
  /** The timestamp that the origin node assigned. */
  readonly time: number;
}

/** Orders updates by timestamp, then by client, so that two copies of a retried write sort next to each other. */
export function compareUpdates(a: Omit<Update, 'operation'>, b: Omit<Update, 'operation'>): number {
  return a.time - b.time || a.session - b.session || a.sequence - b.sequence || a.node - b.node || a.number - b.number;
}

/** A replica's copy of an object, with the version vector of the updates that it includes. */
export interface Held<Content = unknown> {
  readonly vector: Vector;
  /** The sequence number of each session's latest update, used to deduplicate retries. */
  readonly done: Readonly<Record<string, number>>;
  readonly content: Content;
}

/** Merges two concurrent versions of an object. */
export function merged<Content>(type: ObjectType<Content>, one: Held<Content>, other: Held<Content>): Held<Content> {
  const done: Record<string, number> = { ...one.done };
  for (const session in other.done) done[session] = Math.max(other.done[session]!, done[session] ?? 0);
  return { vector: joined(one.vector, other.vector), done, content: type.merge(one, other) };
}

/**
 * Returns true if a read of `one` and a read of `other` return the same value. The contents are compared first, because
 * they are usually equal and are much cheaper to compare than their values.
 */
export function haveSameValue<Content>(type: ObjectType<Content>, one: Content, other: Content): boolean {
  return equalJson(one as Json, other as Json) || equalJson(type.value(one), type.value(other));
}

/** A replicated data type, which defines how concurrent updates are merged. */
export interface ObjectType<Content = unknown> {
  readonly empty: Content;
  /** Returns the object's content after a local update has been applied. */
  update(held: Held<Content>, update: Update): Content;
  /** Merges the contents of two concurrent versions. */
  merge(one: Held<Content>, other: Held<Content>): Content;
  /** Returns the value that a reader sees, as a state of the model. */
  value(content: Content): Json;
  /** Discards the tombstones that all replicas have seen. Returns the same object if there are none. */
  collect?(content: Content, isKnownToAll: (node: NodeId, number: number) => boolean): Content;
}
