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
