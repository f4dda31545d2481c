import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { largestReachedAmong, largestReachedBy, majorityOf } from '../../../src/core/protocol/quorum.ts';

/** By sorting: the value that `quorum` of them reach, or what is known already. */
function sorted(quorum: number, values: readonly number[], known: number): number {
  const descending = values.toSorted((a, b) => b - a);
  return Math.max(known, descending[quorum - 1] ?? known);
}

const cases = fc
  .array(fc.record({ value: fc.nat(12), isMember: fc.boolean() }), { minLength: 1, maxLength: 9 })
  .chain((nodes) =>
    fc.record({ nodes: fc.constant(nodes), quorum: fc.integer({ min: 1, max: 9 }), known: fc.nat(12) }),
  );

describe('the largest value that a quorum reaches', () => {
  it('is what sorting finds, among all and among members', async () => {
    await fc.assert(
      fc.property(cases, ({ nodes, quorum, known }) => {
        const values = nodes.map(({ value }) => value);
        const members = nodes.flatMap(({ isMember }, index) => (isMember ? [index] : []));
        const held = members.map((member) => values[member]!);
        expect(largestReachedBy(quorum, values, known)).toBe(sorted(quorum, values, known));
        expect(largestReachedAmong(members, quorum, (member) => values[member]!, known)).toBe(
          sorted(quorum, held, known),
        );
      }),
      { numRuns: 2000 },
    );
  });

  it('takes a strict majority for a quorum', () => {
    expect([1, 2, 3, 4, 5, 6, 7].map(majorityOf)).toEqual([1, 2, 2, 3, 3, 4, 4]);
  });
});
