import { describe, expect, it } from 'vitest';
import type { TraceRow } from '../../../../src/core/runner/scenario-result.ts';
import { recorded, scenariosOf } from '../../../core/runner/scenario-of.ts';

/** Runs the correct protocol and asserts that no property is violated. */
function silent(rest: string, seed = 1): readonly TraceRow[] {
  const [scenario] = scenariosOf(`scenario: control\nclients: { count: 1, rate: 15/s }\n${rest}`);
  const { result, trace } = recorded(scenario!, seed);
  expect(result.violations).toEqual([]);
  return trace;
}

/** Returns the number of leaders after each role change or crash. */
function leadersOver(trace: readonly TraceRow[]): number[] {
  const leaders = new Set<unknown>();
  return trace.flatMap(({ kind, node, role }) => {
    if (kind !== 'role' && kind !== 'crash') return [];
    if (role === 'leader') leaders.add(node);
    else leaders.delete(node);
    return [leaders.size];
  });
}

describe('behaviour that is not a violation', () => {
  it('two simultaneous leaders in different terms, of which the old one cannot commit', () => {
    const trace = silent(
      'protocol: { use: raft, checkQuorum: false }\nrun: { for: 4s, settle: 2s }\nfaults: [{ at: 2s, isolate: leader, for: 1s }]',
    );
    expect(Math.max(...leadersOver(trace))).toBe(2);
    const terms = trace.filter(({ kind, role }) => kind === 'role' && role === 'leader').map(({ epoch }) => epoch);
    expect(new Set(terms).size).toBe(terms.length);
  });

  it('an uncommitted entry that is overwritten', () => {
    const trace = silent(
      'protocol: raft\nrun: { for: 4s, settle: 2s }\nfaults: [{ at: 2s, isolate: leader, for: 1s }]',
    );
    expect(trace.some(({ kind, name }) => kind === 'truncate' && name === 'log')).toBe(true);
  });

  it('a commit index that resets to 0 after a restart', () => {
    const trace = silent('protocol: raft\nrun: { for: 3s, settle: 2s }\nfaults: [{ at: 2s, restart: all }]');
    const commits = trace
      .filter(({ kind, node }) => kind === 'commit' && node === 'n1')
      .map(({ index }) => Number(index));
    const applied = trace
      .filter(({ kind, node }) => kind === 'apply' && node === 'n1')
      .map(({ index }) => Number(index));
    expect(commits.length).toBeGreaterThan(10);
    expect(applied.filter((index) => index === 1)).toHaveLength(2);
  });

  it('a split vote', () => {
    const trace = silent(
      'protocol: { use: raft, electionTimeout: 150..160ms, preVote: false }\nnetwork: { latency: 15ms }\nrun: { for: 4s, settle: 2s }\nexpect: { eventually: [] }',
    );
    expect(trace.some(({ kind, name }) => kind === 'mark' && name === 'split-vote')).toBe(true);
  });
});
