import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

it('undoes a commit when a crash loses two configurations', () => {
  const { result } = hardCase(
    3,
    'protocol: { pingInterval: 18679us, deadAfter: 90182us, use: chain-replication }',
    'nodes: 3',
    'clients: { workload: counter, count: 1, rate: 2/s, keys: 1 }',
    'run: { for: 1400ms, settle: 0s, seeds: 3..3 }',
    'expect:',
    '  always:',
    '    - held-by-all',
    '  eventually: []',
    'faults:',
    '  - { at: 600ms, pause: n3 }',
    '  - { at: 683ms, pause: n2, for: 715ms }',
    '  - { at: 690ms, crash: n1 }',
    '  - { at: 1398ms, crash: n2 }',
  );
  expect(result.violations).toEqual([]);
});
