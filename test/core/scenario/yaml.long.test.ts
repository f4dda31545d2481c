import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { customProtocolPath } from '../../../src/core/scenario/load.ts';
import { parseCompactJson } from '../../../src/core/scenario/text/json.ts';
import { Problems } from '../../../src/core/scenario/text/problem.ts';
import { sourceOf } from '../../../src/core/scenario/text/tree.ts';
import { parseYaml } from '../../../src/core/scenario/text/yaml.ts';
import { sized } from '../../size.ts';
import { headings, load, MINIMAL } from './fixtures.ts';

describe('files that are not scenarios', () => {
  test.each([
    ['an empty file', '', 'this file is empty'],
    ['only a comment', '# nothing\n', 'this file is empty'],
    ['null', 'null\n', 'this file is empty'],
    ['a list', '- 1\n', 'a list is not a scenario'],
    ['a word', 'hello\n', "'hello' is not a scenario"],
    ['no YAML', 'a: [1,\nb: }', 'not valid YAML'],
    ['binary', '\u0000\u0001\u0002', 'not a scenario'],
    ['two documents', `${MINIMAL}---\nscenario: b\n`, 'a file can contain only one scenario'],
    ['a tag, which YAML only warns of', `${MINIMAL}about: !mine x\n`, 'not valid YAML'],
    ['an operator', `${MINIMAL}run: { for: > 2s }\n`, 'not valid YAML'],
    ['a missing anchor', `${MINIMAL}about: *x\n`, "there is no anchor '&x' above"],
    ['10 MB', 'a: b\n'.repeat(2_000_000), 'too large for a scenario'],
    ['too many values', 'a:\n'.repeat(300_000), 'too many values'],
    ['a bottomless list', '['.repeat(900_000), 'nested more than 50 deep'],
    ['bottomless dashes', '- '.repeat(40_000), 'nested more than 50 deep'],
    ['bottomless keys', '? '.repeat(40_000), 'nested more than 50 deep'],
    ['bottomless values', ': '.repeat(40_000), 'nested more than 50 deep'],
    ['bottomless pairs', 'a: '.repeat(30_000), 'nested more than 50 deep'],
    ['bottomless keys in a map', `{${'? '.repeat(30_000)}`, 'nested more than 50 deep'],
    ['bottomless pairs in a list', `[${'a: '.repeat(20_000)}`, 'nested more than 50 deep'],
    [
      'a staircase',
      Array.from({ length: 400 }, (_, index) => `${' '.repeat(index)}a:`).join('\n'),
      'nested more than 50 deep',
    ],
    [
      'dashes down a staircase',
      Array.from({ length: 400 }, (_, index) => `${' '.repeat(index)}-`).join('\n'),
      'nested more than 50 deep',
    ],
  ])('%s', (_name, text, message) => {
    const { scenarios, problems } = load(text);
    expect(scenarios).toEqual([]);
    expect(problems.map((problem) => problem.message).join('\n')).toContain(message);
    for (const { line, column } of problems) expect([line >= 1, column >= 1]).toEqual([true, true]);
  });

  test.each([
    ['nodes 5', "this line has no colon. Did you mean 'nodes: 5'?"],
    ['nodes:5', "a space is missing after the colon. Did you mean 'nodes: 5'?"],
    ['faults\n  - at: 2s\n    crash: n1', "this line has no colon. Did you mean 'faults:'?"],
    ['about: Two: one', 'this line has two colons. Did you mean \'about: "Two: one"\'?'],
  ])('%s gets a hint about its colon', (line, told) => {
    const [heading] = headings(load(`${MINIMAL}${line}\n`));
    expect(heading?.replace(/^3:\d+ +/, '')).toBe(`not valid YAML: ${told}`);
  });

  test('a duplicate key is reported at its second occurrence', () => {
    expect(headings(load(`${MINIMAL}network: { loss: 1%, loss: 2% }\nprotocol: raft\n`))).toEqual([
      "3:22  duplicate key 'loss': already set on line 3",
      "4:1  duplicate key 'protocol': already set on line 2",
    ]);
  });

  test('aliases work, and an alias bomb is rejected', () => {
    const shared = `${MINIMAL}network: { latency: &slow 20ms }\ndisk: { sync: *slow }\n`;
    expect(load(shared).scenarios[0]?.disk.sync.mean).toBe(20_000);
    const levels = Array.from({ length: 30 }, (_, index) => `  - &l${index + 1} [*l${index}, *l${index}, *l${index}]`);
    const bomb = `${MINIMAL}about:\n  - &l0 [x, x, x]\n${levels.join('\n')}\n`;
    expect(load(bomb).problems[0]?.message).toContain('aliases expand to more than');
    expect(
      load(`${MINIMAL}about: &a [*a]\n`)
        .problems.map(({ message }) => message)
        .join(),
    ).toContain('contain itself');
  });

  test("JavaScript's special property names are ordinary keys", () => {
    const text = `${MINIMAL}__proto__: 1\nconstructor: 2\nclients: { mix: { __proto__: 1, toString: 2 } }\n`;
    expect(headings(load(text)).map((heading) => heading.split('.')[0])).toEqual([
      "3:1  unknown field '__proto__'",
      "4:1  unknown field 'constructor'",
      "5:19  unknown operation of the workload 'register': '__proto__'",
      "5:33  unknown operation of the workload 'register': 'toString'",
    ]);
  });

  test('carriage returns and a byte order mark do not shift positions', () => {
    expect(headings(load('scenario: a\r\nprotocol: rft\r\n'))).toEqual([
      "2:11  unknown protocol 'rft'. Did you mean 'raft'?",
    ]);
    expect(load(`\u{FEFF}${MINIMAL}`).problems).toEqual([]);
  });

  test('stray characters from a web page are identified', () => {
    const suggestionFor = (text: string) => load(text).problems[0]?.suggestion;
    expect(suggestionFor(`\`\`\`yaml\n${MINIMAL}\`\`\`\n`)).toContain('Markdown');
    expect(suggestionFor('scenario:\u{A0}a\nprotocol: raft\n')).toContain('non-breaking space');
    expect(suggestionFor('scenario: a: b\nabout:\u{A0}x\n')).not.toContain('non-breaking space');
  });
});

