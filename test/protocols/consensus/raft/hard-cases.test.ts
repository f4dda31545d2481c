import { describe, expect, it } from 'vitest';
import type { TraceRow } from '../../../../src/core/runner/scenario-result.ts';
import { withinBounds } from '../../../../src/core/sim/random/distributions.ts';
import { hardCase, scenariosOf } from '../../../core/runner/scenario-of.ts';

const has = (trace: readonly TraceRow[], mark: string) =>
  trace.some(({ kind, name }) => kind === 'mark' && name === mark);

describe('snapshots', () => {
  it('are not assembled from chunks sent by different leaders', () => {
    const { result, trace } = hardCase(
      1,
      'protocol: { use: raft, reads: read-index, snapshotEvery: 20, snapshotChunk: 40 }',
      'clients: { count: 1, rate: 300/s, keys: 9, mix: { read: 8, write: 1 } }',
      'network: { latency: 200..400us }',
      'run: { for: 11500ms, settle: 3s }',
      'faults:',
      '  - { at: 7500ms, crash: n5, for: 2500ms }',
      '  - { when: { deliver: InstallSnapshot, to: n5, nth: 1 }, crash: leader, for: 1s }',
      '  - { at: 10400ms, reconfigure: { transfer: n5 } }',
    );
    expect(result.violations).toEqual([]);
    expect(has(trace, 'snapshot-installed')).toBe(true);
  });

  it('reach a follower even if the next snapshot is due before the transfer ends', () => {
    const { result, trace } = hardCase(
      1,
      'protocol: { use: raft, snapshotEvery: 50, snapshotChunk: 100 }',
      'nodes: 3',
      'clients: { count: 10, rate: 50/s, keys: 200 }',
      'run: { for: 6s, settle: 5s }',
      'faults: [{ at: 1s, crash: n3, for: 2s }]',
      'expect: { eventually: [{ converged: true, within: 5s, after: settle }] }',
    );
    expect(result.violations).toEqual([]);
    expect(has(trace, 'snapshot-installed')).toBe(true);
  });
});

describe('reads that bypass the log', () => {
  it.each(['read-index', 'lease'])(
    'are not confirmed by replies to requests from before the leader restarted: %s',
    (reads) => {
      const { result, trace } = hardCase(
        1,
        `protocol: { use: raft, reads: ${reads}, electionTimeout: 150..600ms }`,
        'clients: { count: 8, rate: 60/s, keys: 1, mix: { read: 10, write: 1 }, timeout: 60ms }',
        'network: { latency: 1..5ms }',
        'run: { for: 9s, settle: 3s }',
        'faults:',
        '  - { at: 500ms, reconfigure: { transfer: n1 } }',
        '  - { at: 3s, link: { from: n1, to: [n2, n3] }, delay: 2s, for: 40ms }',
        '  - { at: 3040ms, restart: n1 }',
        '  - { at: 4500ms, reconfigure: { transfer: n1 } }',
        '  - { at: 5100ms, isolate: n1, for: 1500ms }',
      );
      expect(result.violations).toEqual([]);
      expect(has(trace, 'leadership-handed-over')).toBe(true);
    },
  );
});

describe('the committed prefix', () => {
  it('includes an entry whose sync also persists a later term', () => {
    const { result } = hardCase(
      21,
      'protocol: { use: raft, preVote: false, checkQuorum: false, electionTimeout: 150..300ms, heartbeat: 40ms }',
      'nodes: 3',
      'clients: { count: 4, rate: 60/s }',
      'disk: { sync: 10..40ms }',
      'network: { latency: 1..30ms }',
      'run: { for: 8s, settle: 3s }',
      'faults:',
      '  - { at: 1s, reconfigure: { transfer: n1 } }',
      '  - { at: 2s, block: { from: n1, to: n3 }, for: 5s }',
      '  - { at: 2s, block: { from: n3, to: n1 }, for: 5s }',
      'expect: { eventually: [] }',
    );
    expect(result.violations).toEqual([]);
  });
});

