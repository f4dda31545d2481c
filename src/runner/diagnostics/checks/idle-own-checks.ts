import { isWrittenByUser } from '../../checks/check-traits.js';
import type { Finding, Rule } from '../rule.js';
import { type Checked, haveAllPassed } from './checked.js';

interface Found extends Finding<'idle-own-check'> {
  readonly name: string;
  readonly isCallback: boolean;
  readonly why: string;
}

/** Reports the properties that the user wrote, and their callbacks, that examined nothing. */
export const idleOwnChecks: Rule<Found, Checked> = {
  start: () => ({ finish }),
  word: ({ name, isCallback, why }) => ({
    message: `${isCallback ? name : `the property ${name}`} examined nothing: ${why}`,
  }),
};

function finish(checked: Checked): readonly Found[] {
  if (!haveAllPassed(checked)) return [];
  const kind = 'idle-own-check';
  const properties = checked.idleDefaults.filter(([name]) => isWrittenByUser(name, checked.scenario));
  return [
    ...properties.map(([name, why]): Found => ({ kind, name, why, isCallback: false })),
    ...checked.evidence.examined.unusedCallbacks.map(([name, why]): Found => ({ kind, name, why, isCallback: true })),
  ];
}
