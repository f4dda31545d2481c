import { describe, expect, it } from 'vitest';
import { statisticParts } from '../../src/report/metric-figures.js';
import { joined } from '../../src/text/quantities.js';
import { swept } from '../relations/systems.js';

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
