import { isWrittenByUser } from '../../checks/check-traits.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import type { Finding, Rule } from '../rule.ts';
import { type Checked, haveAllPassed } from './checked.ts';

interface Found extends Finding<'idle-check' | 'idle-own-check'> {
  readonly name: string;
  readonly why: string;
}

const EXERCISE_OR_OMIT = "If it does not concern this scenario, list the other properties under 'expect'";

/** Reports the properties that the user wrote, and their callbacks, that examined nothing. */
export const idleOwnChecks: Rule<Found, Checked> = {
  start: () => ({ finish }),
  word: ({ kind, name, why }) =>
    kind === 'idle-check'
      ? { message: `the property ${name} examined nothing: ${why}`, remedy: EXERCISE_OR_OMIT }
      : { message: `${name} examined nothing: ${why}`, remedy: NO_REMEDY },
};

function finish(checked: Checked): readonly Found[] {
  if (!haveAllPassed(checked)) return [];
  const properties = checked.idleDefaults.filter(([name]) => isWrittenByUser(name, checked.scenario));
  return [
    ...properties.map(([name, why]): Found => ({ kind: 'idle-check', name, why })),
    ...checked.evidence.examined.unusedCallbacks.map(([name, why]): Found => ({ kind: 'idle-own-check', name, why })),
  ];
}
