import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding<'not-covered'> {
  readonly property: string;
  readonly why: string;
}

/** Ordinary events reach these properties, so they have evidence although they could not have failed. */
export const unfailableChecks: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ property, why }) => ({ message: `${property} could not have failed, because ${why}` }),
};

function finish({ scenario, evidence: { examined, violated } }: Totals): readonly Found[] {
  return scenario.expect.always.flatMap(({ property, position }) => {
    // Most scenarios leave some default property with nothing to compare, so only the verbose report names those.
    if (position === null && !examined.isOfHistory(property)) return [];
    if (violated.has(property) || examined.whyIdle(property) !== null) return [];
    const why = examined.whyIdle(property, 'comparison');
    // A load that only writes is usually meant to measure, and its author has not asked for this property.
    return why === null ? [] : [{ kind: 'not-covered', isDetail: position === null, property, why }];
  });
}
