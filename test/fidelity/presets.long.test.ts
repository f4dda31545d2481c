import { describe, expect, it } from 'vitest';
import { median, runsOf } from '../protocols/presets/run.ts';

const failoverMs = (protocol: string, fault: string, nodes = 3) => {
  const text = `protocol: { ${protocol} }\nnodes: ${nodes}\nclients: 0\nrun: { for: ${fault === 'pause' ? 30 : 20}s, settle: 0 }
faults: [{ at: 8..12s, ${fault}: leader }]`;
  return median(runsOf(text, 200), 'failover-time') / 1000;
};

describe('median failover against real servers (docs/evidence/fidelity.md)', () => {
  it.each([
    ['preset: etcd', 'kill', 3, 1232, 0.1],
    ['preset: etcd, election-timeout: 500', 'kill', 3, 582, 0.1],
    ['preset: etcd, election-timeout: 2000', 'kill', 5, 2234, 0.1],
    ['preset: zookeeper', 'pause', 3, 10_198, 0.15],
  ])('%s, %s, %i nodes: measured %i ms', (protocol, fault, nodes, measured, tolerance) => {
    expect(Math.abs(failoverMs(protocol, fault, nodes) / measured - 1)).toBeLessThan(tolerance);
  });

  it('ZooKeeper replaces a killed leader within a second, after finalizeWait', () => {
    const failover = failoverMs('preset: zookeeper', 'kill');
    expect(failover).toBeGreaterThan(200);
    expect(failover).toBeLessThan(1000);
  });
});
