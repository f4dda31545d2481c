import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';
import { swept } from '../../report/swept.ts';
import { sized } from '../../size.ts';
import { median, reaches, runsOf, violationsOf } from './run.ts';

const CONSUL = 'consul, raft_prevote_disabled: true';
const SECOND = 1_000_000;
const TOLERANCE = 0.3;

/** The setup of the drills in docs/evidence/fidelity.md. */
function drill(preset: string, ...faults: readonly string[]): string {
  const [start, length] = preset.startsWith('etcd') ? [4, 12] : preset.startsWith('consul') ? [25, 25] : [5, 50];
  return `protocol: { preset: ${preset} }
network: { latency: 100us..1ms }
clients: { count: 1, rate: 10/s, mix: { write: 1 }, timeout: 500ms, retry: { attempts: 5000, backoff: 50ms, longest: 50ms } }
run: { for: ${start + length}s, settle: 0 }
faults: [${faults.map((fault) => `{ at: ${start}..${start + 1}s, ${fault} }`).join(', ')}]
expect: { eventually: [] }`;
}

const hasElection = (runs: readonly RunResult[]) =>
  runs.filter(({ metrics }) => (metrics['election-time'] ?? []).length > 0).length > runs.length / 2;

const changesLeader = ({ metrics }: RunResult) => metrics['leader-changes']![0]!.value! > 0;

describe('a drill', () => {
  it.each([
    ['etcd', 'crash: all, for: 1s', 1.3, true],
    ['etcd', 'disk: all, sync: 100ms, for: 5s', 0.11, false],
    ['zookeeper', 'pause: { all: follower }, for: 15s', 14.5, true],
    ['zookeeper', 'block: { from: all, to: leader }, for: 38s', 10.5, true],
    ['zookeeper', 'isolate: all, for: 30s', 42.5, true],
    [CONSUL, 'pause: leader, for: 4s', 10.5, true],
    [CONSUL, 'isolate: leader, for: 3s', 10.3, true],
  ])('of %s with %s has the outage of the product, %s s', (preset, fault, measured, elects) => {
    const runs = runsOf(drill(preset, fault), 20);
    expect(violationsOf(runs)).toEqual([]);
    expect(Math.abs(median(runs, 'longest-outage') / SECOND / measured - 1)).toBeLessThan(TOLERANCE);
    expect(hasElection(runs)).toBe(elects);
  });

  it.each([
    ['zookeeper', 'disk: leader, stall: true, for: 18s', 'leaderWaitsForDisk: true'],
    ['etcd', 'disk: all, sync: 600ms, for: 8s', 'leaderSync: first'],
  ])('of %s with %s keeps the leader, unless the scenario sets %s', (preset, fault, option) => {
    const runs = runsOf(drill(preset, fault), 5);
    expect(runs.some(changesLeader)).toBe(false);
    expect(runsOf(drill(`${preset}, ${option}`, fault), 5).some(changesLeader)).toBe(true);
  });

  it('has no outage if the disk of the ZooKeeper leader hangs', () => {
    const runs = runsOf(drill('zookeeper', 'disk: leader, stall: true, for: 18s'), 3);
    expect(median(runs, 'longest-outage')).toBeLessThan(0.1 * SECOND);
  });

  it.each([
    [CONSUL, 'isolate: leader, for: 1500ms'],
    [`${CONSUL}, quorumTimeout: 8s`, 'isolate: leader, for: 3s'],
    [`${CONSUL}, checkQuorum: false`, 'isolate: leader, for: 3s'],
    [`${CONSUL}, heartbeat: 3s`, 'isolate: follower, for: 1s'],
  ])('of %s with %s stays within the lease', (preset, fault) => {
    expect(reaches(runsOf(drill(preset, fault), 3), 'quorum-lost')).toBe(false);
  });

  it.each(['initial-election-tick-advance: false', 'reads: lease'])('has no early election with %s', (setting) => {
    const runs = runsOf(drill(`etcd, ${setting}`, 'crash: all, for: 1s'), 5);
    expect(median(runs, 'longest-outage')).toBeGreaterThan(1.9 * SECOND);
  });
});

it('an isolated etcd leader keeps its claim while its disk hangs, and steps down if its disk works', () => {
  const claimOf = (stall: string) => {
    const text = `protocol: { preset: etcd }\nrun: { for: 28s }\nfaults: [${stall} { at: 5200ms, isolate: leader, for: 20s }]`;
    return median(runsOf(text, 3), 'split-brain-time') / SECOND;
  };
  expect(claimOf('{ at: 5s, disk: leader, stall: true, for: 20s },')).toBeCloseTo(19, 0);
  expect(claimOf('')).toBeLessThan(1);
});

