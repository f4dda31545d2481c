import { plural } from '../../text/quantities.js';

export function seedCount(seeds: number): string {
  return plural(seeds, 'seed');
}

/** Returns `seed 3`, or `7 seeds, first in seed 3`. */
export function whichSeeds({ seeds, lowest }: { readonly seeds: number; readonly lowest: number | null }): string {
  return seeds === 1 ? `seed ${lowest}` : `${seedCount(seeds)}, first in seed ${lowest}`;
}
