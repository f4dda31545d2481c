import { expect, it } from 'vitest';
import { checked, faults } from './checked.js';

const outageOf = (length: string, metrics = '{}') =>
  checked([
    'protocol: two-phase-commit',
    'clients: { count: 2, rate: 20/s }',
    'run: { for: 5s }',
    faults(`{ at: 2200ms, crash: coordinator, for: ${length} }`),
    `expect: { eventually: [{ progress: true, within: 1s, after: anytime }], metrics: ${metrics} }`,
  ]);

it('a wait that passes only because it spans two windows gets a warning, whose advice makes it fail', () => {
  const { verdict, warnings } = outageOf('1600ms');
  expect(verdict).toBe('pass');
  const [, bound] = /add '(.+?)' to 'expect.metrics'/.exec(warnings[0]!)!;
  expect(outageOf('1600ms', `{ ${bound} }`).verdict).toBe('fail');
});

it('a wait that is shorter than a window gets no warning', () => {
  expect(outageOf('400ms')).toMatchObject({ verdict: 'pass', warnings: [] });
});
