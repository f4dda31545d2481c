import { withDefault } from './fields.js';
import type { ScenarioStep } from './step.js';

/** Up to 1.4.6, all nodes started at time 0, so their periodic timers were in step. */
export const commonStart: ScenarioStep = {
  changedIn: '2.0.0',
  apply: (scenario) => withDefault(scenario, 'run.start', '0'),
};
