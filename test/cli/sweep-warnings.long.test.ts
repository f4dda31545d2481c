import { describe, expect, it } from 'vitest';
import { sweepWarnings } from '../../src/cli/commands/run/sweep-warnings.ts';
import { scenarioOf } from '../core/runner/scenario-of.ts';

const scenario = scenarioOf('nodes: 3');
const nothing = { shortfalls: [], lost: [], divergence: null, unended: [] };

/** Returns the warning for a scenario in which fewer seeds ran than planned. */
function said(ran: number, of: number, ...cutOff: readonly number[]) {
  const unended = cutOff.map((seed) => ({ scenario, seed }));
  return sweepWarnings({ ...nothing, shortfalls: [{ scenario, ran, of }], unended }, 'budget', '5s')[1];
}

describe('the warnings for a sweep that ended early', () => {
  it('distinguish finished seeds from interrupted ones', () => {
    expect(said(4, 40, 4, 8)).toBe('  test: 4 of 40 seeds ran to the end; seeds 4 8 were cut off');
    expect(said(0, 3000, 1)).toBe('  test: none of 3,000 seeds ran to the end; seed 1 was cut off');
    expect(said(1200, 3000)).toBe('  test: 1,200 of 3,000 seeds ran to the end');
  });

  it('use the singular for one seed', () => {
    expect(said(0, 1, 7)).toBe('  test: its only seed was cut off');
    expect(said(0, 1)).toBe('  test: its only seed did not run');
  });

  it('name lost seeds, with the reason', () => {
    const lost = [{ scenario, seeds: [1, 2, 3, 9], reason: 'out of memory\nat once' }];
    expect(sweepWarnings({ ...nothing, lost }, null, null)).toEqual([
      '✖ LOST  test, seeds 1..3 9: no result: out of memory\n  at once',
    ]);
  });
});
