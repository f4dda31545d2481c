// Advice appears only if following it can change the result.
import { describe, expect, it } from 'vitest';
import { swept } from './swept.ts';

describe('the advice to run more seeds', () => {
  const reportOf = (metrics: string) =>
    swept(`protocol: raft\nnodes: 3\nrun: { for: 2s, settle: 1s }\nexpect: { metrics: { ${metrics} } }`, [1, 2, 3]);
  const MET = 'operation-latency.p99: { atMost: 1s }';

  it('accompanies a percentile that the seeds do not decide', () => {
    expect(reportOf(MET).report).toContain('Run about');
  });

  it('is left out if every seed has samples beyond the failed bound', () => {
    const { p99 } = reportOf(MET).metrics['operation-latency']!;
    const { report, expectations } = reportOf(`operation-latency.p99: { atMost: ${Math.floor(0.8 * p99!)}ms }`);
    expect(expectations.at(-1)).toMatchObject({ verdict: 'fail', interval: { isDecisive: false } });
    expect(report).toContain('beyond the bound in 3 of 3 seeds');
    expect(report).not.toContain('Run about');
  });

  it('is left out if another bound has failed for good', () => {
    expect(reportOf(`${MET}, operation-latency.max: { atMost: 1ms }`).report).not.toContain('Run about');
  });
});

describe("the advice to raise 'clients.rate'", () => {
  const reportOf = (rate: string) =>
    swept(
      `protocol: raft\nnodes: 3\nclients: { count: 1, rate: ${rate}, mix: { write: 1 } }\nrun: { for: 6s, settle: 3s }
faults: [{ at: 2s, crash: majority, for: 1500ms }]`,
      [1, 2, 3, 4, 5, 6],
    ).report;

  it('is given if nobody asks while there is no leader, and helps', () => {
    expect(reportOf('1/s')).toMatch(/leaves out leaderless time.*Raise 'clients.rate'/);
    expect(reportOf('50/s')).not.toContain('clients.rate');
  });

  it('is left out if a paused leader answers the waiting clients just before it is deposed', () => {
    const { report, metrics } = swept(
      `protocol: { use: raft, heartbeat: 100ms, electionTimeout: 300..600ms }
nodes: 5
regions: { east: [n1, n2, c1], west: [n3, n4, c2], eu: [n5, c3] }
network: { between: { east: { west: 35ms, eu: 45ms }, west: { eu: 70ms } } }
clients: { timeout: 500ms, mix: { write: 1 } }
faults: [{ at: 5s, repeatEvery: 5s, pause: leader, for: 200..800ms }]`,
      [16],
    );
    expect(metrics['failover-time']!.max).toBeGreaterThan(1000);
    expect(report).not.toContain('clients.rate');
  });
});
