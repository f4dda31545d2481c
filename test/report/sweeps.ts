import type { ScenarioResult } from '../../src/runner/result.js';
import { runSeed } from '../../src/runner/run.js';
import { Sweep } from '../../src/runner/sweep/sweep.js';
import { scenariosOf } from '../runner/scenario-of.js';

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
