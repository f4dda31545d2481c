import { describe, expect, it } from 'vitest';
import { optionsFor } from '../../../src/core/scenario/server-plans.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';
import { swept } from '../../report/swept.ts';
import { load, median, reaches, runsOf, scenarioOf, violationsOf } from './run.ts';

const SECOND = 1_000_000;
const PATRONI = 'patroni, ttl: 20, loop_wait: 5, retry_timeout: 5';
const FIVE = "'a=http://a,a=http://a2,b=http://b,c=http://c,d=http://d,e=http://e'";

describe('the members that a configuration lists', () => {
  it.each([
    [`etcd, initial-cluster: ${FIVE}`, '', 5],
    [`etcd, initial-cluster: ${FIVE}`, 'nodes: 4', 4],
    ['etcd, initial-cluster: $MEMBERS', '', 3],
    ["zookeeper, server.1: 'a:1:2', server.2: 'b:1:2:participant', server.3: 'c:1:2:observer;2181'", '', 2],
    ['consul, bootstrap_expect: 5', '', 5],
  ])('set the number of nodes: %s %s', (settings, nodes, count) => {
    expect(scenarioOf(`protocol: { preset: ${settings} }\n${nodes}`).nodes).toHaveLength(count);
  });

  describe('with an observer', () => {
    const ensemble =
      "protocol: { preset: zookeeper, server.1: 'a:1:2', server.2: 'b:1:2', server.3: 'c:1:2:observer' }";

    it('get a note that names it', () => {
      expect(scenarioOf(ensemble).warnings).toMatchObject([
        { isNote: true, message: expect.stringContaining('observers (server.3)') },
      ]);
    });

    it('refuse a number of nodes that would make it a voter', () => {
      expect(() => scenarioOf(`${ensemble}\nnodes: 3`)).toThrow('does not model observers (server.3)');
    });

    it.each(['nodes: 2', 'nodes: 5', 'nodes: 3\nsavedBy: 2.0.0'])('accept %j', (lines) => {
      expect(() => scenarioOf(`${ensemble}\n${lines}`)).not.toThrow();
    });
  });

  it('do not change a stored scenario', () => {
    expect(scenarioOf(asStoredBy('1.4.6', 'protocol: { preset: consul, bootstrap_expect: 5 }')).nodes).toHaveLength(3);
  });
});

describe("a product's setting for one node", () => {
  it.each([
    ['etcd', 'election-timeout: 3000', { quorumTimeout: 3 * SECOND, heartbeat: 100_000 }],
    ['etcd, heartbeat: 20ms', 'election-timeout: 3000', { heartbeat: 20_000 }],
    ['etcd', 'election-timeout: 3000, quorumTimeout: 7s', { quorumTimeout: 7 * SECOND }],
    ['consul', 'raft_multiplier: 1', { heartbeat: 100_000, quorumTimeout: 500_000 }],
    ['zookeeper', 'tickTime: 1000', { tickTime: 500_000, syncLimit: 5 * SECOND }],
    ['zookeeper', 'syncLimit: 2', { syncLimit: 4 * SECOND }],
    ['zookeeper', 'syncLimit: 2s', { syncLimit: 2 * SECOND }],
    ['patroni', 'wal_sender_timeout: 1min', { disconnectAfter: 60 * SECOND }],
    ['patroni', 'wal_sender_timeout: 0', { disconnectAfter: null }],
  ])('changes only that node: %s; %s', (preset, settings, options) => {
    const scenario = scenarioOf(`protocol: { preset: ${preset} }\noptions: { n2: { ${settings} } }`);
    expect(optionsFor(scenario, scenario.nodes[1]!)).toMatchObject(options);
    expect(optionsFor(scenario, scenario.nodes[0]!)).toMatchObject(scenario.options);
  });

  it.each([
    ['etcd', 'election-timeout: 200', 'at least 5 times'],
    ['patroni', 'ttl: 60', 'for the whole cluster'],
  ])('is refused as the product refuses it: %s; %s', (preset, settings, words) => {
    const { problems } = load(`protocol: { preset: ${preset} }\noptions: { n2: { ${settings} } }`);
    expect(problems).toMatchObject([{ message: expect.stringContaining(words) }]);
  });
});

