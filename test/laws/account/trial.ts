// Runs one seed of a scenario, and says what became of its checks.

import { join } from 'node:path';
import { defaultReport, plainPainter, runSeed, type ScenarioResult, Sweep } from '../../../src/api/index.ts';
import type { RunOptions } from '../../../src/core/runner/run-options.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { loadSource } from '../../../src/operations/load/load.ts';
import type { Edit } from './edits.ts';

const SHORT = { scenario: 'account', run: { for: '1s', settle: '2s', seeds: 1 } };

/** Returns null if the edit makes the scenario invalid. The edit is a variant, as it would be in a user's file. */
export async function resultOf(fields: object, edit?: Edit): Promise<ScenarioResult | null> {
  const variants = edit && { variants: { edited: { [edit.path]: edit.value } } };
  const text = JSON.stringify({ ...SHORT, ...fields, ...variants });
  const source = { file: join(import.meta.dirname, 'account.yaml'), text };
  const [scenario] = (await loadSource(source, { overrides: [], bug: null, variant: null })).scenarios;
  return scenario === undefined ? null : firstSeedOf(scenario);
}

export function firstSeedOf(scenario: Scenario, options: RunOptions = {}): ScenarioResult {
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(runSeed(scenario, 1, options).result);
  return sweep.finish();
}

/** An undeclared property has no verdict of its own, and warns if it does not hold. */
export function checkedIn({ expectations, scenario: { expect, protocol } }: ScenarioResult): string[] {
  const decided = expectations.filter(({ verdict }) => verdict !== 'not-judged').map(({ name }) => name);
  const implied = (expect.implied ?? []).map(({ property }) => property);
  return [...decided, ...implied.filter((name) => !protocol.liveness.includes(name))];
}

/** Whether a warning gives the outcome of a check, or the account and the shortest report both name the check. */
export function isNamed(check: string, result: ScenarioResult): boolean {
  if (result.diagnostics.some(({ severity, subject }) => severity === 'warning' && subject === check)) return true;
  const text = defaultReport([result], { painter: plainPainter, columns: 80, quiet: true });
  return (result.unchecked ?? []).some(({ name }) => name === check) && text.includes(check);
}
