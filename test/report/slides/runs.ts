import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

export const example = (name: string) => readFileSync(`scenarios/examples/${name}.yaml`, 'utf8');

export function scenarioOf(text: string): Scenario {
  const { scenarios, problems } = loadScenarios({ file: 'test.yaml', text, registry: defaultRegistry() });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

export function recorded(text: string) {
  const scenario = scenarioOf(text);
  const { record, result } = runSeed(scenario, 1, { record: true });
  return { scenario, trace: record!.trace, violations: result.violations };
}
