import { describe, expect, it } from 'vitest';
import { hardCase } from './scenario-of.ts';

const clients = 'clients: { count: 3, workload: kv, rate: 10/s, timeout: 500ms }';

describe('outages that no leader fault explains', () => {
  it('can follow the end of a fault', () => {
    const longest = (careful: boolean) => {
      const { result } = hardCase(
        1,
        `protocol: { use: raft, electionTimeout: 1..2s, heartbeat: 100ms, preVote: ${careful}, checkQuorum: ${careful} }`,
        'nodes: 3',
        clients,
        'run: { for: 20s, settle: 2s }',
        'faults: [{ at: 4s, reconfigure: { transfer: n1 } }, { at: 8s, isolate: n3, for: 6s }]',
      );
      return result.metrics['longest-outage']![0]!.value;
    };
    expect(longest(false)).toBeGreaterThan(900_000);
    expect(longest(true)).toBeLessThan(200_000);
  });

  it('can affect one partitioned client while the others are served', () => {
    const faults = 'faults: [{ at: 5s, isolate: c2, for: 10s }]';
    const { result } = hardCase(1, 'protocol: raft', 'nodes: 3', clients, 'run: { for: 20s, settle: 2s }', faults);
    expect(result.outages).toMatchObject([{ client: 'c2', goesOn: false }]);
    const { fromUs, lengthUs } = result.outages![0]!;
    expect(fromUs).toBeGreaterThan(4_900_000);
    expect(fromUs + lengthUs).toBeGreaterThan(15_000_000);
    expect(Math.max(...result.metrics['client-outage']!.map(({ value }) => value!))).toBe(lengthUs);
    expect(result.metrics['longest-outage']![0]!.value).toBeLessThan(500_000);
  });
});
