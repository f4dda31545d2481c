import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

it('retransmits an unacknowledged payment from a checkpoint, even without new payments', () => {
  const { result } = hardCase(
    5234,
    'protocol: { use: checkpointing, method: logging }',
    'nodes: 2',
    'clients: { count: 1, rate: 5/s, keys: 4, mix: { pay: 1, read: 20 } }',
    'run: { for: 1100ms, settle: 1s }',
    'faults: [{ at: 20ms, crash: n2 }, { at: 1s, crash: n1 }]',
    'expect: { eventually: [{ payments-arrive: true, within: 1s, after: settle }] }',
  );
  expect(result.eventually).toEqual([[expect.any(Number)]]);
  expect(result.violations).toEqual([]);
});
