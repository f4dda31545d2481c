import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LineSplitter } from '../../src/programs/servers/events/lines.ts';

it('yields the same lines however the writes cut the text', async () => {
  const line = fc.string({ unit: fc.constantFrom('a', '{', 'é', '🙂') });
  await fc.assert(
    fc.property(
      fc.array(line),
      fc.constantFrom('\n', '\r\n'),
      fc.integer({ min: 1, max: 9 }),
      (lines, ending, size) => {
        const bytes = new TextEncoder().encode(`\ufeff${lines.map((each) => each + ending).join('')}`);
        const splitter = new LineSplitter();
        for (let at = 0; at < bytes.length; at += size) splitter.add(bytes.subarray(at, at + size));
        expect(splitter.take().map(({ text }) => text)).toEqual(lines);
      },
    ),
    { seed: 1 },
  );
});
