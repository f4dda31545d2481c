import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';

it.each(readdirSync('scenarios/incidents'))('%s has the reported outcome in every variant', (name) => {
  const file = `scenarios/incidents/${name}`;
  const overrides = [{ path: 'run.seeds', value: '1..2' }];
  const { scenarios } = loadScenarios({
    file,
    text: readFileSync(file, 'utf8'),
    registry: defaultRegistry(),
    overrides,
  });
  expect(scenarios).not.toEqual([]);
  for (const scenario of scenarios) {
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (const seed of [1, 2]) sweep.add(runSeed(scenario, seed).result);
    const { verdict, diagnostics } = sweep.finish();
    expect(verdict, scenario.variant ?? name).toBe('pass');
    expect
      .soft(
        diagnostics.filter(({ severity }) => severity === 'warning'),
        scenario.variant ?? name,
      )
      .toEqual([]);
  }
});
