// Runs in which the clients see only part of what happens: they rarely ask, give up, or are served slowly.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

/** Runs one seed, and returns a function that gives the highest sample of a metric in seconds. */
function worstIn(seed: number, text: string): (metric: string) => number {
  const [scenario] = scenariosOf(`scenario: partial\nexpect: { always: [], eventually: [] }${text}`);
  const { metrics } = runSeed(scenario!, seed).result;
  return (metric) => Math.max(...metrics[metric]!.map(({ value }) => value ?? Infinity)) / 1_000_000;
}

describe('recovery-time', () => {
  it('lasts until the failover although the only request times out earlier', () => {
    const worst = worstIn(
      5,
      `
protocol: { use: raft, heartbeat: 500ms, electionTimeout: 5..10s }
nodes: 3
clients: { count: 1, rate: 12/m }
run: { for: 2m, settle: 30s }
faults: [{ at: 30..40s, crash: leader, for: 1m }]`,
    );
    expect(worst('failover-time')).toBeCloseTo(5.18, 2);
    expect(worst('recovery-time')).toBe(worst('failover-time'));
  });

  it('does not extend to the outages that background loss causes later', () => {
    const worst = worstIn(
      3,
      `
protocol: { preset: etcd, election-timeout: 500 }
regions: { us: [n1, c1], eu: [n2, c2], ap: [n3, c3] }
network: { latency: 1ms, between: 40..80ms, loss: 5% }
clients: { count: 3, rate: 2/s, timeout: 1s }
faults: [{ at: 40..45s, crash: leader, for: 15s }]`,
    );
    expect(worst('recovery-time')).toBeGreaterThanOrEqual(worst('failover-time'));
    expect(worst('recovery-time')).toBeLessThan(4);
  });

  it('leaves out the time between a failover and the first request', () => {
    const worst = worstIn(
      1,
      `
protocol: { use: raft, electionTimeout: 3..6s, heartbeat: 300ms }
nodes: 3
clients: { count: 3, rate: 5/s, timeout: 1s, phases: { mixed: 10s, idle: 10s } }
run: { for: 40s, settle: 20s }
faults: [{ at: 10200ms, crash: leader, for: 20s }]`,
    );
    expect(worst('recovery-time')).toBeCloseTo(worst('failover-time') + worst('unavailability'), 1);
  });

  it.each([1, 3])('is the longest outage of a rolling restart (seed %i)', (seed) => {
    const worst = worstIn(
      seed,
      `
protocol: { use: primary-backup, mode: asynchronous, pingInterval: 1s, deadAfter: 5s }
clients: { count: 3, rate: 150/m, mix: { write: 1 }, timeout: 1s }
faults: [{ at: 20..25s, deploy: all, every: 15s, down: 7500ms, for: forever }]`,
    );
    expect(worst('longest-outage')).toBeGreaterThan(5);
    expect(Math.abs(worst('recovery-time') - worst('longest-outage'))).toBeLessThan(1);
  });

  it('includes a restart late in a rollout that interrupts the service for less than the threshold', () => {
    const worst = worstIn(
      1,
      `
protocol: { use: quorum-replication, read: 1, write: 1 }
nodes: 3
clients: { count: 1, rate: 20/s, ask: [n3], retry: { attempts: 100 } }
run: { for: 5s, settle: 1s }
faults: [{ at: 1s, deploy: [n1, n2, n3], every: 1s, down: 400ms, for: forever }]`,
    );
    expect(worst('longest-outage')).toBeGreaterThan(0.3);
    expect(worst('unavailability')).toBe(worst('longest-outage'));
    expect(worst('recovery-time')).toBeGreaterThanOrEqual(worst('unavailability'));
  });
});

it('a slow service is degraded for the whole fault, but without service only while a client waits', () => {
  const worst = worstIn(
    1,
    `
protocol: { preset: consul }
nodes: 5
clients: { count: 3, rate: 90/m, mix: { write: 1 }, timeout: 3s }
faults: [{ at: 28..35s, disk: leader, sync: 1500ms, for: 35s }]`,
  );
  expect(worst('recovery-time')).toBeGreaterThan(30);
  expect(worst('unavailability')).toBeLessThan(5);
  expect(worst('longest-outage')).toBeLessThan(5);
});

describe('two failures of one type with healthy time in between', () => {
  it('are no outage under background loss', () => {
    const worst = worstIn(
      9,
      `
protocol: raft
nodes: 3
clients: { count: 1, rate: 10/s, mix: { read: 1, write: 30 }, timeout: 100ms, retry: { attempts: 1 } }
network: { links: [{ from: c1, to: any, loss: 10% }] }
run: { for: 60s }`,
    );
    expect(worst('longest-outage')).toBeLessThan(2);
  });

  it('do not join the outages of two failovers', () => {
    const worst = worstIn(
      20,
      `
protocol: { preset: etcd }
clients: { count: 3, rate: 1/s, timeout: 500ms, retry: { attempts: 1 } }
run: { for: 30s }
faults: [{ at: 5s, kill: leader, for: 3s }, { at: 15s, kill: leader, for: 3s }]`,
    );
    expect(worst('longest-outage')).toBeLessThan(5);
    expect(worst('recovery-time')).toBeLessThan(5);
  });

  it('do not join the waits of a client in repeated isolations', () => {
    const worst = worstIn(
      3,
      `
protocol: { preset: patroni, synchronous_mode: 'on' }
clients: { count: 2, rate: 12/m, timeout: 3s }
faults: [{ at: 100..125s, repeatEvery: 75s, times: 4, isolate: primary, for: 37500ms }]`,
    );
    expect(worst('client-outage')).toBeLessThan(60);
  });
});

it('two failures of one type are one outage while a single fault lasts, although other types succeed', () => {
  const worst = worstIn(
    1,
    `
protocol: { use: quorum-replication, read: 1, write: 3, writeBack: false }
nodes: 3
clients: { count: 1, rate: 3/s, retry: { attempts: 1 }, mix: { read: 9, write: 1 }, ask: [n1] }
run: { for: 50s }
faults: [{ at: 5s, crash: n3, for: 40s }]`,
  );
  expect(worst('longest-outage')).toBeGreaterThan(20);
});
