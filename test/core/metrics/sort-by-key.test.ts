import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sortByKey } from '../../../src/core/metrics/availability/sort-by-key.ts';

it('agrees with the built-in sort, also on the order of equal keys', async () => {
  const offsets = fc.array(fc.nat(40), { maxLength: 200, size: 'max' });
  const agrees = fc.property(offsets, fc.constantFrom(-1, 0, 1, 10), (given, step) => {
    const keys = given.map((offset, index) => offset + step * index);
    const sorted = sortByKey(Int32Array.from(keys.keys()), Float64Array.from(keys));
    expect([...sorted]).toEqual([...keys.keys()].sort((a, b) => keys[a]! - keys[b]!));
  });
  await fc.assert(agrees, { seed: 1, numRuns: 200 });
});
