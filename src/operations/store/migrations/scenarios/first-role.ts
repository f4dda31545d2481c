import { withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

/** Up to 1.4.6, nodes started in the first of `heldRoles`, even if that was `leaderRole`. */
export const firstRole: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario, { protocol }) {
    const first = protocol?.heldRoles[0];
    const startedAsLeader = first !== undefined && first === protocol?.leaderRole;
    return startedAsLeader ? withDefault(scenario, 'run.startRole', JSON.stringify(first)) : scenario;
  },
};
