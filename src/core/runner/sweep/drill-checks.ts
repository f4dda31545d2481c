// A file's expectations apply to all its drills together. One that needs a certain fault, sample or event is checked in
// the drills that have it, and at least one must.

import { isOnlyShown } from '../../metrics/statistics/bounds.ts';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.ts';
import type { Evidence } from './evidence.ts';

type Seen = Pick<Evidence, 'samples' | 'marks' | 'violated'>;

/** Names a deadline by the fault from which it counts, because a property may have several. */
export function deadlineName({ property, after }: EventuallyExpectation): string {
  return after.kind === 'fault' ? `${property} after ${after.verb}` : property;
}

/** Returns the names of the expectations for which a drill has nothing to check. Any other scenario has none. */
export function inapplicableIn(
  { drill, expect, faults }: Scenario,
  { samples, marks, violated }: Seen,
): readonly string[] {
  if (drill === undefined) return [];
  const lacksFault = ({ after }: EventuallyExpectation) =>
    after.kind === 'fault' && !faults.some(({ verb }) => verb === after.verb);
  return [
    ...expect.metrics
      .filter((bound) => !isOnlyShown(bound) && samples.of(bound.metric).count === 0)
      .map(({ name }) => name),
    ...expect.eventually.filter(lacksFault).map(deadlineName),
    ...expect.sometimes.map(({ mark }) => mark).filter((mark) => !marks.has(mark)),
    ...expect.violated.map(({ property }) => property).filter((property) => !violated.has(property)),
  ];
}
