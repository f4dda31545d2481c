import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hashJson } from '../../../src/core/checkers/linearizability/hash-json.ts';
import { canonicalText, equalJson } from '../../../src/core/models/json.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Signatures } from '../../../src/core/sim/signatures.ts';
import { historyLine } from '../../../src/operations/store/formats/json-lines.ts';

const members = fc.uniqueArray(fc.constantFrom<unknown>(2, 10, '2', null, -1), { maxLength: 2 });

it.each([
  ['Sets', (items: unknown[]) => new Set(items)],
  ['Maps', (items: unknown[]) => new Map(items.map((item) => [item, new Set([item])]))],
])('%s are equal only if they have the same entries, in any order', async (_, create) => {
  const property = fc.property(members, members, (some, others) => {
    const [left, right] = [{ all: create(some) } as never, { all: create(others) } as never];
    const areEqual = some.length === others.length && some.every((item) => others.includes(item));
    expect(equalJson(left, right)).toBe(areEqual);
    expect(equalJson(JSON.parse(historyLine(left)), right)).toBe(areEqual);
    expect(canonicalText(left) === canonicalText(right)).toBe(areEqual);
    expect(hashJson(left) === hashJson(right)).toBe(areEqual);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it('a signature covers the entries of a Set, but not their order', () => {
  const signatures = new Signatures('1');
  const signed = signatures.sign(2 as NodeId, { voters: new Set([1, 2n]) });
  expect(signatures.signerOf({ ...signed, content: { voters: new Set([2n, 1]) } })).toBe(2);
  expect(signatures.signerOf({ ...signed, content: { voters: new Set([1, 3]) } })).toBeNull();
});
