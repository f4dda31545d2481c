import type { Moment } from '../../../../core/checkers/property.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { Ballot } from '../ballot.ts';
import { nameOfValue } from '../vote.ts';
import type { CastVote } from './votes-cast.ts';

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
