import { expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

it('elects a leader without waiting for initLimit when only a bare quorum is left', () => {
  const [scenario] = scenariosOf(`
scenario: bare-quorum
protocol: zab
nodes: 5
clients: { count: 0 }
network: { latency: 1..3ms }
run: { for: 2s, settle: 0 }
faults:
  - { at: 0s, crash: n1, for: forever }
  - { at: 1s, crash: leader, for: forever }
expect: { eventually: [] }
`);
  const failovers = Array.from({ length: 30 }, (_, index) => {
    return runSeed(scenario!, index + 1).result.metrics['failover-time']![0]!.value ?? Number.POSITIVE_INFINITY;
  });
  // syncLimit is 200 ms; a stalled election adds initLimit, 400 ms.
  expect(Math.max(...failovers)).toBeLessThan(400_000);
});
