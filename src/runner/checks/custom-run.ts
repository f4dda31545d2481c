import type { Scenario } from '../../scenario/scenario.js';
import type { World } from '../../sim/world.js';
import { Run, type RunOptions, type SeedRun } from '../run.js';
import type { Interruptible } from '../turns.js';
import { watchingResults } from './returned-false.js';

const watched = new WeakMap<Scenario, Scenario>();
const warningsOf = new WeakMap<World, string[]>();

/**
 * Runs a seed of a user's protocol, and also reports errors in its code that would otherwise give a wrong verdict
 * silently. The trace hash is the same as without these checks.
 */
export function* runUserCode(scenario: Scenario, seed: number, options: RunOptions): Interruptible<SeedRun> {
  const run = new Run(withWatchedProperties(scenario), seed, options);
  const ofProperties: string[] = [];
  warningsOf.set(run.simulation, ofProperties);
  yield* run.execute();
  const result = run.result();
  const warnings = [...(result.warnings ?? []), ...ofProperties];
  return { result: warnings.length === 0 ? result : { ...result, warnings }, record: run.record() };
}

/** The result is cached, because runs of the same scenario share data that is derived from it. */
function withWatchedProperties(scenario: Scenario): Scenario {
  const known = watched.get(scenario);
  if (known !== undefined) return known;
  const properties = scenario.protocol.properties.map((property) =>
    watchingResults(property, ({ world }, message) => warningsOf.get(world)?.push(message)),
  );
  const wrapped = { ...scenario, protocol: { ...scenario.protocol, properties } };
  watched.set(scenario, wrapped);
  return wrapped;
}
