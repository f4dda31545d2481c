import { runSeed } from '../../src/core/runner/run.ts';
import type { ScenarioResult } from '../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

/** Runs the seeds of each variant of a scenario in this process. */
export function sweepsOf(fields: object): readonly ScenarioResult[] {
  return scenariosOf(JSON.stringify({ scenario: 'test', ...fields })).map((scenario) => {
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (const { first, last } of scenario.run.seeds) {
      for (let seed = first; seed <= last; seed += 1) sweep.add(runSeed(scenario, seed).result);
    }
    return sweep.finish();
  });
}
