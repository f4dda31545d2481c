import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { sized } from '../../size.ts';
import { type Recorded, recorded, scenarioOf } from '../runner/scenario-of.ts';
import { roles } from './roles-protocol.ts';

/** The roles protocol ends with two leaders, so its goal of one leader would take all of the extra time. */
const NO_CHECKS = 'expect: { always: [], eventually: [] }\n';

/** Runs three virtual seconds of faults and one of settle, with 1 ms latency. */
function run(faults: readonly string[], seed = 1): Recorded {
  const lines = faults.map((fault) => `  - ${fault}\n`).join('');
  const text = `network: { latency: 1ms }\nrun: { for: 3s, settle: 1s, start: 0 }\nfaults:\n${lines}${NO_CHECKS}`;
  return recorded(scenarioOf(text, roles), seed);
}

/** Returns the nodes that a fault affects. The run ends soon after the fault has started. */
function touched(fault: string, seed: number): readonly string[] | undefined {
  const text = `network: { latency: 1ms }\nrun: { for: 1600ms, settle: 0 }\nfaults: [{ at: 1500ms, ${fault} }]\n${NO_CHECKS}`;
  return runSeed(scenarioOf(text, roles), seed).result.faults[0]?.nodes;
}

function ofKind(trace: readonly TraceRow[], ...kinds: readonly string[]): string[] {
  return trace
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ timeUs, kind, node }) => `${timeUs / 1000} ${node} ${kind}`);
}

/** Returns the times, in milliseconds, at which one node handled heartbeats from another. */
function heard(trace: readonly TraceRow[], from: string, to: string): number[] {
  return trace
    .filter((row) => row.kind === 'deliver' && row.from === from && row.node === to)
    .map((row) => row.timeUs / 1000);
}

function silent(trace: readonly TraceRow[], from: string, to: string, between: readonly [number, number]): boolean {
  return !heard(trace, from, to).some((time) => time > between[0] && time < between[1]);
}

describe('a crash', () => {
  it('keeps its target down for its duration', () => {
    const { result, trace } = run(['{ at: 1500ms, crash: n2, for: 500ms }']);
    expect(ofKind(trace, 'crash', 'restart')).toEqual(['1500 n2 crash', '2000 n2 restart']);
    expect(result.faults).toEqual([
      { id: 0, entry: 'faults[0]', verb: 'crash', nodes: ['n2'], startUs: 1_500_000, endUs: 2_000_000, waitedUs: 0 },
    ]);
    expect(silent(trace, 'n2', 'n1', [1502, 2010])).toBe(true);
  });

  it('ends at settle without a duration, and never with forever', () => {
    const { result, trace } = run(['{ at: 1s, crash: n3 }', '{ at: 1s, crash: n4, for: forever }']);
    expect(ofKind(trace, 'restart')).toEqual(['3000 n3 restart']);
    expect(result.faults.map(({ endUs }) => endUs)).toEqual([3_000_000, null]);
    const rows = trace.map(({ kind }) => kind);
    expect(rows.indexOf('restart')).toBeLessThan(rows.indexOf('settle'));
  });

  it('ends at settle if this seed gives it a longer duration', () => {
    expect(ofKind(run(['{ at: 1s, crash: n3, for: 2s..30s }']).trace, 'restart')).toEqual(['3000 n3 restart']);
  });

  it('can restart its target immediately', () => {
    const { result, trace } = run(['{ at: 1s, restart: n3 }']);
    expect(ofKind(trace, 'crash', 'restart')).toEqual(['1000 n3 crash', '1000 n3 restart']);
    expect(result.faults[0]).toMatchObject({ startUs: 1_000_000, endUs: 1_000_000 });
  });
});

