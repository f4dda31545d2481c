// What a search has not checked: the usual checks, less those that it has watched.

import { isWrittenByUser } from '../../core/runner/checks/check-traits.ts';
import { whyOmitted } from '../../core/runner/unchecked/reasons.ts';
import { entryFor, expectedChecks, isExempt } from '../../core/runner/unchecked/unchecked.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { UncheckedProperty } from '../../core/verdicts/unchecked.ts';
import { timedProperties } from './explored-scenario.ts';

const NO_TIME = { cause: 'no-time', reason: 'explore does not model time' } as const;

export interface IdleProperty {
  readonly property: string;
  readonly why: string;
}

/** What the scenario lists has a note of its own, which also makes the search inconclusive. */
export function uncheckedInSearch(scenario: Scenario, idle: readonly IdleProperty[]): readonly UncheckedProperty[] {
  const { always, eventually, violated } = scenario.expect;
  const expected = expectedChecks(scenario).filter((check) => !isExempt(check, scenario, []));
  return expected.flatMap((check) => {
    const { name, kind } = check;
    const own = [...always, ...eventually, ...violated].find(({ property }) => property === name);
    if (kind === 'liveness' || kind === 'bound') {
      const isListed = own !== undefined && own.position !== null;
      return entryFor(check, { ...NO_TIME, ...(isListed && { hasOwnNote: true }) });
    }
    if (own === undefined) return entryFor(check, whyOmitted(check, scenario));
    if (timedProperties(scenario).includes(name)) return entryFor(check, NO_TIME);
    const why = idle.find(({ property }) => property === name)?.why;
    if (why === undefined) return [];
    const hasOwnNote = own.position !== null || isWrittenByUser(name, scenario);
    return entryFor(check, { cause: 'idle', reason: why, ...(hasOwnNote && { hasOwnNote }) });
  });
}
