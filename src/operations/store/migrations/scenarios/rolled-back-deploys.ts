import { isStored } from '../stored.ts';
import { edited } from './fields.ts';
import type { ScenarioStep } from './step.ts';

const ENTRY = /^(faults|nemesis|nemesis\.faults)\.\d+$/;

/** Up to 1.4.6, the settle phase or a `heal` rolled back a `deploy` without `for`. */
export const rolledBackDeploys: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario) {
    return edited(scenario, ({ path, data }) => {
      const isOpen = ENTRY.test(path) && isStored(data) && data.deploy !== undefined && data.for === undefined;
      return isOpen ? { add: { for: 'settle' } } : undefined;
    });
  },
};
