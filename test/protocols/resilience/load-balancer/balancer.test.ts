import { expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

it.each([
  ['round-robin', 1 / 3],
  ['weighted', 4 / 6],
])('under %s gives the right fraction to one server of weight 4 among three', (policy, share) => {
  const [scenario] = scenariosOf(`scenario: test
protocol: { use: load-balancer, policy: ${policy} }
nodes: 3
options: { server1: { weight: 4 } }
clients: { count: 3, rate: 40/s }
run: { for: 1s, settle: 1s }`);
  const { trace } = runSeed(scenario!, 1, { record: true }).record!;
  const work = trace.filter(({ kind, message }) => kind === 'send' && (message as { type: string }).type === 'Work');
  expect(work.filter(({ to }) => to === 'server1').length / work.length).toBeCloseTo(share, 1);
});
