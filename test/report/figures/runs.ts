import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.js';
import { loadScenarios } from '../../../src/core/scenario/index.js';
import type { Scenario } from '../../../src/core/scenario/scenario.js';
import { defaultRegistry } from '../../../src/operations/default-registry.js';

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