describe("a product's setting in a deploy", () => {
  const failoverAfter = (preset: string, ...settings: readonly string[]) => {
    const deploys = settings.map((each, index) => `{ at: ${5 + 70 * index}s, deploy: all, set: { ${each} } },`);
    const faults = `faults: [${deploys.join('')} { at: 160s, kill: ${preset === 'patroni' ? 'primary' : 'leader'}, for: forever }]`;
    const runs = runsOf(`protocol: { preset: ${preset} }\nclients: 0\nrun: { for: 230s, settle: 0 }\n${faults}`, 1);
    return median(runs, 'failover-time') / SECOND;
  };

  it('changes the failover, and a later deploy can undo it', () => {
    expect(failoverAfter('etcd', 'election-timeout: 5000')).toBeGreaterThan(4.5);
    expect(failoverAfter('etcd', 'election-timeout: 5000', 'election-timeout: 1000')).toBeLessThan(4);
  });

  it("reaches Patroni's configuration store", () => {
    expect(failoverAfter('patroni', 'ttl: 60')).toBeGreaterThan(45);
    const { problems } = load('protocol: { preset: patroni }\nfaults: [{ at: 1s, deploy: n1, set: { ttl: 60 } }]');
    expect(problems).toMatchObject([{ suggestion: "Write 'deploy: all'." }]);
  });
});

describe('the preset patroni', () => {
  const runsWith = (settings: string, ...faults: readonly string[]) =>
    runsOf(
      `protocol: { preset: ${PATRONI}, ${settings} }
clients: { count: 1, rate: 2/s, mix: { write: 1 } }
nodes: 2
run: { for: 150s, settle: 0 }
faults: [${faults.join(', ')}]`,
      3,
    );
  const during = (fault: string) => `{ at: 60s, ${fault}, for: 70s }`;

  it('drops a silent synchronous standby after wal_sender_timeout', () => {
    const settings = 'synchronous_mode: true, postgresql: { parameters: { wal_sender_timeout: 10s } }';
    const outage = median(runsWith(settings, during('partition: [[n1], [n2]]')), 'longest-outage') / SECOND;
    expect(outage).toBeGreaterThan(10);
    expect(outage).toBeLessThan(16);
  });

  it.each([
    ['failsafe_mode: true', [during('crash: view1')], false],
    ['failsafe_mode: true', [during('block: { from: n1, to: view1 }')], false],
    ['failsafe_mode: true', ['{ at: 10s, crash: n2, for: forever }', during('crash: view1')], false],
    ['failsafe_mode: true', [during('crash: view1'), '{ at: 80s, crash: n2, for: 40s }'], true],
    ['failsafe_mode: true', [during('isolate: n1')], true],
    ['failsafe_mode: false', [during('crash: view1')], true],
  ])('with %s and %j demotes its primary: %s', (settings, faults, demotes) => {
    const runs = runsWith(settings, ...faults);
    expect(violationsOf(runs)).toEqual([]);
    expect(reaches(runs, 'primary-demoted-itself')).toBe(demotes);
    if (!demotes) expect(median(runs, 'leader-changes')).toBe(0);
  });
});

it.each([
  [`${PATRONI}, pause: true`, 'kill: primary', 'inconclusive'],
  [`${PATRONI}, pause: true`, 'kill: backup', 'pass'],
  [`${PATRONI}, pause: false`, 'kill: primary', 'pass'],
  [`${PATRONI}, tags: { nofailover: true }`, 'kill: primary', 'inconclusive'],
  [`${PATRONI}, maximum_lag_on_failover: 0`, 'kill: primary', 'inconclusive'],
  [`${PATRONI}, maximum_lag_on_failover: 0, maxLag: 100`, 'kill: primary', 'pass'],
  [`${PATRONI}, maximum_lag_on_failover: 1048576`, 'kill: primary', 'pass'],
  ["zookeeper, group.1: '1:2:3'", 'kill: leader', 'inconclusive'],
])('a setting that is not modelled matters only if a fault exercises it: %s; %s', (settings, fault, expected) => {
  const { verdict, diagnostics } = swept(`protocol: { preset: ${settings} }
clients: { count: 1, rate: 1/s }
run: { for: 70s }
faults: [{ at: 20s, ${fault}, for: 40s }]`);
  expect(verdict).toBe(expected);
  const facts = diagnostics.filter(({ kind, message }) => kind === 'preset-differs' && message.includes("'system: "));
  expect(facts).toHaveLength(expected === 'pass' ? 0 : 1);
});
