import type { Request } from '../../../core/models/client.ts';
import { type Ballot, compareBallots } from './ballot.ts';

/** A proposed value: a proposer's string, a client command, or null for a no-op that fills a gap. */
export type Value = string | Request | null;

/** An acceptor's vote for a value in a ballot. Acceptors store their latest vote for each instance. */
export interface Vote<V extends Value = Value> {
  readonly ballot: Ballot;
  readonly value: V;
}

/** Returns the vote with the highest ballot, or null if there are no votes. */
export function highestVote<V extends Pick<Vote, 'ballot'>>(votes: Iterable<V | null>): V | null {
  let highest: V | null = null;
  for (const vote of votes) {
    if (vote !== null && (highest === null || compareBallots(vote.ballot, highest.ballot) > 0)) highest = vote;
  }
  return highest;
}

/**
 * Returns a unique name for a value. A session and sequence number identify a command, because clients never reuse
 * them.
 */
export function nameOfValue(value: Value): string {
  if (value === null) return 'a no-op';
  return typeof value === 'string' ? value : `command ${value.sequence} of session ${value.session}`;
}

/**
 * Returns true if two values are the same string, command or no-op. This function runs for every vote, so it avoids
 * allocating memory.
 */
export function isSameValue(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a === 'string' || typeof b === 'string') return false;
  return a.sequence === b.sequence && a.session === b.session;
}
