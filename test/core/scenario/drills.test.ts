// `drills` expands into variants that a user could have written.
import { describe, expect, it } from 'vitest';
import { defaultRegistry, defineProtocol, loadScenarios, protocols, runSeed } from '../../../src/api/index.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

const drillsOf = (text: string, drills = 'all') => scenariosOf(`scenario: a\n${text}\ndrills: ${drills}`);
const namesOf = (text: string, drills = 'all') => drillsOf(text, drills).map(({ variant }) => variant);

function load(text: string, input = {}) {
  return loadScenarios({ file: 'a.yaml', text: `scenario: a\n${text}`, registry: defaultRegistry(), ...input });
}

const LIGHT = 'clients: { count: 1, rate: 2/s }';
const THREE_REGIONS = 'regions: { us: [n1], eu: [n2], ap: [n3] }';

/** The drills that every role gets. */
const ofRoles = (...roles: string[]) =>
  ['crash', 'pause', 'isolate'].flatMap((verb) => roles.map((role) => [`${verb}-${role}`, `${verb}: ${role}`]));
const deaf = (role: string, target = `{ any: 1, of: ${role} }`) => [
  `block-to-${role}`,
  `block: { from: all, to: ${target} }`,
];
const OF_REGIONS = [
  ...['us', 'eu', 'ap'].map((region) => [`region-${region}`, `crash: ${region}`]),
  ...['us', 'eu', 'ap'].map((region) => [`region-${region}-isolated`, `isolate: ${region}`]),
];
const cut = (one: string, other: string) => [`link-${one}-${other}`, `partition: [[${one}], [${other}]]`];
const BETWEEN_REGIONS = [cut('us', 'eu'), cut('us', 'ap'), cut('eu', 'ap')];

describe.each([
  {
    cluster: `protocol: raft\nnodes: 3\n${THREE_REGIONS}\n${LIGHT}`,
    at: '2..3s',
    faults: [
      ...ofRoles('leader', 'follower'),
      deaf('leader', 'leader'),
      deaf('follower'),
      ...OF_REGIONS,
      ...BETWEEN_REGIONS,
      cut('leader', 'follower'),
    ],
    downtime: 3,
  },
  {
    cluster: 'protocol: paxos\nnodes: 3',
    at: '0..3ms',
    faults: [...ofRoles('acceptor', 'proposer'), deaf('acceptor'), deaf('proposer'), cut('acceptor', 'proposer')],
    downtime: 2,
  },
  {
    cluster: `protocol: two-phase-commit\n${LIGHT}`,
    at: '2..3s',
    faults: [
      ...ofRoles('coordinator', 'participant'),
      deaf('coordinator', 'coordinator'),
      deaf('participant'),
      cut('coordinator', 'participant'),
    ],
    downtime: 3,
  },
  {
    cluster: `protocol: primary-backup\n${LIGHT}`,
    at: '3..4s',
    faults: [
      ...ofRoles('primary', 'backup', 'view-service'),
      deaf('primary', 'primary'),
      deaf('backup'),
      deaf('view-service'),
      cut('primary', 'backup'),
      cut('primary', 'view-service'),
    ],
    downtime: 4,
  },
  {
    cluster: 'protocol: heartbeat\nnodes: 3',
    at: '2..3s',
    faults: [...ofRoles('any'), deaf('any', '{ any: 1 }'), cut('any', 'any')],
    downtime: 2,
  },
])('$cluster', ({ cluster, at, faults, downtime }) => {
  const byHand = [
    ['healthy', '[]'],
    ...faults.map(([name, fault]) => [name, `[{ at: ${at}, ${fault}, for: 10s }]`]),
    ['rollout', `[{ at: ${at}, deploy: all-servers, graceful: true, down: ${downtime}s, every: ${2 * downtime}s }]`],
  ];

  it('has drills that run as the same faults do by hand', () => {
    const drills = drillsOf(cluster);
    expect(drills.map(({ variant }) => variant)).toEqual(byHand.map(([name]) => name));
    for (const [index, drill] of drills.entries()) {
      const run = `run: { for: ${drill.run.forUs}us }`;
      const [written] = scenariosOf(`scenario: a\n${cluster}\n${run}\nfaults: ${byHand[index]![1]}`);
      const [ofDrill, ofWritten] = [drill, written!].map((each) => runSeed(each, 1, { withoutMetrics: true }).result);
      expect([drill.variant, ofDrill!.verdict, ofDrill!.hash]).toEqual([drill.variant, 'pass', ofWritten!.hash]);
    }
  });
});

it.each([
  ['raft', 'local-reads', 'isolate-leader', 'clients: { count: 2, rate: 10/s, ask: any }'],
  ['paxos', 'own-value-always', 'isolate-proposer', ''],
  ['two-phase-commit', 'aborts-alone-after-yes', 'isolate-coordinator', 'clients: { count: 2, rate: 30/s }'],
  ['primary-backup', 'acknowledges-early', 'isolate-primary', 'clients: { count: 2, rate: 10/s }'],
  ['heartbeat', 'timeout-too-short', 'crash-any', ''],
])('the planted bug of %s, %s, fails the drill %s', (protocol, bug, variant, clients) => {
  const fails = (planted: string | null, seed: number) => {
    const [drill] = load(`protocol: ${protocol}\nnodes: 3\n${clients}\ndrills: all`, {
      variant,
      bug: planted,
    }).scenarios;
    return runSeed(drill!, seed, { withoutMetrics: true }).result.verdict === 'fail';
  };
  const seed = [1, 2, 3, 4, 5, 6, 7, 8].find((each) => fails(bug, each));
  expect(seed).toBeDefined();
  expect(fails(null, seed!)).toBe(false);
});

