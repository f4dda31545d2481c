// Questions whose answer is known, under loss, slowness, several faults and long timeouts.
import { describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src/core/runner/scenario-result.ts';
import { defaultReport, plainPainter } from '../../../src/report/index.ts';
import { swept } from '../../relations/systems.ts';

const textOf = (result: ScenarioResult) => defaultReport([result], { painter: plainPainter, columns: 80 });
const run = { for: '6s', settle: '3s' };
const during = (fault: object) => ({ at: '1500..2000ms', for: '3s', ...fault });
const everyLink = { from: 'all-servers', to: 'all-servers' };
const bounds = (metrics: object) => ({ expect: { metrics } });

describe('under a degrading fault', () => {
  it('a service that stalls again has not recovered', () => {
    const faults = [during({ link: { from: 'primary', to: 'all-servers' }, delay: '200ms' })];
    const result = swept({ protocol: 'primary-backup', run, faults });
    expect(result.metrics.unavailability!.min).toBeGreaterThan(300);
    expect(result.metrics['recovery-time']!.min).toBeGreaterThan(1000);
    expect(textOf(result)).toMatch(/degraded for.*requests [\d,]+ ok/s);
  });

  it('the longest doubt counts', () => {
    const { metrics } = swept({
      protocol: 'two-phase-commit',
      run,
      faults: [during({ link: everyLink, loss: '60%' })],
    });
    expect(metrics['in-doubt-time.longest']!.max).toBe(metrics['in-doubt-time']!.max);
  });
});

describe('without faults', () => {
  it('a slow first election is start-up, not downtime', () => {
    const { metrics } = swept({ protocol: { preset: 'etcd', earlyElection: false }, clients: { rate: '10/s' }, run });
    expect(metrics['available-time']!.min).toBe(1);
    expect(metrics['start-up-time']!.min).toBeGreaterThan(1000);
  });

  it('overdrafts and deadlocks are no outage, and overdrafts no aborts', () => {
    const { metrics } = swept({ protocol: 'two-phase-commit', clients: { rate: '10/s' } }, 4);
    expect(metrics['client-outage']!.max).toBeLessThan(1000);
    expect(metrics['refusal-rate']!.min).toBeGreaterThan(0.05);
    expect(metrics['abort-rate.voted-no']!.max).toBe(0);
  });

  it('the default deadline allows for a timeout after a lost message', () => {
    const protocol = { use: 'two-phase-commit', voteTimeout: '5s', decisionTimeout: '5s', lockTimeout: '1s' };
    expect(swept({ protocol, clients: { count: 2, rate: '5/s' }, network: { loss: '2%' } }, 4).verdict).toBe('pass');
  });

  it('a random vote is an abort, not a refusal', () => {
    const protocol = { use: 'two-phase-commit', voteYes: '0%' };
    const { metrics } = swept({ protocol, clients: { rate: '5/s', workload: 'txn' }, run }, 1);
    expect([metrics['abort-rate']!.min, metrics['refusal-rate']!.max]).toEqual([1, 0]);
  });

  it('failovers under background loss are reported', () => {
    const result = swept({
      protocol: 'multi-paxos',
      clients: { rate: '2/s' },
      network: { loss: '45%' },
      expect: { eventually: [] },
    });
    expect(textOf(result)).toMatch(/loss of the leader without a fault.*failover-time/s);
  });
});

it('an outage has the same length in its incident and in its run', () => {
  const { metrics } = swept({
    protocol: 'raft',
    network: { latency: '20ms' },
    run,
    faults: [during({ crash: 'all' })],
  });
  expect(metrics.unavailability).toEqual(metrics['longest-outage']);
});

it('an early fault does not distort the throughput without faults', () => {
  const faults = [{ at: '0..1s', crash: 'n2', for: '500ms' }];
  const { metrics } = swept(
    { protocol: 'raft', nodes: 3, clients: { count: 2, rate: '20/s' }, run: { for: '4s' }, faults },
    13,
  );
  expect(metrics['throughput.without-faults']!.min).toBeGreaterThan(30);
});

describe('a failure detector', () => {
  it('gets no credit for a false suspicion from before the crash', () => {
    const faults = [
      { at: '1s', block: { from: 'n1', to: 'n2' } },
      { at: '2s', crash: 'n1' },
    ];
    const { metrics } = swept({ protocol: 'heartbeat', nodes: 3, run: { ...run, start: 0 }, faults }, 1);
    expect(metrics['detection-time']!.min).toBe(100);
  });

  it('is not blamed for a fault that splitbrain cut short', () => {
    const fields = {
      protocol: 'heartbeat',
      run,
      nemesis: 'default',
      ...bounds({ 'detection-time': { atMost: '1s' } }),
    };
    expect(swept(fields, 7).verdict).toBe('pass');
  });

  it('meets a lower bound only with what was observed', () => {
    const sweepWith = (loss: string, atLeast: string) =>
      swept({
        protocol: { use: 'heartbeat', period: '100ms', shift: '150ms' },
        nodes: 2,
        network: { latency: '10ms', loss },
        run: { for: '100s' },
        ...bounds({ 'mistake-recurrence.mean': { atLeast } }),
      });
    expect(sweepWith('20%', '2s').verdict).toBe('pass');
    expect(sweepWith('0%', '1m').verdict).toBe('pass');
    expect(sweepWith('0%', '1h').verdict).toBe('inconclusive');
    const erring = sweepWith('20%', '1h');
    expect(erring.verdict).toBe('inconclusive');
    // A mistake needs one delivered and then two lost heartbeats: 100 ms / (0.8 × 0.2²) = 3.1 s.
    const [, seconds] = /its mean is\s+about\s+([\d.]+) s/.exec(
      defaultReport([erring], { painter: plainPainter, columns: 80, verbose: true }),
    )!;
    expect(Number(seconds)).toBeCloseTo(3.1, 0);
  });
});

describe('the default run', () => {
  const fields = { protocol: 'raft', nodes: 3, clients: { count: 1, rate: '2/s' } };

  it('lets a deployment reach its last node', () => {
    const { scenario } = swept({ ...fields, faults: [{ at: '5s', deploy: 'all', every: '15s', for: 'forever' }] }, 0);
    expect(scenario.run.forUs).toBe(45_000_000);
  });

  it('lets a repeated fault repeat', () => {
    const [result] = swept({ ...fields, faults: [{ at: '5s', repeatEvery: '10s', pause: 'n1', for: '1s' }] }, 1).runs;
    expect(result!.faults.length).toBeGreaterThan(1);
  });
});
