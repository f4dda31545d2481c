import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import protocol from './hash-ring.ts';

/** One node joins and one leaves while clients write over a lossy network. */
function changingRing(seed: number, bug?: string): RunResult {
  const lines = [
    'scenario: changing-ring',
    'protocol: ./test.js',
    ...(bug === undefined ? [] : [`bug: ${bug}`]),
    'clients: { count: 5, rate: 10/s, keys: 20, mix: { read: 1, write: 1 }, until: settle }',
    'network: { loss: 5% }',
    'run: { for: 3s, settle: 1s }',
    'faults: [{ at: 1s, reconfigure: { add: n6 } }, { at: 2s, reconfigure: { remove: n2 } }]',
  ];
  return runSeed(scenariosOf(lines.join('\n'), protocol)[0]!, seed).result;
}

describe('a user-written hash ring with membership changes', () => {
  it('places every key correctly after one node joins and another leaves', () => {
    for (let seed = 1; seed <= 2; seed += 1) expect(changingRing(seed).violations).toEqual([]);
  });

  it('fails if keys are not moved when the ring changes', () => {
    expect(changingRing(1, 'keys-stay').violations.map(({ property }) => property)).toEqual(['well-placed']);
  });
});
