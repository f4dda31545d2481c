import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { MemoryStore } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { Collector } from '../../../src/operations/jobs/seeds/collector.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { defaultReport } from '../../../src/report/terminal/default-report.ts';

/** Runs 2 of 100 seeds, as if the time budget had ended the sweep. */
function outOfTime(fields: string, { isShard = false } = {}) {
  const text = `scenario: a\nprotocol: raft\nnodes: 3\nclients: { count: 1, rate: 10/s }\nrun: { for: 1s, settle: 1s, seeds: 100 }\n${fields}`;
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
  expect(problems).toEqual([]);
  const scenario = scenarios[0]!;
  const collector = new Collector([{ scenario, seeds: { ranges: scenario.run.seeds, partial: isShard } }], {
    maxFailures: Number.POSITIVE_INFINITY,
    createStore: () => new MemoryStore(),
    fewerWillDo: () => true,
  });
  for (const seed of [1, 2])
    collector.take(0, { result: runSeed(scenario, seed).result, record: null, divergence: null });
  collector.end();
  const quietReport = defaultReport(collector.results, { painter: plainPainter, columns: 200, quiet: true });
  return { verdict: collector.results[0]!.verdict, quietReport };
}

describe('a sweep that its time budget ended', () => {
  it.each([
    ['expect: { metrics: { operation-latency.p50: { atMost: 1us } } }', 'when the time budget ran out'],
    ['expect: { metrics: { failover-time.p99: { atMost: 1s } } }', 'ran out: no samples'],
    ['expect: { violated: [election-safety] }', 'ran out: in none of 2 seeds'],
    ['faults: [{ when: { mark: snapshot-installed }, crash: n1 }]', 'never fired'],
  ])('is inconclusive with %s, and a quiet report gives the reason', (fields, reason) => {
    expect(outOfTime(fields)).toEqual({ verdict: 'inconclusive', quietReport: expect.stringContaining(reason) });
  });

  it('passes if the completed seeds meet every expectation', () => {
    expect(outOfTime('expect: { metrics: { operation-latency.p50: { atMost: 1s } } }').verdict).toBe('pass');
  });

  it('leaves an expectation open in a shard, and says so', () => {
    expect(outOfTime('expect: { violated: [election-safety] }', { isShard: true })).toEqual({
      verdict: 'pass',
      quietReport: expect.stringContaining('violated election-safety  not checked'),
    });
  });
});
