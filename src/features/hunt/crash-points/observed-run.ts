import type { RunResult } from '../../../runner/result.js';
import { runSeedInterruptibly } from '../../../runner/run.js';
import type { Interruptible } from '../../../runner/turns.js';
import type { Document } from '../../../scenario/index.js';
import type { Simulation } from '../../../sim/simulation.js';
import type { World } from '../../../sim/world.js';
import { Activity } from './activity.js';
import type { PointScenarios } from './scenarios.js';

/** A derived scenario and its result. */
export interface PointRun {
  readonly document: Document;
  readonly result: RunResult;
}

export function* observedRun(
  scenarios: PointScenarios,
  document: Document,
  strict: boolean,
): Interruptible<PointRun & { readonly activity: Activity }> {
  yield 'events';
  const scenario = scenarios.load(document);
  const activity = new Activity();
  const observer = (world: World) => activity.listener(world as Simulation, scenario.run.forUs);
  const { result } = yield* runSeedInterruptibly(scenario, scenarios.seed, { strict, hashPayloads: strict, observer });
  const violations = result.violations.map((violation) => ({ ...violation, status: {} }));
  return { document, result: { ...result, violations }, activity };
}
