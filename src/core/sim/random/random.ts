import alea from 'seedrandom/lib/alea.js';
import { hashText } from '../hash.ts';

/** A seeded stream of uniform 32-bit random numbers in [0, 1). */
export type RandomStream = () => number;

/**
 * Creates a named stream from a run's root seed. Every consumer (such as a directed link, client or node) has its own
 * stream, so adding a consumer does not change the random values of other consumers. The name is hashed first, because
 * `alea` streams seeded with similar strings have correlated initial values.
 */
export function randomStream(seed: string, name: string): RandomStream {
  return alea(hashText(`${seed}/${name}`), { state: true });
}

/** Returns a random integer in [0, `bound`). */
export function drawIndex(random: RandomStream, bound: number): number {
  return Math.floor(random() * bound);
}

/** Returns one of the items, of which there must be at least one. */
export function drawOne<T>(random: RandomStream, items: readonly T[]): T {
  return items[drawIndex(random, items.length)]!;
}

/** Returns `count` distinct items in random order, or all items if there are fewer than `count`. */
export function drawSome<T>(random: RandomStream, items: readonly T[], count: number): T[] {
  const pool = [...items];
  const drawn = Math.min(count, pool.length);
  for (let index = 0; index < drawn; index += 1) {
    const other = index + drawIndex(random, pool.length - index);
    [pool[index], pool[other]] = [pool[other]!, pool[index]!];
  }
  return pool.slice(0, drawn);
}
