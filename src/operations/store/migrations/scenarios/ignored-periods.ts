import { fieldsOf, withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

/** Up to 1.4.6, the default `run.for` did not depend on periodic timers. */
export const ignoredPeriods: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario) {
    const lengths = fieldsOf(scenario).filter(({ path }) => path === 'run.for');
    const isWritten = lengths.some(({ place }) => place !== 'variant') && lengths.every(({ data }) => data !== null);
    return isWritten ? scenario : withDefault(scenario, 'run.periods', '0');
  },
};
