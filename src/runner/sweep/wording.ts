export function seedCount(seeds: number): string {
  return seeds === 1 ? '1 seed' : `${withCommas(seeds)} seeds`;
}

export function withCommas(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Returns `seed 3`, or `7 seeds, first in seed 3`. */
export function whichSeeds({ seeds, lowest }: { readonly seeds: number; readonly lowest: number | null }): string {
  return seeds === 1 ? `seed ${lowest}` : `${seedCount(seeds)}, first in seed ${lowest}`;
}
