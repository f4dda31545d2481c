import { expect, it } from 'vitest';
import { recorded, scenariosOf } from '../../../core/runner/scenario-of.ts';

it('keeps its history if a snapshot from an earlier synchronisation arrives during the next one', () => {
  const [scenario] = scenariosOf(`scenario: test
protocol: { use: zab, tickTime: 16440us, syncLimit: 43947us, initLimit: 140967us, finalizeWait: 5286us, snapshotEvery: 1 }
nodes: 3
clients: { workload: register, mix: { read: 1, write: 1, cas: 20 }, count: 3, rate: 40/s, keys: 4, timeout: 79257us }
network: { latency: { lognormal: { median: 5ms, p99: 300ms } }, loss: 14.7%, duplicate: 7.9% }
disk: { sync: 1..10ms }
run: { for: 2100ms, settle: 100ms, start: 0 }
nemesis: [{ when: { send: NewLeader }, chance: 50%, message: { delay: 100..500ms } }]
expect: { eventually: [] }`);
  const { result, trace } = recorded(scenario!, 5);
  const offered = trace
    .filter(({ kind, node }) => kind === 'deliver' && node === 'n1')
    .flatMap(({ message }) => (message as { snapshot?: { last: { index: number } } }).snapshot?.last.index ?? []);
  expect(offered.join()).toContain('62,54');
  expect(result.violations).toEqual([]);
});
