import { expect, it } from 'vitest';
import { hardCase, scenariosOf } from '../../../core/runner/scenario-of.ts';

it.each([2, 3])('a joining member still receives the full list if its first ping is lost (seed %i)', (seed) => {
  const { result } = hardCase(
    seed,
    'protocol: swim',
    'nodes: 16',
    'run: { for: 6100ms, settle: 4s }',
    'faults:',
    '  - { at: 3s, crash: n1, for: forever }',
    '  - { at: 5990ms, block: { from: n2, to: all }, for: 30ms }',
    '  - { at: 6s, restart: n2 }',
  );
  expect(result.violations).toEqual([]);
});

it.each([
  { nodes: 30, seed: 201 },
  { nodes: 60, seed: 14 },
])('converges among $nodes members within two seconds after random faults', ({ nodes, seed }) => {
  const { result } = hardCase(
    seed,
    'protocol: swim',
    `nodes: ${nodes}`,
    'nemesis: default',
    'faults: [{ at: 5s, crash: any, for: forever }]',
  );
  expect(result.violations).toEqual([]);
});

it('preserves the precedence of updates without rejoin', () => {
  const { result } = hardCase(
    3,
    'protocol: { use: swim, rejoin: false }',
    'nodes: 8',
    'network: { loss: 20% }',
    'run: { for: 10s, settle: 3s }',
    'expect: { always: [incarnation-order], eventually: [] }',
  );
  expect(result.violations).toEqual([]);
});

it.each(['reconnect: 50', 'localHealth: 7'])('the default deadline allows for %s', (option) => {
  const verdictOf = (seed: number) =>
    hardCase(
      seed,
      `protocol: { use: swim, ${option} }`,
      'nodes: 6',
      'faults: [{ at: 1s, isolate: all, for: settle }, { at: 9900ms, crash: n1, for: forever }]',
    ).result.verdict;
  expect([1, 2, 3, 4, 5].map(verdictOf)).toEqual(Array(5).fill('pass'));
});

it.each([
  ['the default deadline allows for a large group', '', 'pass'],
  [
    'a large group misses the deadline of a small one',
    'expect: { eventually: [{ strong-completeness: true, within: 2s, after: settle }] }',
    'fail',
  ],
])('%s', (_, expectation, verdict) => {
  const faults = 'faults: [{ at: 900ms, crash: minority, for: forever }]';
  const { result } = hardCase(1, 'protocol: swim', 'nodes: 100', 'run: { for: 1s }', faults, expectation);
  expect(result.verdict).toBe(verdict);
});

it('a long `reconnect` does not lengthen the phases', () => {
  const [usual, slow] = scenariosOf(`scenario: phases
protocol: swim
faults: [{ at: 9s, crash: n1, for: forever }]
matrix: { protocol.reconnect: [1, 100] }`);
  expect(slow!.run).toEqual(usual!.run);
});
