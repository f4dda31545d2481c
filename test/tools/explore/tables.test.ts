import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import { KeySet, PairTable } from '../../../src/tools/explore/search/tables.ts';
import { Draws, HIGH, LOW } from '../../../src/tools/explore/state/draws.ts';

describe('tables', () => {
  it('contain exactly the keys that were added', () => {
    const draw = randomStream('1', 'keys');
    const number = () => Math.floor(draw() * 2 ** 32) | 0;
    const pool = Array.from({ length: 40_000 }, () => [number(), number()] as const);
    const keys = new KeySet();
    const known = new Set<number>();
    const wrong = Array.from({ length: 60_000 }, () => Math.floor(draw() * pool.length)).filter((index) => {
      const isNew = !known.has(index);
      known.add(index);
      return keys.add(...pool[index]!) !== isNew;
    });
    expect(wrong).toEqual([]);
    expect(keys.size).toBe(known.size);
  });

  it('return the value stored for a pair', () => {
    const table = new PairTable();
    for (let first = 0; first < 100; first += 1)
      for (let second = 0; second < 100; second += 1) table.set(first, second, first * second);
    expect(table.get(7, 9)).toBe(63);
    expect(table.get(100, 1)).toBe(-1);
  });
});

describe('draws', () => {
  it('enumerate every combination of values', () => {
    const draws = new Draws();
    const seen: string[] = [];
    draws.begin([]);
    do {
      const first = draws.next();
      // The second draw depends on the first.
      seen.push(first === LOW ? `low ${draws.share(3).toFixed(2)}` : 'high');
    } while (draws.advance());
    expect(seen).toEqual(['low 0.17', 'low 0.50', 'low 0.83', 'high']);
  });

  it('return the given values first', () => {
    const draws = new Draws();
    draws.begin([HIGH]);
    expect([draws.next(), draws.next()]).toEqual([HIGH, LOW]);
    expect(draws.taken).toEqual([HIGH, LOW]);
  });
});
