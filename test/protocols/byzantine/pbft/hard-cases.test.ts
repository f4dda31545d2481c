import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

/**
 * The crash makes the primary forget a sequence number that it assigned, so the backups reject its next use of that
 * number.
 */
it('changes view if the primary starves one client while serving others', () => {
  const { result } = hardCase(
    2,
    'protocol: { use: pbft, viewChangeTimeout: 300ms }',
    'nodes: 4',
    'clients: { workload: counter, count: 3, rate: 60/s, keys: 1 }',
    'network: { latency: 1..5ms }',
    'disk: { sync: 1ms }',
    'run: { for: 500ms, settle: 1100ms }',
    'faults: [{ at: 400ms..410ms, crash: n1, for: 80ms }]',
    'expect: { eventually: [{ progress: true, within: 1s, after: settle }] }',
  );
  expect(result.violations).toEqual([]);
});

it('can prove its view after a torn write', () => {
  const { result } = hardCase(
    896,
    'protocol: { use: pbft, viewChangeTimeout: 73309us, progress: 24436us }',
    'nodes: 4',
    'clients: { workload: log, count: 3, rate: 84/s, keys: 1, timeout: 128281us }',
    'network: { latency: 1..100ms, loss: 12.5%, fifo: true }',
    'run: { for: 963243us, settle: 200ms }',
    'faults:',
    '  - { when: { write: accepted, nth: 8 }, crash: n4, for: 600ms, torn: true }',
    '  - { when: { write: accepted, nth: 14 }, crash: n4, torn: true }',
    'expect: { eventually: [] }',
  );
  expect(result.violations).toEqual([]);
});
