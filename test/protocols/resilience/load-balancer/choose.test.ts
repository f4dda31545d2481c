import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { randomStream } from '../../../../src/core/sim/random/random.ts';
import { type Candidate, choose, setShares } from '../../../../src/protocols/resilience/load-balancer/choose.ts';
import type { LoadBalancerOptions } from '../../../../src/protocols/resilience/load-balancer/options.ts';

function server(
  node: number,
  given: { readonly open?: number; readonly weight?: number; readonly share?: number } = {},
) {
  const open = new Map(Array.from({ length: given.open ?? 0 }, (_, id) => [id, null]));
  return { node: node as NodeId, weight: given.weight ?? 1, share: given.share ?? 1, open, credit: 0 };
}

/** Returns the servers chosen for a sequence of requests that complete instantly. */
function chosen(candidates: readonly Candidate[], policy: LoadBalancerOptions['policy'], count: number, choices = 2) {
  const random = randomStream('1', 'choose');
  return Array.from({ length: count }, (_, index) => {
    return choose(candidates, { policy, choices }, `x${index % 50}`, random).node as number;
  });
}

const times = (nodes: readonly number[], node: number) => nodes.filter((each) => each === node).length;

describe('the policies of a load balancer', () => {
  it('rotate evenly, and by weight without bursts, as nginx does', () => {
    expect(chosen([server(1), server(2), server(3)], 'round-robin', 6)).toEqual([1, 2, 3, 1, 2, 3]);
    // The heavy server gets five of seven requests, but never more than two in a row.
    const weighted = [server(1, { weight: 5 }), server(2), server(3)];
    expect(chosen(weighted, 'weighted', 7)).toEqual([1, 1, 2, 1, 3, 1, 1]);
  });

  it('choose the least loaded server, among all or among a sample', () => {
    const servers = [server(1, { open: 3 }), server(2, { open: 1 }), server(3, { open: 2 })];
    expect(new Set(chosen(servers, 'least-loaded', 50))).toEqual(new Set([2]));
    // The busiest of three servers never wins a comparison of two.
    expect(new Set(chosen(servers, 'two-choices', 200))).toEqual(new Set([2, 3]));
    expect(new Set(chosen(servers, 'two-choices', 200, 9))).toEqual(new Set([2]));
    expect(new Set(chosen([server(1), server(2)], 'least-loaded', 50))).toEqual(new Set([1, 2]));
  });

  it('give a server in slow start its reduced fraction', () => {
    const servers = [server(1), server(2, { share: 0.25 })];
    expect(times(chosen(servers, 'round-robin', 100), 2)).toBe(20);
    expect(times(chosen(servers, 'random', 1000), 2)).toBeGreaterThan(150);
    expect(times(chosen(servers, 'random', 1000), 2)).toBeLessThan(250);
  });

  it('preserve credits if all servers re-enter slow start', () => {
    const servers = [server(1), server(2)];
    expect(chosen(servers, 'round-robin', 1)).toEqual([1]);
    setShares(servers, () => 0.1);
    expect(chosen(servers, 'round-robin', 6)).toEqual([2, 1, 2, 1, 2, 1]);
  });

  it('do not move keys when a different server leaves', () => {
    const servers = [server(1), server(2), server(3), server(4)];
    const before = chosen(servers, 'hash', 50);
    const after = chosen(servers.slice(1), 'hash', 50);
    expect(new Set(before)).toEqual(new Set([1, 2, 3, 4]));
    expect(before.filter((node, key) => node !== 1 && node !== after[key])).toEqual([]);
  });
});