describe('unbounded election timeouts', () => {
  it.each([
    'normal: { mean: 200ms, sd: 20ms }',
    'exponential: { min: 150ms, mean: 200ms }',
    'lognormal: { median: 200ms, p99: 400ms }',
  ])('are accepted: %s', (distribution) => {
    const { result, trace } = hardCase(
      2,
      `protocol: { use: raft, reads: lease, electionTimeout: { ${distribution} } }`,
      'nodes: 3',
      'clients: { count: 2, rate: 40/s }',
      'run: { for: 5s, settle: 2s }',
      'faults: [{ at: 2s, reconfigure: { add: n4 } }, { at: 3s, crash: leader, for: 1s }]',
    );
    expect(result.violations).toEqual([]);
    expect(has(trace, 'server-caught-up')).toBe(true);
    expect(has(trace, 'lease-read')).toBe(true);
  });

  it('are clamped at both ends, while bounded ones are unchanged', () => {
    const [scenario] = scenariosOf(
      'scenario: x\nprotocol: { use: raft, electionTimeout: { normal: { mean: 200ms, sd: 20ms } } }',
    );
    const whole = (scenario!.options as { electionTimeout: Parameters<typeof withinBounds>[0] }).electionTimeout;
    const cut = withinBounds(whole);
    expect(withinBounds(cut)).toBe(cut);
    expect([cut.quantile(0), cut.quantile(1 - 2 ** -32)]).toEqual([cut.min, cut.max]);
    expect(cut.min).toBeGreaterThan(130_000);
    expect(cut.max).toBeLessThan(270_000);
    expect(cut.quantile(0.4)).toBe(whole.quantile(0.4));
  });
});

describe('the number of requests in flight to a follower', () => {
  it('stays within the limit, regardless of the number of reads', () => {
    const { trace } = hardCase(
      1,
      'protocol: { use: raft, reads: read-index, pipeline: true, maxInflight: 1, batch: 1 }',
      'nodes: 3',
      'clients: { count: 6, rate: 60/s, mix: { read: 5, write: 1 } }',
      'network: { latency: 10..20ms }',
      'run: { for: 2s, settle: 2s }',
    );
    const firstSent = new Map<number, number>();
    for (const { kind, to, message, timeUs } of trace) {
      const { entries, prevLogIndex } = (message ?? {}) as { entries?: readonly unknown[]; prevLogIndex: number };
      if (kind !== 'send' || to !== 'n3' || (entries?.length ?? 0) === 0) continue;
      if (!firstSent.has(prevLogIndex)) firstSent.set(prevLogIndex, timeUs);
    }
    const sent = [...firstSent.values()];
    const between = sent.slice(1).map((timeUs, index) => timeUs - sent[index]!);
    expect(sent.length).toBeGreaterThan(20);
    // A round trip takes at least 20 ms, unless the reply belongs to a request that was presumed lost.
    expect(between.filter((us) => us < 20_000).length).toBeLessThan(sent.length / 10);
  });
});

describe('a removed server', () => {
  const lines = [
    'protocol: { use: raft, preVote: false, checkQuorum: false }',
    'clients: { count: 6, rate: 40/s }',
    'network: { latency: 2..10ms, links: [{ from: n5, latency: 20..30ms }] }',
    'run: { for: 8s, settle: 1s }',
    'faults: [{ at: 1s, reconfigure: { transfer: n1 } }, { at: 2s, reconfigure: { remove: n5 } }]',
  ];

  it('is notified and then receives no more messages', () => {
    const { trace } = hardCase(1, ...lines);
    const rests = trace.find(({ kind, node, role }) => kind === 'role' && node === 'n5' && role === 'idle')!.timeUs;
    const late = trace.filter(({ kind, to, timeUs }) => kind === 'send' && to === 'n5' && timeUs > rests + 200_000);
    expect(late.filter(({ message }) => (message as { type: string }).type === 'AppendEntries')).toEqual([]);
  });

  it('is never the last member', () => {
    const { result } = hardCase(
      1,
      'protocol: raft',
      'nodes: 1',
      'run: { for: 2s, settle: 2s }',
      'faults: [{ at: 1s, reconfigure: { remove: n1 } }]',
    );
    expect(result.violations).toEqual([]);
  });
});

describe('a server whose log is empty', () => {
  it('can receive entries that all other servers have compacted, without a log mismatch', () => {
    const { result, trace } = hardCase(
      1,
      'protocol: { use: raft, snapshotEvery: 2 }',
      'nodes: 3',
      'clients: { count: 3, rate: 100/s }',
      'run: { for: 2s, settle: 100ms }',
      'faults: [{ at: 0s, link: { from: [n1, n2], to: n3 }, delay: 1500ms }]',
      'expect: { eventually: [] }',
    );
    const first = trace.findIndex(({ kind, node }) => kind === 'append' && node === 'n3');
    const compactions = trace.slice(0, first).filter(({ kind }) => kind === 'compact');
    expect(trace[first]).toMatchObject({ index: 1 });
    expect(new Set(compactions.map(({ node }) => node))).toEqual(new Set(['n1', 'n2']));
    expect(result.violations).toEqual([]);
  });
});