describe('the list of drills', () => {
  it('does not grow with the nodes', () => {
    expect(namesOf('protocol: raft\nnodes: 50')).toEqual(namesOf('protocol: raft\nnodes: 5'));
  });

  it('has only the listed kinds, and the healthy variant', () => {
    expect(namesOf('protocol: raft', '[rollout, crash]')).toEqual([
      'healthy',
      'crash-leader',
      'crash-follower',
      'rollout',
    ]);
  });

  it('omits what a single server cannot suffer, and what the protocol does not tolerate', () => {
    expect(namesOf('protocol: raft\nnodes: 1')).toEqual(['healthy', 'crash-leader', 'pause-leader', 'rollout']);
    expect(namesOf('protocol: three-phase-commit')).toEqual([
      'healthy',
      'crash-coordinator',
      'crash-participant',
      'rollout',
    ]);
  });

  it('has each role that a definition declares, and otherwise the leader and its followers', () => {
    expect(namesOf('protocol: chain-replication', 'crash').join()).toBe(
      'healthy,crash-head,crash-tail,crash-middle,crash-master',
    );
    const zab = protocols.find(({ name }) => name === 'zab')!;
    const own = defineProtocol({ ...zab, name: 'own', bugs: [] } as never);
    const drills = scenariosOf('scenario: a\nprotocol: ./test.js\ndrills: crash', own);
    expect(drills.map(({ variant }) => variant)).toEqual(['healthy', 'crash-leader', 'crash-follower']);
  });

  it('is repeated for each value of the matrix, with times that fit that value', () => {
    const drills = drillsOf('protocol: raft\nmatrix: { protocol.electionTimeout: [150..300ms, 5..10s] }', 'crash');
    const [fast, slow] = drills.filter(({ variant }) => variant!.endsWith('crash-leader'));
    expect(fast!.overrides.faults).toBe('[{ at: 2s..3s, crash: leader, for: 10s }]');
    expect(slow!.overrides.faults).toBe('[{ at: 30s..40s, crash: leader, for: 62s }]');
  });
});

describe('a drill', () => {
  it('has the same timing under any bound, and beside any other drill', () => {
    const bounded = drillsOf('protocol: raft\nexpect: { metrics: { recovery-time: { atMost: 12s } } }', 'pause');
    const [, , , pause] = drillsOf('protocol: raft');
    expect(bounded[1]!.overrides).toEqual(pause!.overrides);
  });

  it.each([
    ['rate: 1/s', 'at: 2s..3s, crash: leader, for: 10s'],
    ['rate: 0.2/s', 'at: 10s..11s, crash: leader, for: 50s'],
    ['timeout: 5s', 'at: 10s..11s, crash: leader, for: 50s'],
    ['think: 5s', 'at: 10s..11s, crash: leader, for: 50s'],
    ['retry: { breaker: { pause: 5s } }', 'at: 10s..11s, crash: leader, for: 50s'],
    ['retry: { backoff: 100ms, growth: 2x, longest: 1m }', 'at: 5s..6s, crash: leader, for: 21s'],
    ['rate: 1/h', 'at: 720s..721s, crash: leader, for: 3600s'],
  ])('lasts for ten pauses of a client with %s, within its limits', (pace, fault) => {
    const [, crash] = drillsOf(`protocol: raft\nclients: { ${pace} }`, 'crash');
    expect(crash!.overrides.faults).toBe(`[{ ${fault} }]`);
  });

  it('lengthens a written run that is too short, and keeps a longer one', () => {
    const lengthOf = (written: string) => drillsOf(`protocol: raft\nrun: { for: ${written} }`)[1]!.run.forUs;
    expect([lengthOf('1s'), lengthOf('60s')]).toEqual([16_000_000, 60_000_000]);
  });

  it('of a region includes the servers that only have its latencies', () => {
    const text = 'protocol: primary-backup\nregions: { us: [n1], eu: [n2, n3] }\nnetwork: { between: 5ms }';
    expect(drillsOf(text, 'region')[1]!.overrides.faults).toContain('crash: [us, view1]');
  });

  it('keeps its fault if a flag removes those of the file, and a flag can move that fault', () => {
    const overrides = Object.entries({ drills: 'crash', faults: 'null', 'faults.0.at': '5s' });
    const input = { variant: 'crash-leader', overrides: overrides.map(([path, value]) => ({ path, value })) };
    const [drill] = load('protocol: raft\nfaults: [{ at: 1s, pause: n1 }]', input).scenarios;
    expect(drill!.faults).toMatchObject([{ verb: 'crash', timing: { at: { min: 5_000_000 } } }]);
  });
});

it.each([
  ['protocol: raft\ndrills: [crsh]', "unknown drill 'crsh'"],
  ['protocol: raft\ndrills: []', 'there are no drills'],
  ['protocol: raft\ndrills: { crash: leader }', 'is not a kind of drill'],
  ['protocol: raft\ndrills: region', "the drill 'region' needs at least two 'regions'"],
  ['protocol: raft\ndrills: all\nfaults: [{ at: 1s, crash: n1 }]', "cannot have 'faults'"],
  ['protocol: raft\ndrills: all\nnemesis: default', "cannot have 'nemesis'"],
  ['protocol: raft\nvariants: { a: { drills: all } }', "cannot set 'drills'"],
  ['protocol: byzantine-generals\ndrills: all', 'tolerates none of the faults'],
  ['protocol: three-phase-commit\ndrills: isolate', "not designed to tolerate 'isolate'"],
])('%j is refused', (text, message) => {
  expect(load(text).problems[0]?.message).toContain(message);
});
