import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { edited, fieldsOf, withDefault } from '../../../../src/operations/store/migrations/scenarios/fields.ts';

const stored = (text: string) => ({ text, overrides: [] });
const withBase = (text: string, base: string) => ({
  ...stored(text),
  files: { bases: [{ path: 'base.yaml', text: base }], configs: [] },
});
const pinned = (text: string, path = 'run.start') => withDefault(stored(text), path, '0').text;

describe('the fields of a stored scenario', () => {
  it('have the path that they set, wherever they are written', () => {
    const text = `run: &run { for: 1s }
variants: { a: { run.for: 2s }, b: { run: { <<: *run } } }
matrix: { run.for: [3s], run: [{ for: 4s }] }`;
    const overrides = [
      { path: 'run', value: '{ for: 6s }' },
      { path: 'variants.c.run.for', value: '7s' },
    ];
    const found = fieldsOf({ ...withBase(text, 'run: { for: 5s }'), overrides }).filter(
      ({ path, data }) => path === 'run.for' && typeof data === 'string',
    );
    expect(found.map(({ data, place }) => `${data} ${place}`)).toEqual([
      ...['1s file', '2s variant', '1s variant', '3s variant', '4s variant'],
      ...['5s base', '6s flag', '7s flag'],
    ]);
  });

  it.each(['run: { for: 1s', 'a: &a [*a]', 'a: *missing', ''])('stay as they are in the invalid file %j', (text) => {
    expect(pinned(text)).toBe(text);
  });
});

describe('a default', () => {
  it.each([
    ['a: 1 # one\n', 'a: 1 # one\nrun: { start: 0 }\n'],
    ['run: { for: 1s } # short\na: 1', 'run: { start: 0, for: 1s } # short\na: 1'],
    ['run:\n    for: 1s # short\na: 1', 'run:\n    for: 1s # short\n    start: 0\na: 1'],
    ['run:\na: 1', 'run: { start: 0 }\na: 1'],
    ['run: {}', 'run: { start: 0 }'],
    ['{"a":1}', '{run: { start: 0 }, "a":1}'],
    ['a: |\n  text\n', 'a: |\n  text\nrun: { start: 0 }\n'],
  ])('is added to %j', (text, expected) => {
    expect(pinned(text)).toBe(expected);
  });

  it('expands a shorthand', () => {
    expect(parse(pinned('clients: 5', 'clients.rate'))).toEqual({ clients: { count: 5, rate: 0 } });
  });

  it.each([
    stored('run: { start: 1s }'),
    withBase('extends: base.yaml', 'run: { start: 1s }'),
    withBase('extends: base.yaml', 'matrix: { run.start: [1s, 2s] }'),
  ])('yields to the value in %j', (scenario) => {
    expect(withDefault(scenario, 'run.start', '0')).toEqual(scenario);
  });

  it('goes into the own file, below a variant that sets the field', () => {
    const scenario = withBase('variants: { a: { run.start: 1s } }', 'run: { for: 1s }');
    const { text, files } = withDefault(scenario, 'run.start', '0');
    expect(parse(text)).toEqual({ variants: { a: { 'run.start': '1s' } }, run: { start: 0 } });
    expect(files).toEqual(scenario.files);
  });
});

it('an edit of the text equals the same edit of its data, in every style', async () => {
  const key = fc.constantFrom('a', 'b', 'gone', 'old', 'changed');
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(1, 'x y', 'two\nlines', null),
      tie('map'),
      fc.array(tie('value'), { maxLength: 3 }),
    ),
    map: fc.dictionary(key, tie('value'), { noNullPrototype: true }),
  }));
  const expected = (data: unknown): unknown => {
    if (Array.isArray(data)) return data.map(expected);
    if (data === null || typeof data !== 'object') return data;
    const entries = Object.entries(data).filter(([name]) => name !== 'gone');
    const kept = entries.map(([name, inner]) => [
      name === 'old' ? 'new' : name,
      name === 'changed' ? 7 : expected(inner),
    ]);
    return { ...Object.fromEntries(kept), added: true };
  };
  const style = fc.constantFrom('block' as const, 'flow' as const);
  const property = fc.property(fc.dictionary(key, value, { noNullPrototype: true }), style, (data, collectionStyle) => {
    const text = stringify(data, { collectionStyle, aliasDuplicateObjects: false });
    const result = edited(stored(text), (field) => {
      if (field.key === 'gone') return { isRemoved: true };
      if (field.key === 'changed') return { value: '7' };
      return { add: { added: 'true' }, ...(field.key === 'old' && { key: 'new' }) };
    });
    expect(parse(result.text)).toEqual(expected(data));
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});
