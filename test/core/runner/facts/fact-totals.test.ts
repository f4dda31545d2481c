import { expect, it } from 'vitest';
import type { RunResult } from '../../../../src/core/runner/run-result.ts';
import { CheckTotals } from '../../../../src/core/runner/sweep/check-totals.ts';

const LATE = { kind: 'slow-recovery', property: 'progress', why: 'it recovered late' };
const UNKNOWN = { kind: 'undecided', property: 'progress', why: 'it had not recovered' };

it.each([
  [[[LATE], [LATE]], { kind: 'slow-recovery', why: 'it recovered late' }],
  [[[LATE], [UNKNOWN]], { kind: 'undecided', why: 'in seed 2, it had not recovered' }],
  [[[UNKNOWN], [LATE]], { kind: 'undecided', why: 'it had not recovered' }],
  [[[LATE, UNKNOWN], [LATE]], { kind: 'undecided', why: 'it had not recovered' }],
])('a late recovery hides no other reason for an undecided property: %j', (seeds, expected) => {
  const totals = new CheckTotals(undefined);
  for (const [index, inconclusive] of seeds.entries())
    totals.seedFacts.add({ seed: index + 1, inconclusive } as unknown as RunResult);
  expect(totals.undecided.get('progress')).toMatchObject({ ...expected, seeds: 2, first: 1 });
});

it.each([
  [[9, 3, 9], 'it took 9'],
  [[3, 9, 5], 'in the slowest, seed 2, it took 9'],
])('late recoveries of %j are described by the slowest one', (times, why) => {
  const totals = new CheckTotals(undefined);
  for (const [index, tookUs] of times.entries()) {
    const inconclusive = [{ ...LATE, tookUs, why: `it took ${tookUs}` }];
    totals.seedFacts.add({ seed: index + 1, inconclusive } as unknown as RunResult);
  }
  expect(totals.undecided.get('progress')).toMatchObject({ kind: 'slow-recovery', why, seeds: 3, first: 1 });
});
