import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { edited } from '../../../src/core/scenario/fixes/apply.ts';
import { documentOf, writeDocument } from '../../../src/core/scenario/text/document.ts';
import { Problems } from '../../../src/core/scenario/text/problem.ts';
import { dataOf, sourceOf } from '../../../src/core/scenario/text/tree.ts';
import { parseYaml } from '../../../src/core/scenario/text/yaml.ts';
import { load, MINIMAL, problemsOf, registry } from './fixtures.ts';

function read(text: string): unknown {
  const problems = new Problems();
  const tree = parseYaml(sourceOf('test.yaml', text, null), problems);
  expect(problems.errors).toEqual([]);
  return dataOf(tree!);
}

const ANCHORS = 'a: &a { x: 1, z: 1 }\nb: &b { x: 2, w: 2 }\n';

describe('a merge key', () => {
  test.each([
    ['{ <<: *a, x: 3 }', { x: 3, z: 1 }],
    ['{ x: 3, <<: *a }', { x: 3, z: 1 }],
    ['{ <<: [*a, *b] }', { x: 1, z: 1, w: 2 }],
    ['{ <<: [*b, *a] }', { x: 2, z: 1, w: 2 }],
    ['{ <<: { <<: *a, z: 4 } }', { x: 1, z: 4 }],
    ['{ <<: [] }', {}],
    ['{ !!merge <<: *a }', { x: 1, z: 1 }],
    ['{ "<<": *a }', { '<<': { x: 1, z: 1 } }],
    ['{ !!str <<: 5 }', { '<<': 5 }],
    ["{ '<<': 5, <<: *a }", { '<<': 5, x: 1, z: 1 }],
  ])('%s has the value that YAML defines', (text, value) => {
    for (const start of ['', '%YAML 1.1\n---\n'])
      expect((read(`${start}${ANCHORS}c: ${text}`) as { c: unknown }).c).toEqual(value);
  });

  test('stays an ordinary key in a scenario that is written and read again', () => {
    const document = { protocol: { options: { '<<': { x: 1 } } } };
    expect(read(writeDocument(document, []))).toEqual(document);
  });

  test.each([
    ['run: { <<: 5 }', /^3:8 +'<<' cannot merge 5\b.*in quotes/],
    ['run: { <<: [{}, [1]] }', /^3:8 +'<<' cannot merge a list/],
    ['run: { <<: *gone }', /^3:12 +there is no anchor '&gone'/],
    ['run: &r { <<: *r }', /^3:15 +'\*r' would contain itself/],
    ['run: { <<: {}, <<: {} }', /^3:16 +duplicate key '<<'.*<<: \[\*a, \*b\]/],
    ['run: { <<: { for: 1s }, for: 2s, for: 3s }', /^3:34 +duplicate key 'for'/],
    ['faults:\n  - &c { at: 1s, crash: n1, for: 5 }\n  - { <<: *c, at: 2s }', /^4:34 /],
    ['faults:\n  - &c { at: 1s, crash: n1 }\n  - { <<: *c, at: 5 }', /^5:19 /],
  ])('%j has one error, where it is written', (text, message) => {
    expect(problemsOf(text)).toEqual([expect.stringMatching(message)]);
  });

  test('counts towards the limit on aliases, even if the merged values are overridden', () => {
    const keys = Array.from({ length: 1000 }, (_, index) => `k${index}: 1`);
    const merging = (times: number) => `a: &a { ${keys.join(', ')} }\nb: [${'{ <<: [*a, *a] }, '.repeat(times)}]`;
    expect(read(merging(50))).toHaveProperty('b.49.k999', 1);
    expect(problemsOf(merging(51)).join()).toContain('aliases expand to more than 100000 values');
  });
});

describe('a fix in a map with a merge key', () => {
  const text = 'a: &a\n  x: { p: 1 }\nb:\n  y: 2\n  <<: *a\n';

  test('edits that map, and not the merged one', () => {
    expect(edited(text, [{ kind: 'set', path: ['b', 'x'], text: '3' }])).toBe(`${text}  x: 3\n`);
    expect(edited(text, [{ kind: 'remove', at: text.indexOf('y') }])).toBe(text.replace('  y: 2\n', ''));
  });

  test('moves a field there unless a merged map has its key', () => {
    const moved = (key: string) => edited(`${text}c: 3\n`, [{ kind: 'move', at: text.length, path: ['b', key] }]);
    expect(moved('z')).toBe(`${text}  z: 3\n`);
    expect(moved('x')).toBeNull();
  });

  test('does not replace a merged map by a part of it', () => {
    expect(edited(text, [{ kind: 'set', path: ['b', 'x', 'q'], text: '3' }])).toBeNull();
  });
});

test('a scenario with merge keys loads as its written-out twin does', async () => {
  const ms = fc.integer({ min: 1, max: 900 }).map((count) => `${count}ms`);
  const values = { at: ms, for: ms, crash: fc.constantFrom('n1', 'n2', 'leader') };
  const fault = fc.record({
    own: fc.record(values, { requiredKeys: [] }),
    sources: fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
    position: fc.nat(),
    isBlock: fc.boolean(),
  });
  const fieldsOf = (map: object) => Object.entries(map).map(([key, value]) => `${key}: ${value}`);
  const loaded = (text: string) => {
    const { scenarios, problems } = load(text);
    expect(problems).toEqual([]);
    const faults = scenarios[0]!.faults.map(({ verb, subject, timing, lasts }) => ({ verb, subject, timing, lasts }));
    return { document: documentOf({ file: 'test.yaml', text, registry }), faults: JSON.stringify(faults) };
  };
  await fc.assert(
    fc.property(fc.record(values), fc.array(fault, { minLength: 1, maxLength: 5 }), (first, others) => {
      const writtenOut: object[] = [first];
      const lines = [`&f0 { ${fieldsOf(first).join(', ')} }`];
      for (const { own, sources, position, isBlock } of others) {
        const earlier = sources.map((source) => source % lines.length);
        writtenOut.push(Object.assign({}, ...earlier.toReversed().map((index) => writtenOut[index]), own));
        const aliases = earlier.map((index) => `*f${index}`).join(', ');
        const merge = `<<: ${earlier.length === 1 ? aliases : `[${aliases}]`}`;
        const fields = fieldsOf(own).toSpliced(position % 4, 0, merge);
        lines.push(`&f${lines.length}${isBlock ? `\n    ${fields.join('\n    ')}` : ` { ${fields.join(', ')} }`}`);
      }
      const text = `${MINIMAL}faults:\n${lines.map((line) => `  - ${line}\n`).join('')}`;
      expect(loaded(text)).toEqual(loaded(`${MINIMAL}faults: ${JSON.stringify(writtenOut)}\n`));
      // The order of keys decides the order of variants and roles, so it must be that of other readers.
      expect(JSON.stringify(read(text))).toBe(JSON.stringify(parse(text, { merge: true, maxAliasCount: -1 })));
    }),
    { numRuns: 100, seed: 7 },
  );
});

test('an alias can be a key, and a key can have an anchor', () => {
  expect(read('&k a: &v b\n*v : *k')).toEqual({ a: 'b', b: 'a' });
  expect(problemsOf('tags: &t [a]\n*t : 1').join()).toContain('a key must be a name or a number');
});

test.each([
  ['12345678901234567890', 'is too large'],
  ['"12"', 'is quoted'],
])('the seed %s %s', (seed, message) => {
  expect(problemsOf(`run: { seed: ${seed} }`)).toEqual([expect.stringContaining(message)]);
});
