import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { countBelow, countUpTo } from '../../../src/core/base/collections/sorted.ts';

it('a binary search counts the same values as a scan', async () => {
  const value = fc.integer({ min: -5, max: 5 });
  const agrees = fc.property(fc.array(value), value, (values, limit) => {
    const sorted = values.toSorted((a, b) => a - b);
    expect(countBelow(sorted, limit)).toBe(values.filter((each) => each < limit).length);
    expect(countUpTo(sorted, limit)).toBe(values.filter((each) => each <= limit).length);
  });
  await fc.assert(agrees, { seed: 1 });
});
