import { expect, it } from 'vitest';
import { run } from '../../../src/operations/run.ts';
import { hardCase } from '../../core/runner/scenario-of.ts';

// etcd checks its quorum once per election timeout, and the first check may still count earlier responses.
it.each([1, 2, 3, 4, 5])('an isolated etcd leader steps down within two election timeouts, in seed %i', (seed) => {
  const { trace } = hardCase(seed, 'protocol: { preset: etcd }', 'clients: 0', 'faults: [{ at: 5s, isolate: leader }]');
  const { timeUs } = trace.find((row) => row.kind === 'mark' && row.name === 'quorum-lost')!;
  expect(timeUs).toBeGreaterThan(5_800_000);
  expect(timeUs).toBeLessThanOrEqual(7_000_000);
});

it('the Consul preset says which reads it models', async () => {
  const text = 'scenario: reads\nprotocol: { preset: consul, raft_multiplier: 1 }\nclients: { count: 1, rate: 5/s }';
  const { scenarios } = await run({ file: 'reads.yaml', text }, { seeds: 1, jobs: 1 });
  expect(scenarios[0]!.diagnostics.map(({ message }) => message).join()).toContain("'consistent' mode");
});
