import type { Moment } from '../../../../core/checkers/property.js';
import type { World } from '../../../../core/sim/world.js';
import type { Ballot } from '../ballot.js';
import { nameOfValue } from '../vote.js';
import type { CastVote } from './votes-cast.js';

/** Formats a ballot, for example `ballot (3, n2)`. */
export function ballotName(world: World, { round, node, name }: Ballot): string {
  return `ballot ${name ?? `(${round}, ${world.nameOf(node)})`}`;
}

/** Returns the node and time of a vote, for highlighting in the trace of a violation. */
export function momentOf({ acceptor, atUs }: CastVote): Moment {
  return { node: acceptor, atUs };
}

/** Formats a vote, for example `n1 voted for x in ballot (3, n2)`. */
export function describeVote(world: World, vote: CastVote): string {
  return `${world.nameOf(vote.acceptor)} voted for ${nameOfValue(vote.value)} in ${ballotName(world, vote.ballot)}`;
}
