import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

it('may trust a node that stops lying only for the duration of its test', () => {
  const { result } = hardCase(
    1,
    'protocol: { use: diagnosis, model: adaptive }',
    'nodes: 3',
    'network: { latency: 1ms }',
    'run: { for: 2s, settle: 1s }',
    'faults:',
    '  - { at: 100ms, byzantine: n2, lie: true, for: 600500us }',
    '  - { at: 701500us, byzantine: n2, lie: true, for: 1s }',
  );
  expect(result.marks).toContain('trusted-again');
  expect(result.violations).toEqual([]);
});

it('does not check a round in which a former liar crashed after some of its answers', () => {
  const { result } = hardCase(
    1,
    'protocol: { use: diagnosis, model: comparison }',
    'run: { for: 2s, settle: 1s }',
    'faults:',
    '  - { at: 0s, byzantine: n1, lie: true, for: 50ms }',
    '  - { when: { send: Answer, from: n1, to: n4, nth: 6 }, crash: n1 }',
  );
  expect(result.faults).toHaveLength(2);
  expect(result.violations).toEqual([]);
});
