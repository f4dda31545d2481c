import { expect, it } from 'vitest';
import { hardCase } from '../../../runner/scenario-of.js';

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
  const { result } = hardCase(
    1,
    `protocol: { use: swim, ${option} }`,
    'nodes: 6',
    'faults: [{ at: 1s, isolate: all, for: settle }, { at: 9900ms, crash: n1, for: forever }]',
  );
  expect(result.verdict).toBe('pass');
});
