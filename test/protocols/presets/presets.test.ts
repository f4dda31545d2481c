import { describe, expect, it } from 'vitest';
import { load, median, runsOf, scenarioOf } from './run.ts';

describe('a preset', () => {
  it("takes the product's units, and options of its protocol as overrides", () => {
    expect(
      scenarioOf('protocol: { preset: zookeeper, tickTime: 100, syncLimit: 3, reads: sync }').options,
    ).toMatchObject({
      tickTime: 50_000,
      syncLimit: 300_000,
      initLimit: 1_000_000,
      reads: 'sync',
    });
    expect(
      scenarioOf('protocol: { preset: patroni, synchronous_mode: true, synchronous_mode_strict: true }').options,
    ).toMatchObject({
      mode: 'synchronous',
      backups: 1,
      minInSync: 2,
      uncleanElection: false,
      demoteAfter: 20_000_000,
    });
  });

  it.each([
    ['etcd', 'election-timeout: 6000', 'electionTimeout: 6..12s'],
    ['consul', 'raft_multiplier: 1', 'electionTimeout: 1..2s'],
    ['patroni', 'loop_wait: 2', 'pingInterval: 2s'],
    ['patroni', 'synchronous_mode: on', 'mode: synchronous'],
    ['patroni', 'synchronous_mode: quorum', 'mode: semi-synchronous'],
  ])('%s derives the same options from %s as from the override %s', (name, setting, override) => {
    const expected = scenarioOf(`protocol: { preset: ${name}, ${setting} }`).options;
    expect(scenarioOf(`protocol: { preset: ${name}, ${override} }`).options).toEqual(expected);
    const { options, nodeOptions } = scenarioOf(`protocol: { preset: ${name} }\noptions: { n2: { ${override} } }`);
    expect({ ...options, ...nodeOptions!.n2 }).toEqual(expected);
  });

  it('derives options for a deployment', () => {
    const deploy = 'faults: [{ at: 1s, deploy: all, set: { electionTimeout: 6..12s } }]';
    expect(JSON.stringify(scenarioOf(`protocol: { preset: etcd }\n${deploy}`).faults)).toContain(
      '"quorumTimeout":6000000',
    );
  });

  it('never derives an option that the scenario sets', () => {
    const { options, nodeOptions } = scenarioOf(
      'protocol: { preset: etcd, electionTimeout: 6..12s, quorumTimeout: 2s }\noptions: { n2: { electionTimeout: 3..6s } }',
    );
    expect(options.quorumTimeout).toBe(2_000_000);
    expect(nodeOptions!.n2).not.toHaveProperty('quorumTimeout');
  });

  it.each(['{ preset: etcd }', '{ preset: consul, raft_multiplier: 1 }'])(
    '%s waits for an election timeout after its leader is removed',
    (protocol) => {
      const faults = 'faults: [{ at: 5s, reconfigure: { remove: leader } }]\nrun: { for: 9s }';
      const runs = runsOf(`protocol: ${protocol}\nclients: { count: 1, rate: 10/s }\n${faults}`, 3);
      expect(median(runs, 'failover-time')).toBeGreaterThan(900_000);
    },
  );

  it.each(['etcd', 'zookeeper', 'consul', 'patroni'])(
    '%s survives the default nemesis without tuning or warnings',
    (name) => {
      const text = `protocol: { preset: ${name} }\nclients: { rate: 2/s }\nnemesis: default`;
      expect(load(text).warnings).toEqual([]);
      expect(runsOf(text, 2).map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
    },
  );

  it.each([
    ['{ preset: etdc }', "unknown preset 'etdc'"],
    ['{ preset: [etcd] }', 'is not the name of a preset'],
    ['etcd', "'etcd' is a preset, not a protocol"],
    ['{ preset: etcd, use: zab }', 'preset etcd always uses raft'],
    ['{ preset: etcd, election_timeout: 5 }', "unknown field 'election_timeout'"],
    ['{ preset: etcd, election-timeout: 300 }', "at least 5 times 'heartbeat-interval' (100)"],
    ['{ preset: consul, performance: { raft_multipler: 1 } }', "unknown field 'performance.raft_multipler'"],
    ['{ preset: etcd, config: ./etcd.yml }', 'was not loaded'],
  ])('refuses %s', (protocol, message) => {
    expect(load(`protocol: ${protocol}`).problems.map((problem) => problem.message)).toEqual([
      expect.stringContaining(message),
    ]);
  });
});

describe('settings that are pasted from a product', () => {
  it('may be nested, and the ignored keys are named', () => {
    const text = 'protocol: { preset: consul, server: true, bootstrap: true, performance: { raft_multiplier: 1 } }';
    expect(scenarioOf(text).options.heartbeat).toBe(100_000);
    expect(load(text).warnings).toMatchObject([
      {
        isNote: true,
        message: expect.stringContaining('Not modelled: bootstrap; irrelevant to failover: server'),
      },
    ]);
  });

  it.each([
    ['etcd, initial-cluster: a', /^The members cannot be counted, so set 'nodes' [^.]*\.$/],
    ['zookeeper, dynamicConfigFile: a, peerType: observer, snapCount: 5', /set 'nodes' .* To apply snapCount, run /],
    ['patroni, watchdog: { mode: required }, check_timeline: true', /^To apply check_timeline, run /],
  ])('are referred to the system only if it applies them: %s', (settings, advice) => {
    expect(load(`protocol: { preset: ${settings} }`).warnings[0]!.suggestion).toMatch(advice);
  });

  // The first case was observed on Patroni 4.1.5. The others follow the description of _validate_and_adjust_timeouts.
  it.each([
    ['ttl: 20, loop_wait: 5', [20, 1, 9]],
    ['ttl: 25', [25, 5, 10]],
    ['ttl: 5, loop_wait: 0, retry_timeout: 1', [20, 1, 3]],
  ])('are corrected as Patroni corrects them: %s', (settings, [ttl, wait, retry]) => {
    const text = `protocol: { preset: patroni, ${settings} }`;
    const { deadAfter, pingInterval, demoteAfter } = scenarioOf(text).options;
    expect([deadAfter, pingInterval, demoteAfter]).toEqual([ttl!, wait!, wait! + retry!].map((time) => time * 1e6));
    expect(load(text).warnings).toMatchObject([{ message: expect.stringContaining('instead of') }]);
  });
});

describe('default liveness bounds', () => {
  it.each([
    ['protocol: raft', 2],
    ['protocol: { preset: etcd }', 6],
    ['protocol: { use: raft, electionTimeout: 1..2s }\nrun: { settle: 1m }', 6],
    ['protocol: { use: raft, electionTimeout: 1..2s }', 6],
  ])("are three timeouts and the clients' timeout, whatever the settle phase: %j", (text, seconds) => {
    const scenario = scenarioOf(text);
    expect(scenario.expect.eventually[0]!.withinUs).toBe(seconds * 1_000_000 + scenario.clients.timeoutUs);
  });
});

it.each([
  ['raft, electionTimeout: 1000ms', "'1..2s'"],
  ['multi-paxos, leaderTimeout: 150ms', "'150..300ms'"],
])('warns about the fixed timeout of %s and proposes a range', (protocol, range) => {
  expect(load(`protocol: { use: ${protocol} }`).warnings.map(({ message }) => message)).toEqual([
    expect.stringContaining(range),
  ]);
});
