import { fieldsOf, withDefault } from './fields.js';
import type { ScenarioStep } from './step.js';

/** The network's bandwidth, or the rate of a `link` fault. */
const LIMIT = /^network\.bandwidth$|^(faults|nemesis)\..*\.rate$/;

/** Up to 1.4.6, a `Map` or a `Set` in a message had the size of `{}`. Only a user's protocol can send one. */
export const emptyCollections: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario, { protocol }) {
    const hasLimit = protocol !== null && fieldsOf(scenario).some(({ path }) => LIMIT.test(path));
    return hasLimit ? withDefault(scenario, 'network.countCollections', 'false') : scenario;
  },
};
