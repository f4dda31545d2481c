import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

/** Returns the verdict of each variant of a planning scenario, using the file's own seeds. */
function verdictsOf(name: string): Readonly<Record<string, string>> {
  const file = `scenarios/planning/${name}`;
  const { scenarios } = loadScenarios({ file, text: readFileSync(file, 'utf8'), registry: defaultRegistry() });
  const verdicts = scenarios.map((scenario) => {
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (const { first, last } of scenario.run.seeds) {
      for (let seed = first; seed <= last; seed += 1) sweep.add(runSeed(scenario, seed).result);
    }
    const { verdict, diagnostics } = sweep.finish();
    expect
      .soft(
        diagnostics.filter(({ severity }) => severity === 'warning'),
        scenario.variant ?? name,
      )
      .toEqual([]);
    return [scenario.variant, verdict];
  });
  return Object.fromEntries(verdicts);
}

describe('the planning scenarios', () => {
  it('find the smallest cluster that meets its target: three are too few, five are enough', () => {
    const verdicts = Object.entries(verdictsOf('smallest-cluster.yaml'));
    const of = (nodes: number) => verdicts.filter(([name]) => name.startsWith(`nodes=${nodes},`)).map(([, it]) => it);
    expect(of(3)).toEqual(['fail', 'fail']);
    expect(of(5)).toEqual(['pass', 'pass']);
    expect(of(7)).toEqual(['pass', 'pass']);
  });

  it('find the smallest fleet: a better policy saves two servers', () => {
    const passed = Object.entries(verdictsOf('smallest-fleet.yaml')).filter(([, verdict]) => verdict === 'pass');
    const smallest = (policy: string) => passed.find(([name]) => name.endsWith(`policy=${policy}`))?.[0].split(',')[0];
    expect(smallest('round-robin')).toBe('nodes=8');
    expect(smallest('least-loaded')).toBe('nodes=6');
  });

  it('pass on every network', () => {
    expect(verdictsOf('networks.yaml')).toEqual({ rack: 'pass', region: 'pass', continents: 'pass' });
  });
});
