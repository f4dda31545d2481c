import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { defaultReport } from '../../src/report/terminal/default-report.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

it('prints a remark once, below the names of all variants that have it', () => {
  const text = `scenario: a
protocol: raft
run: { for: 1s, settle: 2s }
faults: [{ at: 1ms, crash: n1, for: 100ms }]
variants: { three: { nodes: 3 }, later: { faults.0.at: 800ms }, five: { nodes: 5 } }`;
  const results = scenariosOf(text).map((scenario) => {
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    sweep.add(runSeed(scenario, 1).result);
    return sweep.finish();
  });
  const blocks = defaultReport(results, { painter: plainPainter, columns: 200 }).split('\n\n');
  const remarks = blocks.filter((block) => block.includes('before the cluster had formed'));
  expect(remarks).toEqual([expect.stringMatching(/^.*three.*\n.*five.*\n◌/)]);
});