describe('a protocol from a file', () => {
  test.each([
    ['protocol: ./lock.js', './lock.js'],
    ['protocol: { use: ../lock.mjs, lease: 2s }', '../lock.mjs'],
    ['protocol: { use: lock.ts }', 'lock.ts'],
    ['protocol: raft', null],
    ['protocol: { use: 5 }', null],
    ['protocol: [', null],
    ['', null],
  ])('%s', (text, path) => {
    expect(customProtocolPath({ text })).toBe(path);
  });
});

const WHOLE = `# a comment
scenario: raft-leader-crash
about: Killing the leader costs at most one election.
protocol: { use: raft, electionTimeout: 150..300ms, heartbeat: 50ms }
nodes: 5
clients: { count: 3, workload: register, rate: 40/s, keys: 4, mix: { read: 1, write: 1, cas: 1 } }
network: { latency: 2..10ms, loss: 1%, duplicate: 0.1%, links: [{ from: n1, to: any, loss: 5% }] }
disk: { sync: { lognormal: { median: 1ms, p99: 8ms } } }
run: { for: 15s, settle: 3s, seeds: 1..200 }
faults:
  - { at: 2s, crash: leader, for: 4s }
  - { at: 3s, partition: [[n1, n2], [n3, n4, n5]], for: 1..2s }
  - { when: { send: RequestVote, nth: 2 }, link: { from: sender, to: any }, delay: 5ms }
nemesis:
  - { crash: any, every: 3s, for: 200ms..2s, between: [7s, 11s], keep: majority }
expect:
  always: [election-safety, linearizable]
  eventually: [{ progress: true, within: 1s, after: settle }]
  sometimes: [log-truncated]
  metrics: { recovery-time.p99: { atMost: 900ms }, availability: { atLeast: 95% } }
variants:
  lossy: { network.loss: 5% }
matrix: { nodes: [5, 7] }
`;

