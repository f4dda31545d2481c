import { plural } from '../../base/text/quantities.ts';
import { describeFault } from '../../faults/describe-fault.ts';
import type { FaultEntry, NemesisEntry } from '../../faults/fault.ts';

export function seedCount(seeds: number): string {
  return plural(seeds, 'seed');
}

/** Returns `seed 3`, or `7 seeds, first in seed 3`. */
export function whichSeeds({ seeds, lowest }: { readonly seeds: number; readonly lowest: number | null }): string {
  return seeds === 1 ? `seed ${lowest}` : `${seedCount(seeds)}, first in seed ${lowest}`;
}

/** Such as `faults[0] (crash leader)`. */
export function entryInWords(entry: FaultEntry | NemesisEntry): string {
  return `${entry.path} (${describeFault(entry)})`;
}
