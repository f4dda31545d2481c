import { describe, expect, it } from 'vitest';
import { joined } from '../../../src/core/base/text/quantities.ts';
import { statisticParts } from '../../../src/report/metric-figures.ts';
import { swept } from '../../relations/systems.ts';

const clients = { count: 2, rate: '10/s' };
const run = { for: '4s', settle: '1s' };

/** The survivors are too far apart for their timeout, so they rarely elect a leader without n1. */
const DISTANT = {
  protocol: { use: 'raft', electionTimeout: '150..200ms' },
  nodes: 3,
  regions: { hub: ['n1', 'c1', 'c2'], west: ['n2'], east: ['n3'] },
  network: { between: { hub: { west: '10ms', east: '10ms' }, west: { east: '150ms' } } },
  clients,
  run,
};

const raft = { protocol: 'raft', nodes: 3, clients, run };
const slowBackups = { protocol: { use: 'primary-backup', deadAfter: '1s' }, clients, run };
const slowChain = { protocol: { use: 'chain-replication', deadAfter: '1s' }, clients, run };

function cutShortIn(fields: object): readonly string[] {
  const { metrics } = swept({ ...fields }, 2);
  return ['failover-time', 'recovery-time', 'unavailability', 'longest-outage'].filter(
    (name) => metrics[name]?.cutShort,
  );
}

describe('the end of a fault', () => {
  it.each<[string, object, object]>([
    ['a paused leader resumes', raft, { pause: 'leader', for: '60ms' }],
    ['a backup for which the primary waits resumes', slowBackups, { pause: 'backup', for: '600ms' }],
    ['the tail of a chain resumes', slowChain, { pause: 'tail', for: '600ms' }],
  ])('cuts a recovery short if %s before it is replaced', (_, system, fault) => {
    expect(cutShortIn({ ...system, faults: [{ at: '1s', ...fault }] })).toEqual(['recovery-time', 'unavailability']);
  });

  it.each<[string, object, object]>([
    ['the failover is over by then', raft, { crash: 'leader', for: '1s' }],
    ['the others elect a leader after their usual timeout', raft, { crash: 'leader', for: '20ms' }],
    [
      'only a client is still waiting',
      { ...raft, clients: { ...clients, timeout: '1s' } },
      { crash: 'leader', for: '800ms' },
    ],
    ['no majority was left', raft, { crash: ['n1', 'n2'], for: '1s' }],
    ['the tail has been removed', slowChain, { pause: 'tail', for: '1500ms' }],
    ['the backup has been removed', slowBackups, { pause: 'backup', for: '1500ms' }],
    [
      'no node can replace a coordinator',
      { protocol: 'two-phase-commit', clients, run },
      { crash: 'coordinator', for: '1s' },
    ],
  ])('leaves the times exact if %s', (_, system, fault) => {
    expect(cutShortIn({ ...system, faults: [{ at: '1s', ...fault }] })).toEqual([]);
  });

  it('leaves the times exact if a nemesis ends a fault that no node has noticed', () => {
    expect(cutShortIn({ ...raft, nemesis: [{ pause: 'leader', every: '1s', for: '60ms' }] })).toEqual([]);
  });

  it('leaves a failover exact if it gives no node back', () => {
    const faults = [
      { at: '1s', crash: 'primary', for: '2s' },
      { at: '500ms', slow: 'backup', by: '2x', for: '501ms' },
    ];
    expect(cutShortIn({ ...slowBackups, faults })).toEqual([]);
  });

  it('leaves a failover exact if it ends soon afterwards, without the node that came back', () => {
    const network = { between: { hub: { west: '40ms', east: '40ms' }, west: { east: '20ms' } } };
    const isolating = (length: string) => ({
      ...DISTANT,
      network,
      faults: [{ at: '1s', isolate: 'leader', for: length }],
    });
    const ownMs = swept(isolating('2s'), 1).metrics['failover-time']!.max!;
    expect(swept(isolating(`${Math.floor(ownMs) - 5}ms`), 1).metrics['failover-time']!.max).toBeCloseTo(ownMs, -1);
  });
});

