import { edited } from './fields.ts';
import type { ScenarioStep } from './step.ts';

const END = /^(faults|nemesis|nemesis\.faults)\.\d+\.(link|block)\.(from|to)(\.\d+)?$/;

/** Up to 1.4.6, `all` in `link` and `block` left out a coordinator and a view service. */
export const linksOfMembers: ScenarioStep = {
  changedIn: '2.0.0',
  apply: (scenario) =>
    edited(scenario, ({ path, data }) => (END.test(path) && data === 'all' ? { value: 'all-members' } : undefined)),
};
