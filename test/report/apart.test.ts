import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shortenedApart } from '../../src/core/base/text/shorten.ts';

it('different long strings stay different when shortened', () => {
  const long = (middle: string) => `${'a'.repeat(100)}${middle}${'b'.repeat(100)}`;
  const [one, other] = shortenedApart([long('x'), long('y')], 60);
  expect(one).not.toBe(other);
  expect([one, other]).toEqual([expect.stringContaining('ax'), expect.stringContaining('ay')]);
  expect(shortenedApart(['short', long('x')], 60)).toEqual(['short', `${'a'.repeat(20)}…${'b'.repeat(40)}`]);
});

it('for any strings', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b'), maxLength: 60 });
  await fc.assert(
    fc.property(text, text, (one, other) => {
      const [left, right] = shortenedApart([one, other], 24);
      expect(left === right).toBe(one === other);
    }),
    { numRuns: 2000 },
  );
});