describe('any mutation of a valid file', () => {
  const mutation = fc.record({
    at: fc.nat(WHOLE.length),
    remove: fc.nat(12),
    insert: fc.oneof(
      fc.string({ maxLength: 6 }),
      fc.constantFrom(
        '\n',
        '  ',
        ': ',
        '- ',
        '{',
        '}',
        '[',
        ']',
        '&a ',
        '*a',
        '"',
        "'",
        '#',
        '|',
        '>',
        '!',
        '..',
        '%',
        '0',
        'ms',
        'null',
        '? ',
      ),
    ),
  });

  test('the original file is valid', () => {
    expect(headings(load(WHOLE))).toEqual([]);
    expect(load(WHOLE).scenarios.map(({ variant }) => variant)).toEqual(['lossy,nodes=5', 'lossy,nodes=7']);
  });

  test('yields either scenarios or problems with positions', async () => {
    await fc.assert(
      fc.property(fc.array(mutation, { minLength: 1, maxLength: 5 }), (mutations) => {
        const text = mutations.reduce(
          (whole, { at, remove, insert }) => whole.slice(0, at) + insert + whole.slice(at + remove),
          WHOLE,
        );
        const { scenarios, problems, warnings } = load(text);
        expect(scenarios.length > 0).toBe(problems.length === 0);
        const lines = text.split('\n');
        for (const { line, column, length } of [...problems, ...warnings]) {
          expect(line).toBeGreaterThanOrEqual(1);
          expect(line).toBeLessThanOrEqual(lines.length);
          expect(column).toBeGreaterThanOrEqual(1);
          expect(column).toBeLessThanOrEqual(lines[line - 1]!.length + 1);
          expect(length).toBeGreaterThanOrEqual(1);
        }
      }),
      { numRuns: sized(100, 400) },
    );
  });

  test('reports problems in file order', async () => {
    await fc.assert(
      fc.property(fc.array(mutation, { minLength: 2, maxLength: 6 }), (mutations) => {
        const text = mutations.reduce(
          (whole, { at, remove, insert }) => whole.slice(0, at) + insert + whole.slice(at + remove),
          WHOLE,
        );
        const places = load(text).problems.map(({ line, column }) => line * 100_000 + column);
        expect(places).toEqual([...places].sort((a, b) => a - b));
      }),
      { numRuns: sized(30, 100) },
    );
  });
});

test('a very long list of errors is truncated with a count', () => {
  const text = `${MINIMAL}${Array.from({ length: 12_000 }, (_, index) => `unknown${index}: 1`).join('\n')}\n`;
  const { problems } = load(text);
  expect(problems).toHaveLength(501);
  expect(problems.at(-1)).toMatchObject({ message: '11500 more problems are not shown', line: 503, column: 1 });
});

test('only the first errors of a long list get suggestions', () => {
  const { problems } = load(`${MINIMAL}faults:\n${'  - { at: 1s, crash: n1, tron: true }\n'.repeat(600)}`);
  expect(problems.filter(({ suggestion }) => suggestion !== null)).toHaveLength(50);
});

test('compact JSON gives the same tree as the YAML parser', async () => {
  const objects = fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 3 }), { minKeys: 1 });
  let parsed = 0;
  const property = fc.property(objects, (value) => {
    const text = JSON.stringify(value);
    const tree = parseCompactJson(sourceOf('a.yaml', text, null));
    if (tree === null) return;
    parsed += 1;
    // With a comment, the text is no longer JSON, but its spans stay the same.
    const expected = parseYaml(sourceOf('a.yaml', `${text} #`, null), new Problems());
    const withoutSource = (each: unknown) => JSON.stringify(each, (key, part) => (key === 'source' ? null : part));
    expect(JSON.parse(withoutSource(tree))).toEqual(JSON.parse(withoutSource(expected)));
  });
  await fc.assert(property, { seed: 1, numRuns: sized(200, 5000) });
  // The others contain a number that is too large to be exact.
  expect(parsed).toBeGreaterThan(20);
});

test.each(['{"a":1,"a":2}', '{"a": 1}', '{"a":1.0}', '{"a":12345678901234567890}', '{"b":1,"1":2}', '{"a":1'])(
  '%s is left to the YAML parser',
  (text) => expect(parseCompactJson(sourceOf('a.yaml', text, null))).toBeNull(),
);
