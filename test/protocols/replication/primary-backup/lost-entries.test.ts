import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

it.each(['1400ms', '1500100us'])('nobody waits for entries that only a primary holds that died at %s', (at) => {
  const { result } = hardCase(
    1,
    'protocol: { use: primary-backup, mode: asynchronous }',
    'clients: { count: 2, rate: 50/s, mix: { write: 1 } }',
    `faults: [{ at: 1s, block: { from: n1, to: [n2, n3] }, for: 500ms }, { at: ${at}, crash: n1, for: forever }]`,
    'run: { for: 2s, settle: 1s }',
  );
  expect(result.metrics['catch-up-time']).toMatchObject([{ value: expect.any(Number) }]);
});