it.each([
  ['disk: all, sync: 600ms', 'inconclusive'],
  ['disk: [n1, n2], slow: 1000x', 'inconclusive'],
  ['disk: all, sync: 100ms', 'pass'],
  ['disk: follower, sync: 600ms', 'pass'],
])('the etcd preset with %s has the verdict %s', (fault, expected) => {
  const { verdict, diagnostics } = swept(drill('etcd', `${fault}, for: 3s`));
  expect(verdict).toBe(expected);
  expect(diagnostics.some(({ message }) => message.includes("'system: etcd'"))).toBe(expected === 'inconclusive');
});

it.each([
  ['etcd', '3s', '500ms..2s', 30],
  ['consul, raft_multiplier: 1', '4s', '300ms..3s', 30],
  ['zookeeper, tickTime: 200', '3s', '500ms..3s', 30],
  [
    'patroni, ttl: 20, loop_wait: 5, retry_timeout: 5, synchronous_mode: true, failsafe_mode: true',
    '40s',
    '5s..30s',
    300,
  ],
])('the preset %s stays correct under random faults', (preset, every, length, seconds) => {
  const faults = ['crash: any', 'pause: any', 'isolate: leader', 'disk: leader, stall: true', 'disk: any, sync: 50ms'];
  const ofStore = preset.startsWith('patroni') ? ['block: { from: leader, to: view1 }', 'crash: view1'] : [];
  const nemesis = [...faults, ...ofStore].map((fault) => `{ ${fault}, every: ${every}, for: ${length} }`);
  const text = `protocol: { preset: ${preset} }
network: { latency: 1..20ms, loss: 2% }
clients: { count: 2, rate: ${Math.ceil(150 / seconds)}/s }
run: { for: ${seconds}s }
nemesis: [${nemesis.join(', ').replaceAll('leader', ofStore.length > 0 ? 'primary' : 'leader')}]`;
  expect(violationsOf(runsOf(text, sized(8, 150)))).toEqual([]);
});

it.each([
  ['etcd', 'leaderSync: first, earlyElection: false', 'crash: all, for: 1s'],
  [CONSUL, 'quorumCheck: periodic, quorumTimeout: null', 'isolate: leader, for: 3s'],
  ['zookeeper', 'electionBackoff: null, closeOnStepDown: false, leaderWaitsForDisk: true', 'isolate: all, for: 15s'],
])('a stored scenario of %s keeps its run', (preset, options, fault) => {
  const hashOf = (text: string) => runsOf(text, 1)[0]!.hash;
  const stored = hashOf(asStoredBy('1.4.6', drill(preset, fault)));
  expect(stored).toBe(hashOf(asStoredBy('1.4.6', drill(`${preset}, ${options}`, fault))));
  const current = asStoredBy('1.4.6', drill(preset, fault)).replace(
    /^protocol: .*/m,
    `protocol: { preset: ${preset} }`,
  );
  expect(stored).not.toBe(hashOf(current));
});

it.each(['etcd', 'consul', 'zookeeper', 'patroni'])('%s serves its clients if its disks sync in no time', (preset) => {
  const [scenario] = scenariosOf(
    `scenario: a\nprotocol: { preset: ${preset} }\nclients: { rate: 1/s }\ndisk: { sync: 0s }`,
  );
  expect(runSeed(scenario!, 1).result.verdict).toBe('pass');
});

it('a ZooKeeper server repeats its vote if only a follower has told it of the leader', () => {
  const [scenario] = scenariosOf(`scenario: a
protocol: { preset: zookeeper }
nodes: 3
clients: { workload: log, retry: { backoff: 816ms..3570ms }, count: 5, rate: 721/h, ask: any }
network: { latency: { lognormal: { median: 204ms, p99: 12200ms } } }
disk: { sync: 5100us..40800us }
run: { for: 29100ms, settle: 0s }
expect: { always: [], eventually: [{ converged: true, within: forever }], calmLatency: 1..5ms }
faults:
  - { at: 2031519us, partition: [[n3], [n1]], for: settle }
  - { at: 12577271us, pause: n2, for: 13271580us }`);
  expect(runSeed(scenario!, 3).result.verdict).toBe('pass');
});
