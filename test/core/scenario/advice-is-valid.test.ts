import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sized } from '../../size.ts';
import { load } from './fixtures.ts';

/** Fields with units, covering single values, ranges and distributions with different bounds. */
const FIELDS = [
  'protocol: { use: raft, electionTimeout: VALUE }',
  'protocol: { use: raft, heartbeat: VALUE }',
  'protocol: { use: raft, maxInflight: VALUE }',
  'network: { latency: VALUE }',
  'network: { latency: { exponential: { mean: VALUE } } }',
  'network: { loss: VALUE }',
  'clients: { rate: VALUE }',
  'clients: { count: VALUE }',
  'clocks: { offset: VALUE }',
  'clocks: { drift: VALUE }',
  'run: { settle: VALUE }',
  'run: { seeds: VALUE }',
  'expect: { metrics: { recovery-time: { atMost: VALUE } } }',
  'expect: { metrics: { availability: { atLeast: VALUE } } }',
  'faults: [{ at: 1s, disk: n1, slow: VALUE, for: 1s }]',
  'faults: [{ at: 1s, link: { from: n1, to: n2 }, rate: VALUE, for: 1s }]',
];

const number = fc.constantFrom('0', '0.05', '1', '5', '5.5', '20', '150', '300', '99999', '-5', '0.0000001', 'banana');
const unit = fc.constantFrom(
  '',
  '',
  'ms',
  's',
  'msec',
  'MS',
  '%',
  '/s',
  '/sec',
  'ppm',
  'x',
  'X',
  'mb/s',
  'h',
  'apples',
);
const one = fc.tuple(number, unit).map(([value, suffix]) => value + suffix);
const between = fc.constantFrom('..', '-', '...', ' - ');
const many = fc.tuple(one, between, one).map((parts) => parts.join(''));
const quoted = one.map((value) => `"${value}"`);

function problemsOf(field: string, value: string) {
  const rest = field.replace('VALUE', value);
  return load(`scenario: a\n${rest.startsWith('protocol') ? '' : 'protocol: raft\n'}${rest}\n`).problems;
}

test('every suggested correction is valid', async () => {
  let suggestions = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...FIELDS), fc.oneof(one, many, quoted), (field, value) => {
      for (const { suggestion } of problemsOf(field, value)) {
        const meant = /^Did you mean (.+)\?$/.exec(suggestion ?? '')?.[1]?.split(' or ') ?? [];
        for (const text of meant) expect(problemsOf(field, text), `${field}: ${value} → ${text}`).toEqual([]);
        suggestions += meant.length;
      }
    }),
    { numRuns: sized(600, 3000), seed: 11 },
  );
  expect(suggestions).toBeGreaterThan(50);
});
