import { describe, expect, it } from 'vitest';
import type { ClientOutage, RunResult } from '../../src/core/runner/scenario-result.ts';
import { defaultReport, plainPainter } from '../../src/report/index.ts';
import { swept } from '../relations/systems.ts';
import { resultOf, runOf } from './fixtures.ts';

const outage = (client: string | null, seconds: number, goesOn = false): ClientOutage => {
  return {
    client,
    ...(client !== null && { operation: 'read' }),
    fromUs: 2_000_000,
    lengthUs: seconds * 1_000_000,
    goesOn,
  };
};

/** Returns the lines about outages, without their heading. */
function told(...runs: readonly (readonly ClientOutage[])[]): readonly string[] {
  const results = runs.map((outages, index): RunResult => runOf(index + 1, { outages }));
  const lines = defaultReport([resultOf(results)], { painter: plainPainter, columns: 180, verbose: true }).split('\n');
  const from = lines.findIndex((line) => line.startsWith('outages'));
  if (from < 0) return [];
  const after = lines.slice(from + 1);
  return [lines[from]!, ...after.slice(0, after.indexOf(''))].map((line) => line.slice(12));
}

describe('the outages of a verbose report', () => {
  it('name the client, duration and seed, with the worst first', () => {
    expect(told([outage('c2', 3)], [outage('c1', 4), outage('c2', 121)])).toEqual([
      'for 121 s starting at 2 s, no read of c2 succeeded within 1 s (seed 2)',
      'for 4 s starting at 2 s, no read of c1 succeeded within 1 s (seed 2)',
    ]);
  });

  it('cover all clients if no fault table does', () => {
    expect(told([outage(null, 0.1)])).toEqual([]);
    expect(told([outage(null, 7)])).toEqual([
      'for 7 s starting at 2 s, some or all operations were unavailable to most of the active clients',
    ]);
    expect(told([outage(null, 0.1, true)])).toEqual([
      'for 100 ms starting at 2 s, some or all operations were unavailable to most of the active clients; the run ended without a recovery',
    ]);
  });

  it('include the longest outage beside those of single clients, even if a fault table has its length', () => {
    const faults = [
      { at: '1s', isolate: 'c1', for: '1500ms' },
      { at: '4s', crash: 'all', for: '2s' },
      { at: '8s', isolate: 'c2', for: '3s' },
    ];
    const result = swept(
      { protocol: 'raft', nodes: 3, clients: { count: 3, rate: '5/s' }, run: { for: '12s' }, faults },
      1,
    );
    const report = defaultReport([result], { painter: plainPainter, columns: 180, verbose: true });
    expect(report).toMatch(/outages .* most of the active clients.*\n.* of c2 /);
  });

  it('count the clients if there are many, and are omitted if there are none', () => {
    const many = [1, 2, 3, 4, 5].map((client) => outage(`c${client}`, 10 * client));
    expect(told(many).at(-1)).toBe('and 2 more clients for a shorter time');
    expect(told(many)).toHaveLength(4);
    expect(told([], [])).toEqual([]);
  });
});
