import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/core/metrics/registry.ts';
import { nameMeant as meant } from '../../../src/core/scenario/sections/metric-words.ts';

const metrics = metricsOf({});
const names = metrics.map(({ name }) => name);
const nameMeant = (given: string, among: readonly string[]) =>
  meant(
    given,
    among.map((name) => metrics.find((metric) => metric.name === name) ?? { name }),
  );

describe('the suggested metric', () => {
  it.each([
    ['outage', 'longest-outage'],
    ['downtime', 'longest-outage'],
    ['maxOutage', 'longest-outage'],
    ['outage-time', 'longest-outage'],
    ['client-downtime', 'client-outage'],
    ['detection', 'detection-time'],
    ['failover', 'failover-time'],
    ['leader-failover', 'failover-time'],
    ['recovery', 'recovery-time'],
    ['redundancy', 'catch-up-time'],
    ['latency', 'operation-latency'],
    ['tail_latency', 'operation-latency'],
    ['syncs', 'syncs-per-operation'],
    ['heartbeats', 'heartbeats-per-operation'],
    ['messages', 'messages-per-operation'],
    ['uptime', 'available-time'],
  ])('%s: %s', (word, metric) => {
    expect(nameMeant(word, names)).toBe(metric);
  });

  it('corrects a misspelled name', () => {
    expect(nameMeant('recovery-tim', names)).toBe('recovery-time');
    expect(nameMeant('availabilty', names)).toBe('availability');
    expect(nameMeant('unavailable', names)).toBe('unavailability');
  });

  it('is null if no metric is close', () => {
    expect(nameMeant('colour-of-the-sky', names)).toBeNull();
    expect(nameMeant('outage', ['election-safety'])).toBeNull();
    expect(nameMeant('outage', ['outage-in-window', 'longest-outage'])).toBe('longest-outage');
  });

  it('always exists', () => {
    const words = [
      'throughput',
      'rto',
      'rpo',
      'lock',
      'brain',
      'decision',
      'promotion',
      'redirect',
      'commit',
      'leader',
    ];
    for (const word of words) expect(names, word).toContain(nameMeant(word, names));
  });
});
