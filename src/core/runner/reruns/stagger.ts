// A fault can set the phase of a timer, as a restart does. A later fault then meets the same phase however far both are
// moved together, so a rerun moves it further. Faults that overlap are meant to coincide, and keep their distance.
import type { FaultEntry } from '../../faults/fault.ts';
import { faultOf } from '../../faults/traits.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Distribution } from '../../sim/random/distribution.ts';

/** The start time of a scripted fault. A fault at time 0 describes the initial state, so it has no time to shift. */
export function startOf({ timing }: FaultEntry): Distribution | null {
  return timing.kind === 'at' && timing.at.max > 0 ? timing.at : null;
}

/**
 * For each fault that has a start time, the multiple of a shift by which it moves. The multiple rises by one with each
 * fault that starts after all earlier ones are over. A repair moves with the faults before it.
 *
 * @param reactionUs how long a fault without an end counts as being in progress
 */
export function multiplesOf(faults: readonly FaultEntry[], reactionUs: Microseconds): ReadonlyMap<FaultEntry, number> {
  const timed = faults.filter((entry) => startOf(entry) !== null).sort((a, b) => startOf(a)!.min - startOf(b)!.min);
  const multiples = new Map<FaultEntry, number>();
  let multiple = 0;
  let overUs = Number.NEGATIVE_INFINITY;
  for (const entry of timed) {
    if (multiple === 0 || (startOf(entry)!.min > overUs && !faultOf(entry).endsOthers)) multiple += 1;
    multiples.set(entry, multiple);
    overUs = Math.max(overUs, latestEndOf(entry, reactionUs));
  }
  return multiples;
}

/** A fault may last longer, or meet other faults, if it stays in place or waits for a repair that moves further. */
export function mayProlongFault(faults: readonly FaultEntry[], multiples: ReadonlyMap<FaultEntry, number>): boolean {
  const highest = Math.max(...multiples.values());
  const endsByItself = ({ lasts }: FaultEntry) => lasts !== null && lasts !== 'forever';
  return faults.some((entry) => !multiples.has(entry) || (multiples.get(entry)! < highest && !endsByItself(entry)));
}

function latestEndOf(entry: FaultEntry, reactionUs: Microseconds): Microseconds {
  const { timing, lasts } = entry;
  const { repeatUs, times = Number.POSITIVE_INFINITY } = timing.kind === 'at' ? timing : {};
  const repeatsUs = repeatUs === undefined ? 0 : (times - 1) * repeatUs;
  return startOf(entry)!.max + repeatsUs + (lasts === null || lasts === 'forever' ? reactionUs : lasts.max);
}