describe('overlapping faults', () => {
  it('restart a node only when the last crash ends', () => {
    const { trace } = run(['{ at: 1s, crash: n3, for: 500ms }', '{ at: 1200ms, crash: n3, for: 1s }']);
    expect(ofKind(trace, 'crash', 'restart')).toEqual(['1000 n3 crash', '2200 n3 restart']);
  });

  it('do not let a restart revive a crashed node', () => {
    const { trace } = run(['{ at: 1s, crash: n3, for: 500ms }', '{ at: 1200ms, restart: n3 }']);
    expect(ofKind(trace, 'crash', 'restart')).toEqual(['1000 n3 crash', '1500 n3 restart']);
  });

  it('resume a node only when the last pause ends', () => {
    const { trace } = run(['{ at: 1s, pause: n3, for: 500ms }', '{ at: 1200ms, pause: n3, for: 1s }']);
    expect(ofKind(trace, 'pause', 'resume')).toEqual(['1000 n3 pause', '2200 n3 resume']);
  });

  it('restore a link only when the last cut ends', () => {
    const { trace } = run(['{ at: 1s, isolate: n3, for: 500ms }', '{ at: 1200ms, partition: [[n3], [n4]], for: 1s }']);
    expect(silent(trace, 'n3', 'n4', [1000, 2201])).toBe(true);
    expect(silent(trace, 'n3', 'n5', [1000, 1501])).toBe(true);
    expect(silent(trace, 'n3', 'n5', [1501, 2200])).toBe(false);
    expect(silent(trace, 'n3', 'n4', [2201, 3000])).toBe(false);
  });

  it('due at the same instant fire in file order', () => {
    const { result } = run(['{ at: 1s, pause: n5 }', '{ at: 1s, crash: n4 }', '{ at: 1s, isolate: n3 }']);
    expect(result.faults.map(({ verb }) => verb)).toEqual(['pause', 'crash', 'isolate']);
  });
});

describe('a target', () => {
  it('that names a vacant role delays the fault until the role is filled', () => {
    const { result, trace } = run(['{ at: 400ms, crash: leader, for: 500ms }']);
    expect(ofKind(trace, 'crash', 'restart')).toEqual(['1000 n1 crash', '1500 n1 restart']);
    expect(result.faults[0]).toMatchObject({ startUs: 1_000_000, endUs: 1_500_000, waitedUs: 600_000 });
  });

  it('that is still vacant at settle never fires', () => {
    const { result } = run(['{ at: 400ms, crash: n1 }', '{ at: 450ms, crash: n2 }', '{ at: 500ms, crash: leader }']);
    expect(result.faults.map(({ entry }) => entry)).toEqual(['faults[0]', 'faults[1]']);
  });

  it('that names the leader resolves once, to the leader with the highest epoch', () => {
    const { result } = run(['{ at: 1500ms, isolate: leader, for: 1s }', '{ at: 2200ms, isolate: leader, for: 100ms }']);
    expect(result.faults.map(({ nodes }) => nodes)).toEqual([['n1'], ['n2']]);
  });
});

describe('cut links', () => {
  it('of an isolated node are all its links to servers', () => {
    const { trace } = run(['{ at: 1s, isolate: [n1, n2], for: 1s }']);
    for (const [from, to] of [
      ['n1', 'n2'],
      ['n2', 'n1'],
      ['n1', 'n5'],
      ['n5', 'n2'],
    ] as const) {
      expect(silent(trace, from, to, [1000, 2001])).toBe(true);
      expect(silent(trace, from, to, [2001, 2050])).toBe(false);
    }
    expect(silent(trace, 'n3', 'n4', [1000, 2000])).toBe(false);
  });

  it('of a block are cut in one direction', () => {
    const { trace } = run(['{ at: 1s, block: { from: n1, to: [n2, n3] }, for: 1s }']);
    expect(silent(trace, 'n1', 'n2', [1000, 2001])).toBe(true);
    expect(silent(trace, 'n1', 'n3', [1000, 2001])).toBe(true);
    expect(silent(trace, 'n2', 'n1', [1000, 2000])).toBe(false);
    expect(silent(trace, 'n1', 'n4', [1000, 2000])).toBe(false);
  });

  it('of a block between any and any are between two different nodes', () => {
    for (let seed = 1; seed <= sized(12, 30); seed += 1) {
      expect(touched('block: { from: any, to: any }', seed)).toHaveLength(2);
    }
  });
});

