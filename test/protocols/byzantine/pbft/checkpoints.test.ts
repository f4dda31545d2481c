import { expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

it('makes progress if half of the replicas missed the messages of stable checkpoints', () => {
  const [scenario] = scenariosOf(`scenario: test
protocol: { use: pbft, checkpoint: 2 }
clients: { count: 1, rate: 20/s }
run: { for: 600ms, settle: 2100ms }
faults:
  - { when: { send: Checkpoint, to: n1, every: true }, message: drop }
  - { when: { send: Checkpoint, to: n2, every: true }, message: drop }`);
  expect(runSeed(scenario!, 1).result).toMatchObject({ verdict: 'pass', violations: [] });
});
