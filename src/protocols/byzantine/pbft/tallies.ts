import { Tally } from '../../../core/sim/tally.ts';

/** Returns the vote tally for a sequence number, and creates the tally on first use. */
export function tallyOf<Vote>(tallies: Map<number, Tally<Vote>>, number: number): Tally<Vote> {
  return tallies.get(number) ?? tallies.getOrInsert(number, new Tally<Vote>());
}
