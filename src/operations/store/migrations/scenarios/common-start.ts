import { withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

/** Up to 1.4.6, all nodes started at time 0, so their periodic timers were in step. */
export const commonStart: ScenarioStep = {
  changedIn: '2.0.0',
  apply: (scenario) => withDefault(scenario, 'run.start', '0'),
};
