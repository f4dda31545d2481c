import { expect, it } from 'vitest';
import { hardCase } from '../runner/scenario-of.ts';

it.each(['zab', 'chain-replication'])('%s passes if clients only read, although nothing is applied', (protocol) => {
  const clients = 'clients: { count: 2, workload: register, rate: 20/s, mix: { read: 1 } }';
  const { result } = hardCase(1, `protocol: ${protocol}`, clients, 'run: { for: 1s, settle: 1s }');
  expect(result.operations.ok).toBeGreaterThan(0);
  expect([result.verdict, result.inconclusive]).toEqual(['pass', []]);
});
