import { fieldsOf, withDefault } from './fields.js';
import type { ScenarioStep } from './step.js';

const PROGRAMS = ['protocol.main', 'protocol.run'];

/** Up to 1.4.6, only a timed crash with `unsynced` or `subset` found an async program in the sync that it had reached. */
export const completedSyncs: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario, { protocol }) {
    const mayBeAsync =
      protocol?.asyncPrograms !== undefined || fieldsOf(scenario).some(({ path }) => PROGRAMS.includes(path));
    return mayBeAsync ? withDefault(scenario, 'disk.interruptSyncs', 'false') : scenario;
  },
};
