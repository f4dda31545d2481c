import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { defaultReport, plainPainter } from '../../src/report/index.ts';

it('names each check once if the run ends at a step that does not apply', () => {
  const text = '{ scenario: a, protocol: two-phase-commit, steps: [deliver coordinator1 participant1 Prepare] }';
  const scenario = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).scenarios[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(runSeed(scenario, 1).result);
  const report = defaultReport([sweep.finish()], { painter: plainPainter, columns: 80 });
  expect(report).toContain('does not apply');
  expect(report.match(/ac1-agreement/g)).toHaveLength(1);
});
