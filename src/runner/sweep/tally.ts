/** Counts the seeds in which a given event occurred. */
export class SeedTally {
  seeds = 0;
  /** The first such seed in run order, or null. */
  first: number | null = null;
  /** The lowest such seed, or null. */
  lowest: number | null = null;

  add(seed: number): void {
    this.seeds += 1;
    this.first ??= seed;
    this.lowest = this.lowest === null ? seed : Math.min(this.lowest, seed);
  }
}

/** Returns the value for a key, creating it if necessary. */
export function entryOf<Key, Value>(map: Map<Key, Value>, key: Key, make: () => Value): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const made = make();
  map.set(key, made);
  return made;
}
