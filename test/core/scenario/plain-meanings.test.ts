import { expect, it } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { load, runsOf } from '../../protocols/presets/run.ts';

const pauses = (timing: string) => `protocol: heartbeat\nfaults: [{ at: 1s, pause: n1, for: 100ms, ${timing} }]`;

it.each([
  ['repeatEvery: 500ms, times: 3', [1, 1.5, 2]],
  ['repeatEvery: 20s, times: 3', [1, 21, 41]],
  ['repeatEvery: 1us, times: 1', [1]],
])('a fault with %s starts that many times', (timing, seconds) => {
  expect(runsOf(pauses(timing), 1)[0]!.faults.map(({ startUs }) => startUs / 1e6)).toEqual(seconds);
});

it('warns if the fault phase is too short for all repetitions', () => {
  const { warnings } = load(`${pauses('repeatEvery: 2s, times: 3')}\nrun: { for: 5s }`);
  expect(warnings).toMatchObject([{ message: expect.stringContaining('2 of 3') }]);
});

it.each(['times: 3', 'repeatEvery: 1s, times: 0', 'repeatEvery: 1s, times: 1e99', 'repeatEvery: 1s, times: x'])(
  'rejects %s',
  (timing) => expect(load(pauses(timing)).problems).toHaveLength(1),
);

it.each([
  ['protocol: raft', '[[leader, follower], [rest]]', '[[leader, follower], [all]]'],
  ['protocol: primary-backup', '[others, [primary]]', '[all-servers, [primary]]'],
  ['protocol: raft\nregions: { rest: [n2], main: [n1, n3, n4, n5] }', '[[n1], [rest]]', '[[n1], [n2]]'],
])('with %j, the partition %s means %s', (setup, written, meant) => {
  const hashOf = (groups: string) =>
    runsOf(`${setup}\nclients: 0\nrun: { for: 2s }\nfaults: [{ at: 1s, partition: ${groups} }]`, 1)[0]!.hash;
  expect(hashOf(written)).toBe(hashOf(meant));
});

it.each([
  ['heartbeat', ['use=heartbeat,nodes=3', 'use=heartbeat,nodes=30']],
  ['phi', ['use=phi-accrual,nodes=3', 'use=phi-accrual,nodes=30']],
  ['nodes=3', ['use=heartbeat,nodes=3', 'use=phi-accrual,nodes=3']],
  ['heartbeat,3', ['use=heartbeat,nodes=3']],
])('--variant %s selects its closest matches', (variant, labels) => {
  const text = 'scenario: a\nprotocol: heartbeat\nmatrix: { protocol.use: [heartbeat, phi-accrual], nodes: [3, 30] }';
  const { scenarios } = loadScenarios({ file: 'a.yaml', text, variant, registry: defaultRegistry() });
  expect(scenarios.map((scenario) => scenario.variant)).toEqual(labels);
});
