// Replicas that keep pace with each other hide the conditions that a lagging replica never meets. Here, one node always
// lags behind a steady load, and the protocol must still fail over and let that node rejoin.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { sampled, sized } from '../size.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Cluster {
  readonly use: string;
  readonly modes?: readonly Fields[];
  /** The node that lags. Default: n3. */
  readonly laggard?: string;
  /** The node whose crash requires a failover. Default: n1. */
  readonly key?: string;
  /** The nodes that finally crash for good, so that the service depends on the laggard. */
  readonly lost: readonly string[];
  /** True if the service waits until the key node restarts. */
  readonly blocks?: true;
  readonly fields?: Fields;
}

const THREE = { nodes: 3 };
const WITHOUT_CLIENTS = { nodes: 3, clients: 0, expect: {} };
const COMMIT = { laggard: 'participant3', key: 'coordinator1', lost: [], blocks: true } as const;

const CLUSTERS: readonly Cluster[] = [
  {
    use: 'raft',
    modes: [
      {},
      { reads: 'read-index' },
      { reads: 'lease' },
      { pipeline: true },
      { snapshotEvery: 20 },
      { textbook: true },
      { preVote: false, checkQuorum: false },
    ],
    key: 'leader',
    lost: ['n1'],
    fields: THREE,
  },
  { use: 'multi-paxos', modes: [{}, { snapshotEvery: 20 }], key: 'leader', lost: ['n1'], fields: THREE },
  { use: 'zab', key: 'leader', lost: ['n1'], fields: THREE },
  { use: 'pbft', key: 'primary', lost: ['n1'] },
  {
    use: 'primary-backup',
    modes: [
      { mode: 'synchronous' },
      { mode: 'semi-synchronous' },
      { mode: 'semi-synchronous', watch: true },
      { mode: 'semi-synchronous', failback: true },
      { mode: 'semi-synchronous', detector: 'swim', lease: '100ms' },
      { mode: 'asynchronous' },
    ],
    key: 'primary',
    lost: ['n1', 'n2'],
  },
  { use: 'chain-replication', modes: [{ reads: 'tail' }, { reads: 'any' }], key: 'head', lost: ['n1', 'n2'] },
  { use: 'quorum-replication', modes: [{}, { sloppy: true }], lost: ['n1'], fields: THREE },
  // Without `push`, a client rightly waits for an update that only the crashed node has.
  { use: 'multi-primary', lost: ['n1', 'n2'], fields: THREE },
  { use: 'hash-ring', lost: ['n1'] },
  { use: 'load-balancer', laggard: 'server3', key: 'server1', lost: ['server1', 'server2'] },
  {
    use: 'two-phase-commit',
    modes: [{}, { presumed: 'nothing' }, { initiator: 'participant' }, { readOnly: true, onePhase: true }],
    ...COMMIT,
  },
  { use: 'three-phase-commit', ...COMMIT, fields: { expect: { always: 'all' } } },
  { use: 'paxos', lost: [], fields: WITHOUT_CLIENTS },
  { use: 'heartbeat', modes: [{}, { mode: 'ping' }, { timeout: '300ms' }], lost: ['n1'], fields: WITHOUT_CLIENTS },
  { use: 'phi-accrual', lost: ['n1'], fields: WITHOUT_CLIENTS },
  { use: 'swim', lost: ['n1'], fields: WITHOUT_CLIENTS },
  { use: 'diagnosis', lost: ['n1'], fields: { clients: 0, expect: {} } },
  { use: 'checkpointing', lost: [], fields: WITHOUT_CLIENTS },
];

/** This protocol runs a fixed number of synchronous rounds, so it has neither a failover nor a rejoin. */
const EXEMPT = ['byzantine-generals'];

/** Each delay is longer than the time between two requests. */
const HANDICAPS: Readonly<Record<string, (node: string) => { links?: Fields[]; faults?: Fields[] }>> = {
  far: (node) => ({ links: [{ from: node }, { to: node }].map((link) => ({ ...link, latency: '12ms' })) }),
  slow: (node) => ({ faults: [{ at: '0s', disk: node, slow: '40x', for: 'forever' }] }),
};

function documentOf(cluster: Cluster, mode: Fields, handicap: string): Fields {
  const { use, laggard = 'n3', key = 'n1', lost, blocks, fields } = cluster;
  const { links = [], faults = [] } = HANDICAPS[handicap]!(laggard);
  return {
    scenario: 'unequal',
    protocol: { use, ...mode },
    clients: { count: 2, rate: '60/s' },
    network: { latency: '200..400us', links },
    disk: { sync: '500us' },
    run: { for: `${6 + 2 * lost.length}s`, settle: '2s' },
    faults: [
      ...faults,
      { at: '1500ms', crash: key, for: '2s' },
      { at: '4500ms', crash: laggard, for: '300ms' },
      ...lost.map((node, index) => ({ at: `${6 + 2 * index}s`, crash: node, for: 'forever' })),
    ],
    expect: { eventually: [{ progress: true, within: '1800ms', after: blocks ? 'settle' : 'crash' }] },
    ...fields,
  };
}

it('covers every protocol', () => {
  const covered = [...CLUSTERS.map(({ use }) => use), ...EXEMPT];
  expect(covered.toSorted()).toEqual(protocols.map(({ name }) => name).toSorted());
});

describe.each(Object.keys(HANDICAPS))('with one %s node', (handicap) => {
  const cases = CLUSTERS.flatMap((cluster) =>
    (cluster.modes ?? [{}]).map((mode) => [cluster.use, mode, cluster] as const),
  );

  it.each(sampled(cases, 2, Object.keys(HANDICAPS).indexOf(handicap)))(
    '%s %j recovers from each crash',
    (_use, mode, cluster) => {
      const [scenario] = scenariosOf(JSON.stringify(documentOf(cluster, mode, handicap)));
      for (let seed = 1; seed <= sized(1, 10); seed += 1) {
        const { violations, verdict } = runSeed(scenario!, seed).result;
        expect(violations.map(({ message }) => message)).toEqual([]);
        expect(verdict).toBe('pass');
      }
    },
  );
});
