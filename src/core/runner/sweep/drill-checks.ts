// A file's expectations apply to all its drills together. One that needs a certain fault, sample or event is checked in
// the drills that have it, and at least one must.

import { isOnlyShown } from '../../metrics/statistics/bounds.ts';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.ts';
import { isWrittenByUser } from '../checks/check-traits.ts';
import type { Evidence } from './evidence.ts';

type Seen = Pick<Evidence, 'samples' | 'marks' | 'violated' | 'undecided' | 'examined'>;

/** Names a deadline by the fault from which it counts, because a property may have several. */
export function deadlineName({ property, after }: EventuallyExpectation): string {
  return after.kind === 'fault' ? `${property} after ${after.verb}` : property;
}

/** Returns the names of the expectations for which a drill has nothing to check. Any other scenario has none. */
export function inapplicableIn(scenario: Scenario, seen: Seen): readonly string[] {
  const { drill, expect, faults } = scenario;
  const { samples, marks, violated } = seen;
  if (drill === undefined) return [];
  const lacksFault = ({ after }: EventuallyExpectation) =>
    after.kind === 'fault' && !faults.some(({ verb }) => verb === after.verb);
  return [
    ...idlePropertiesIn(scenario, seen),
    ...expect.metrics
      .filter((bound) => !isOnlyShown(bound) && samples.of(bound.metric).count === 0)
      .map(({ name }) => name),
    ...expect.eventually.filter(lacksFault).map(deadlineName),
    ...expect.sometimes.map(({ mark }) => mark).filter((mark) => !marks.has(mark)),
    ...expect.violated.map(({ property }) => property).filter((property) => !violated.has(property)),
  ];
}

/**
 * Returns the safety properties that the user has listed or written, and whose events did not occur in a drill. Every
 * drill should have a history, so a check of that history is never left to the others.
 */
export function idlePropertiesIn(scenario: Scenario, { violated, undecided, examined }: Seen): readonly string[] {
  if (scenario.drill === undefined) return [];
  return scenario.expect.always
    .filter(
      ({ property, isJudged, position }) => isJudged && (position !== null || isWrittenByUser(property, scenario)),
    )
    .map(({ property }) => property)
    .filter((name) => !violated.has(name) && !undecided.has(name))
    .filter((name) => !examined.isOfHistory(name) && examined.whyIdle(name) !== null);
}
