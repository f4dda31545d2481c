import { describe, expect, it } from 'vitest';
import { median, reaches, runsOf, violationsOf } from './run.ts';

const protocols = [
  ['raft', 'leader', 'electionTimeout: 1000..1100ms', 'leader-stepped-down'],
  ['multi-paxos', 'leader', 'leaderTimeout: 1000..1100ms', 'leader-stepped-down'],
  ['zab', 'leader', 'syncLimit: 1s', 'quorum-lost'],
  ['primary-backup', 'primary', 'deadAfter: 1s', 'primary-replaced'],
] as const;

describe.each(protocols)('%s', (protocol, leader, timeout, deposed) => {
  const runsWith = (fault: string) =>
    runsOf(
      `protocol: { use: ${protocol}, ${timeout} }\nnodes: 3\nclients: { rate: 10/s, timeout: 2s, retry: { attempts: 50 } }
run: { for: 6s, settle: 1s }\nfaults: [{ at: 3s, ${fault}: ${leader} }]`,
      5,
    );

  it('waits for its timeout after a crash', () => {
    expect(median(runsWith('crash'), 'failover-time')).toBeGreaterThan(900_000);
  });

  it.each(['kill', 'stop'])('does not wait after %s, and neither do its clients', (fault) => {
    const runs = runsWith(fault);
    expect(median(runs, 'failover-time')).toBeLessThan(200_000);
    expect(median(runs, 'recovery-time.leader')).toBeLessThan(600_000);
  });

  it('changes its leader under overload, but only if requests take time', () => {
    const changes = (options: string) => {
      const runs = runsOf(
        `protocol: { use: ${protocol}${options} }\nnodes: 3\nclients: { rate: 2/s, count: 1 }\nrun: { for: 3s, settle: 0 }
faults: [{ at: 1s, flood: ${leader}, rate: 5000/s, for: 20ms }]`,
        3,
      );
      return reaches(runs, deposed);
    };
    expect([changes(', serviceTime: 10ms'), changes('')]).toEqual([true, false]);
  });

  it('stays safe and recovers under random kills, stops and partitions', () => {
    const text = `protocol: { use: ${protocol}, serviceTime: 100us..2ms }\nnodes: 3\nclients: { rate: 20/s }\ndisk: { sync: 1..10ms }
run: { for: 4s }\nnemesis:
  - { kill: any, every: 700ms, for: 0..300ms }
  - { stop: ${leader}, grace: 100ms, every: 700ms, for: 0..300ms }
  - { pause: any, every: 1s, for: 10..400ms }
  - { isolate: any, every: 1s, for: 10..400ms }`;
    expect(violationsOf(runsOf(text, 6))).toEqual([]);
  });
});

it('does not deliver the reset of a killed leader through a partition', () => {
  const text = `protocol: { use: zab, syncLimit: 1s }\nclients: 0\nrun: { for: 4s, settle: 0 }
faults: [{ at: 2s, isolate: leader }, { at: 2001ms, kill: leader }]`;
  expect(median(runsOf(text, 3), 'failover-time')).toBeGreaterThan(900_000);
});

it('serves requests at the rate that the service time allows', () => {
  const [run] = runsOf(
    'protocol: { use: raft, serviceTime: 10ms }\nnodes: 1\nclients: { count: 5, rate: 100/s }\nrun: { for: 5s, settle: 0 }',
    1,
  );
  const completed = run!.operations.ok + run!.operations.fail;
  expect(completed).toBeGreaterThan(430);
  expect(completed).toBeLessThanOrEqual(500);
});