describe('the links of a target', () => {
  it('connect two different nodes with the same role', () => {
    for (let seed = 1; seed <= sized(12, 30); seed += 1) {
      expect(touched('block: { from: follower, to: follower }', seed)).toHaveLength(2);
    }
  });

  it('may lead from all nodes to one', () => {
    expect(touched('block: { from: all, to: any }', 1)).toHaveLength(5);
    expect(touched('link: { from: any, to: all }, loss: 10%', 1)).toHaveLength(5);
  });

  it('exclude self-links, so such a fault never fires', () => {
    expect(touched('block: { from: leader, to: leader }', 1)).toBeUndefined();
  });

  it('of a partition lie between disjoint groups', () => {
    for (let seed = 1; seed <= sized(12, 30); seed += 1) {
      expect(touched('partition: [[any, any], [leader]]', seed)).toHaveLength(3);
      expect(touched('partition: [[minority], [majority]]', seed)).toHaveLength(5);
    }
    const { trace } = run(['{ at: 1500ms, partition: [[leader, { any: 1, of: follower }], [{ all: follower }]] }']);
    const { cut } = trace.find(({ kind }) => kind === 'fault') as unknown as { cut: readonly (readonly string[])[] };
    // Two nodes on one side and three on the other, in both directions.
    expect(cut).toHaveLength(12);
  });
});

describe('heal', () => {
  it('ends every active fault but does not cancel future ones', () => {
    const { result, trace } = run([
      '{ at: 1s, crash: n3 }',
      '{ at: 1s, pause: n4, for: forever }',
      '{ at: 1s, isolate: n5 }',
      '{ at: 1500ms, heal: all }',
      '{ at: 2s, crash: n3, for: 100ms }',
    ]);
    expect(result.faults.map(({ verb, endUs }) => [verb, endUs])).toEqual([
      ['crash', 1_500_000],
      ['pause', 1_500_000],
      ['isolate', 1_500_000],
      ['heal', 1_500_000],
      ['crash', 2_100_000],
    ]);
    expect(ofKind(trace, 'restart', 'resume')).toEqual(['1500 n3 restart', '1500 n4 resume', '2100 n3 restart']);
    expect(silent(trace, 'n5', 'n1', [1501, 1600])).toBe(false);
  });
});

describe('isolate with clients', () => {
  /** Counts the responses that reached clients while every server was isolated. */
  function answers(clients: string): number {
    const text =
      'nodes: 3\nnetwork: { latency: 1ms }\nclients: { count: 3, rate: 100/s }\nrun: { for: 3s, settle: 1s }\n';
    const faults = `faults: [{ at: 1s, isolate: all${clients}, for: 1s }]\n${NO_CHECKS}`;
    const { trace } = recorded(scenarioOf(text + faults));
    const during = trace.filter(({ kind, timeUs }) => kind === 'deliver' && timeUs > 1_001_000 && timeUs < 2_000_000);
    return during.filter(({ node }) => node?.startsWith('c')).length;
  }

  it('keeps client links unless the fault includes clients', () => {
    expect(answers('')).toBeGreaterThan(0);
    expect(answers(', clients: true')).toBe(0);
  });
});

describe('the random choices of a fault', () => {
  it('do not change when another fault is added', () => {
    const drawn = '{ at: 1s..2s, crash: any, for: 100ms..900ms }';
    const alone = run([drawn], 7).result.faults[0]!;
    const joined = run([drawn, '{ at: 2500ms, pause: any, for: 10ms..100ms }'], 7).result.faults[0]!;
    expect(joined).toEqual(alone);
    expect(alone.startUs).toBeGreaterThan(1_000_000);
    expect(run([drawn], 8).result.faults[0]!.startUs).not.toBe(alone.startUs);
  });
});
