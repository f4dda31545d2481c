import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { BasicRaft } from '../../../../src/protocols/consensus/raft/basic-raft.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

/** Raft with only the algorithm of Figure 2. No node sends the messages of the extensions. */
const basicRaft = { ...raft, node: BasicRaft };

const hashOf = (node: 'basic' | 'whole', seed: number) => {
  const protocol = node === 'basic' ? basicRaft : { ...raft };
  const [scenario] = scenariosOf(
    [
      'scenario: figure-2',
      'protocol: { use: ./test.js, preVote: false, checkQuorum: false }',
      'clients: { count: 3, rate: 50/s }',
      'network: { latency: 1..9ms, loss: 2%, duplicate: 1% }',
      'run: { for: 5s, settle: 2s }',
      'faults: [{ at: 1s, crash: leader, for: 1s }, { at: 3s, isolate: leader, for: 1s }]',
    ].join('\n'),
    protocol,
  );
  const { result } = runSeed(scenario!, seed);
  expect(result.violations).toEqual([]);
  return result.hash;
};

describe('Figure 2 alone', () => {
  it.each([1, 2, 3])('behaves like Raft with all extensions disabled: seed %i', (seed) => {
    expect(hashOf('whole', seed)).toBe(hashOf('basic', seed));
  });
});
