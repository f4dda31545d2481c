import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { type Loaded, loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

export function load(text: string): Loaded {
  return loadScenarios({ file: 'test.yaml', text: `scenario: test\n${text}`, registry: defaultRegistry() });
}

export function scenarioOf(text: string): Scenario {
  const { scenarios, problems } = load(text);
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('; '));
  return scenarios[0]!;
}

export function runsOf(text: string, seeds: number): readonly RunResult[] {
  const scenario = scenarioOf(text);
  return Array.from({ length: seeds }, (_, index) => runSeed(scenario, index + 1).result);
}

export function violationsOf(runs: readonly RunResult[]): readonly string[] {
  return runs.flatMap(({ seed, violations }) =>
    violations.map(({ property, message }) => `${seed} ${property}: ${message}`),
  );
}

/** The median of a metric over all runs, with times in microseconds. A time that was never reached counts as infinite. */
export function median(runs: readonly RunResult[], metric: string): number {
  const values = runs
    .flatMap(({ metrics }) => metrics[metric] ?? [])
    .map(({ value }) => value ?? Number.POSITIVE_INFINITY);
  if (values.length === 0) throw new Error(`no samples of ${metric}`);
  return values.sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
}

export function reaches(runs: readonly RunResult[], mark: string): boolean {
  return runs.some(({ marks }) => marks.includes(mark));
}
