import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { NameTable } from '../../../src/core/sim/name-table.ts';

it('creates one item per name, even if many names have the same length', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 2 });
  const property = fc.property(fc.array(name, { minLength: 40 }), (names) => {
    const table = new NameTable((name, count) => ({ name, count }));
    const different = [...new Set(names)];
    expect(names.map((name) => table.of(name))).toEqual(
      names.map((name) => ({ name, count: different.indexOf(name) })),
    );
  });
  await fc.assert(property, { seed: 1 });
});
