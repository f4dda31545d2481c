import { expect } from 'vitest';
import {
  defaultRegistry,
  defineProtocol,
  loadScenarios,
  protocols,
  runSeed,
  Sweep,
} from '../../../../src/api/index.ts';
import type { Untyped } from '../../../laws/verdicts/defects.ts';

export const builtIn = (name: string): Untyped => protocols.find((each) => each.name === name)!;

export const derived = (name: string, changes: object) =>
  defineProtocol({ ...builtIn(name), name: 'own', bugs: [], ...changes });

/** Sweeps one seed. The scenario names the protocol `own` by any path. */
export function sweepOf(text: string, own?: ReturnType<typeof derived>, seed = 1) {
  const registry = own === undefined ? defaultRegistry() : defaultRegistry(own);
  const { scenarios, problems } = loadScenarios({ file: 'end.yaml', text: `scenario: end\n${text}`, registry });
  expect(scenarios, problems[0]?.message).toHaveLength(1);
  const { result } = runSeed(scenarios[0]!, seed);
  const sweep = new Sweep(scenarios[0]!, { seedsArePartial: false });
  sweep.add(result);
  const { verdict, diagnostics, expectations } = sweep.finish();
  return {
    verdict,
    remarks: diagnostics.map(({ severity, message }) => `${severity}: ${message}`).join('\n'),
    details: expectations.map(({ detail }) => detail).join('\n'),
    passed: expectations.filter((each) => each.verdict === 'pass').map(({ name }) => name),
    violated: result.violations.map(({ property }) => property),
    failure: result.violations[0]?.message ?? '',
  };
}
