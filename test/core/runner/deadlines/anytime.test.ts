import { expect, it } from 'vitest';
import { checked, eventually, faults } from './checked.ts';

const outageOf = (length: string) =>
  checked([
    'protocol: two-phase-commit',
    'clients: { count: 2, rate: 20/s }',
    'run: { for: 5s }',
    faults(`{ at: 2200ms, crash: coordinator, for: ${length} }`),
    eventually('{ progress: true, within: 1s, after: anytime }'),
  ]);

it('a wait that spans two windows misses the limit', () => {
  expect(outageOf('1600ms').verdict).toBe('fail');
});

it('a wait that is shorter than a window gets no warning', () => {
  expect(outageOf('400ms')).toMatchObject({ verdict: 'pass', warnings: [] });
});

it('an abort ends a wait, as it does for the check', () => {
  const { verdict, warnings, metrics } = checked([
    'protocol: two-phase-commit',
    'run: { for: 4s, settle: 1s }',
    faults('{ at: 1s, crash: participant1, for: 2s }'),
    eventually('{ progress: true, within: 2s, after: anytime }'),
  ]);
  expect(metrics['client-outage']!.max).toBeGreaterThan(2000);
  expect({ verdict, warnings }).toEqual({ verdict: 'pass', warnings: [] });
});

it('the report speaks of windows, because it has not checked every instant', () => {
  expect(outageOf('400ms').verbose).toContain('progress in each window of 1 s');
});

it.each([
  ['is counted as not reached if the end of the run cuts it short', '2500ms', '2490ms', 'leader: one', [1]],
  ['has nothing to check if it begins at the end of the run', '2s', '1990ms', 'progress: true', undefined],
])('the last window %s', (_, length, at, property, unreached) => {
  const { runs, verdict, warnings } = checked([
    'protocol: raft',
    `run: { for: ${length}, settle: 0s }`,
    faults(`{ at: ${at}, crash: all }`),
    eventually(`{ ${property}, within: 1s, after: anytime }`),
  ]);
  expect({ verdict, warnings, unreached: runs[0]!.unreached }).toEqual({ verdict: 'pass', warnings: [], unreached });
});
