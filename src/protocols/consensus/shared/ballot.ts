import type { NodeId } from '../../../core/sim/message.ts';

/**
 * A proposal number. Ballots are totally ordered, and the node ID makes them unique ("different proposers choose their
 * numbers from disjoint sets of numbers", Lamport 2001, section 2.5).
 */
export interface Ballot {
  readonly round: number;
  readonly node: NodeId;
  /** @internal The ballot as a program has written it. Its `node` only breaks ties. */
  readonly name?: string;
}

/** Lower than any real ballot. */
export const NO_BALLOT: Ballot = { round: 0, node: 0 as NodeId };

/** Converts `NO_BALLOT` to null for status reports. */
export function ballotOrNone(ballot: Ballot): Ballot | null {
  return ballot.round === 0 ? null : ballot;
}

/** An upper bound on the number of nodes in a scenario. */
const NODES = 1000;

/** Returns a negative number if `a` is lower than `b`, 0 if they are equal, and a positive number otherwise. */
export function compareBallots(a: Ballot, b: Ballot): number {
  return a.round - b.round || a.node - b.node;
}

export function isSameBallot(a: Ballot, b: Ballot): boolean {
  return a.round === b.round && a.node === b.node;
}

/**
 * Encodes a ballot as a single order-preserving number for observations. For example, round 3 of n2 is 3002, and
 * `NO_BALLOT` is 0.
 */
export function epochOf({ round, node }: Ballot): number {
  return round === 0 ? 0 : round * NODES + node + 1;
}

/** The inverse of `epochOf`, for an epoch above 0. */
export function ballotOfEpoch(epoch: number): Ballot {
  return { round: Math.floor((epoch - 1) / NODES), node: ((epoch - 1) % NODES) as NodeId };
}
