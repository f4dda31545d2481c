import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import pbft from './pbft.ts';

function runs(seeds: number, ...lines: readonly string[]): readonly RunResult[] {
  const text = ['scenario: pbft', 'protocol: { use: ./test.js }', 'clients: { count: 3, workload: log }', ...lines];
  const [scenario] = scenariosOf(text.join('\n'), pbft);
  return Array.from({ length: seeds }, (_, index) => runSeed(scenario!, index + 1).result);
}

function violated(results: readonly RunResult[]): readonly string[] {
  return [
    ...new Set(
      results.flatMap(({ violations }) => violations.map(({ property, message }) => `${property}: ${message}`)),
    ),
  ];
}

const TIMES = 'run: { for: 3s, settle: 2s }';
const EQUIVOCATION = 'faults: [{ at: 0, byzantine: n1, equivocate: true }]';

describe('a user-written PBFT with Byzantine faults', () => {
  it('agrees despite an equivocating primary', () => {
    const results = runs(10, TIMES, EQUIVOCATION, 'expect: { sometimes: [lie-told, equivocation-seen] }');
    expect(violated(results)).toEqual([]);
    expect(results.every(({ marks }) => marks.includes('lie-told'))).toBe(true);
    expect(results.every(({ operations }) => operations.ok > 50)).toBe(true);
    expect(JSON.stringify(results.map(({ facts }) => facts))).not.toContain('no node is primary');
  });

  it('diverges with quorums of f + 1', () => {
    const results = runs(5, TIMES, EQUIVOCATION, 'bug: small-quorum');
    expect(violated(results).some((text) => text.startsWith('pbft-agreement'))).toBe(true);
  });

  it('tolerates random lies from up to f replicas', () => {
    const nemesis = (keep: string) =>
      runs(5, TIMES, `nemesis: [{ byzantine: any, equivocate: true, every: 300ms, for: 200ms${keep} }]`);
    const kept = nemesis(', keep: majority');
    expect(violated(kept)).toEqual([]);
    const liars = (results: readonly RunResult[]) =>
      results.map(({ faults }) => new Set(faults.flatMap(({ nodes }) => nodes)).size);
    expect(Math.max(...liars(kept))).toBe(1);
    expect(Math.max(...liars(nemesis('')))).toBeGreaterThan(1);
  });

  it('cannot protect clients that accept the first reply', () => {
    const results = runs(2, TIMES, 'faults: [{ at: 1s, byzantine: n1, lie: true, for: 1s }]');
    expect(violated(results).some((text) => text.startsWith('linearizable'))).toBe(true);
  });
});