it.each([
  ['is a lower limit if it needs the end of a lossy link', { from: 'all', to: 'all' }, true],
  ['is exact if the lossy link leads to the old leader', { from: 'all', to: 'n1' }, false],
])('a failover %s', (_, link, isCutShort) => {
  const faults = [
    { at: '1s', crash: 'n1', for: '3s' },
    { at: '1s', link, loss: '99%', for: isCutShort ? '1s' : '100ms' },
  ];
  const options = { n1: { electionTimeout: '100..101ms' } };
  expect(cutShortIn({ ...raft, options, faults }).includes('failover-time')).toBe(isCutShort);
});

describe('the time until Paxos decides', () => {
  /** The round trip to n3 exceeds the timeout, so n1 cannot decide without n2. */
  const paxos = {
    protocol: { use: 'paxos', proposers: 1, timeout: '100ms' },
    nodes: 3,
    regions: { home: ['n1', 'n2'], far: ['n3'] },
    network: { between: '80ms' },
    run,
  };
  const sweptWith = (crash: readonly string[], fields: object = {}) =>
    swept({ ...paxos, faults: [{ at: '0s', crash, for: '1s' }], ...fields }, 2);

  it.each<[string, readonly string[], object, boolean]>([
    ['a lower limit if an acceptor returns and votes', ['n2'], {}, true],
    [
      'a lower limit if a proposer returns and decides',
      ['n1'],
      { protocol: { ...paxos.protocol, proposers: 2 } },
      true,
    ],
    ['exact if the others decide alone', ['n2'], { protocol: { ...paxos.protocol, timeout: '300ms' } }, false],
    ['exact if no majority was left', ['n2', 'n3'], {}, false],
    ['exact if no proposer was left', ['n1'], {}, false],
  ])('is %s', (_, crash, fields, isCutShort) => {
    const { metrics } = sweptWith(crash, fields);
    for (const name of ['recovery-time', 'quorum-to-decision-time'])
      expect(metrics[name]!.cutShort, name).toBe(isCutShort ? 2 : undefined);
  });

  it('can meet a bound on decision-time, as the advice says', () => {
    const bounded = (metric: string) => sweptWith(['n2'], { expect: { metrics: { [metric]: { atMost: '3s' } } } });
    expect(bounded('recovery-time').expectations.at(-1)).toMatchObject({
      verdict: 'inconclusive',
      detail: expect.stringContaining('set the bound on decision-time'),
    });
    expect(bounded('decision-time').verdict).toBe('pass');
  });
});

describe('a failover that needs the node that comes back', () => {
  const bounded = (metric: string, atMost: string) =>
    swept(
      { ...DISTANT, faults: [{ at: '1s', crash: 'n1', for: '2s' }], expect: { metrics: { [metric]: { atMost } } } },
      6,
    );

  it.each(['failover-time', 'election-time', 'recovery-time'])('leaves a higher bound on %s inconclusive', (metric) => {
    const { verdict, expectations } = bounded(metric, '4s');
    expect(verdict).toBe('inconclusive');
    expect(expectations.at(-1)!.detail).toMatch(/^at least 2\.\d+ s .*cut short.*Let the fault last longer/);
  });

  it('fails a bound that the lower limit exceeds', () => {
    expect(bounded('failover-time', '1s').verdict).toBe('fail');
  });

  it('can meet a bound on longest-outage, as the advice says', () => {
    expect(bounded('longest-outage', '4s').verdict).toBe('pass');
  });
});

it('a percentile that a sample which was cut short may move is printed as a lower limit', () => {
  const known = { min: 900, mean: 1500, p50: 1730, p90: 1940, p99: 1940, max: 1940 };
  const open = { p50: 1940, p90: Infinity, p99: Infinity, max: Infinity };
  const statistics = { unit: 'ms' as const, count: 5, censored: 2, cutShort: 2, ...known, ...open, lowerLimits: known };
  expect(joined(statisticParts(statistics, 'p50', []))).toBe('at least 1.73 s');
  expect(joined(statisticParts(statistics, 'min', []))).toBe('900 ms');
});

describe("a view service's suspicion", () => {
  const failoverMsAfter = (isolate: string) => {
    const faults = [{ at: '1s', isolate, for: '2s' }];
    const { metrics } = swept({ protocol: 'primary-backup', clients, run, faults }, 4);
    return metrics['failover-time']?.max ?? 0;
  };

  it('dates a failover if the primary was cut off, but not if the service itself was', () => {
    expect(failoverMsAfter('n1')).toBeGreaterThan(80);
    expect(failoverMsAfter('view1')).toBeLessThan(80);
  });
});
