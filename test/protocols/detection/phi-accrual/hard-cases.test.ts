import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

it('does not trust a crashed node because of an out-of-order heartbeat', () => {
  const { result } = hardCase(
    1,
    'protocol: phi-accrual',
    'nodes: 3',
    'run: { for: 6s, settle: 6s }',
    'faults:',
    '  - { when: { send: Heartbeat, from: n1, to: n2, nth: 20 }, message: { delay: 8s } }',
    '  - { at: 4s, crash: n1, for: forever }',
  );
  expect(result.violations).toEqual([]);
});
