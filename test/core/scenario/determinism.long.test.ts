import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { formatProblem, loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { sized } from '../../size.ts';
import { scenarioTexts } from './arbitrary.ts';

const RUNS = sized(24, 60);

/** @throws Error listing the problems if the validator rejects what the tables allow */
function parse(text: string): Scenario {
  // A generated fault may outlast the fault phase.
  const { scenarios, problems } = loadScenarios({
    file: 'made-up.yaml',
    text,
    registry: defaultRegistry(),
    isUneditable: true,
  });
  if (problems.length > 0) throw new Error(problems.map((problem) => formatProblem(problem, text)).join('\n'));
  return scenarios[0]!;
}

it('any scenario that the tables allow is valid and deterministic', async () => {
  const hashes = new Set<string>();
  await fc.assert(
    fc.property(scenarioTexts, fc.integer({ min: 0, max: 2 ** 31 }), (text, seed) => {
      const first = runSeed(parse(text), seed).result;
      const second = runSeed(parse(text), seed, { strict: true, record: true }).result;
      expect(second.hash).toBe(first.hash);
      // Only a run that is recorded keeps the evidence and the pending timers of its violations.
      const violations = second.violations.map(({ evidence: _, timers: _timers, ...violation }) => violation);
      expect({ ...second, violations }).toEqual(first);
      expect(first.violations.filter(({ kind }) => kind === 'error')).toEqual([]);
      hashes.add(first.hash);
    }),
    { numRuns: RUNS, seed: 42 },
  );
  // The test would prove nothing if all runs were identical.
  expect(hashes.size).toBeGreaterThan(0.9 * RUNS);
});
