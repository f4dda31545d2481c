// Runs of built-in protocols that hunts have found, and that must pass.
import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

function resultOf(text: string) {
  const scenario = scenariosOf(text)[0]!;
  return runSeed(scenario, scenario.run.seeds[0]!.first, { searchBudget: 1_000_000 }).result;
}

it('lets a crash undo the latest layouts of a hash ring', () => {
  const result = resultOf(`scenario: hash-ring-hunt-shrunk
protocol: { pingInterval: 15931us, use: hash-ring }
nodes: 2
clients: { count: 0 }
network: { latency: 500us..10ms, loss: 3.7% }
disk: { sync: 625us..5ms }
run: { for: 300ms, settle: 0s, seeds: 2..2 }
expect:
  always:
    - distinct-replicas
  eventually: []
faults:
  - { at: 100ms, reconfigure: { remove: n1 } }
  - { at: 100ms, reconfigure: { add: n4 } }
  - { at: 210ms, crash: coordinator1, for: 1ms }
`);
  expect(result.verdict).toBe('pass');
});

it('keeps a PBFT replica that catches up from running ahead of the others', () => {
  const result = resultOf(`scenario: pbft-hunt-shrunk
protocol: { viewChangeTimeout: 168458us, progress: 99313us, use: pbft }
nodes: 4
clients: { workload: register, timeout: 102ms, retry: { backoff: 15100us..66ms }, count: 2, rate: 18/s, keys: 1, ask: any }
run: { for: 3730ms, settle: 8250ms, seeds: 777..777 }
expect:
  always: []
  eventually:
    - progress: true
      within: 8s
      after: settle
faults:
  - { at: 1500ms, link: { from: [ n1, n2, n3 ], to: n4 }, for: 200ms, loss: 39% }
  - { at: 3600ms, block: { from: [ n2, n3, n4 ], to: n1 }, for: forever }
`);
  expect(result.verdict).toBe('pass');
});

it('checks the timely responses, and says so, if late ones make a history too hard', () => {
  const result = resultOf(`scenario: late-responses
protocol: { use: quorum-replication, write: 2 }
nodes: 5
clients: { workload: register, timeout: 72100us, retry: { attempts: 1 }, mix: { read: 2, write: 1 }, count: 6, rate: 27/s, keys: 1, ask: any }
network: { latency: 500us..2500us, loss: 3.1% }
disk: { sync: 63us..500us }
run: { for: 2460ms, settle: 3s, seed: 113 }
nemesis: [{ partition: halves, every: 177ms, for: 125ms..600ms, max: 1 }]
expect: { eventually: [] }
`);
  expect(result).toMatchObject({ verdict: 'pass', facts: [{ kind: 'not-covered', property: 'linearizable' }] });
});
