import type { Scenario } from '../../scenario/scenario.js';
import { allLiveness, hasDeadline } from '../../scenario/sections/eventually.js';
import type { Overdue, ReportedFact } from '../checks/check-log.js';
import type { Obligation, Outcome } from '../verdict/obligation.js';

/** What an experiment returns. It has the evidence and its wording, but no severity. */
export interface Answer extends Omit<ReportedFact, 'kind' | 'property'> {
  readonly obligation: Obligation;
  readonly outcome: Outcome;
  /** The check that had not held in the run, if the answer decides one. */
  readonly overdue?: Overdue;
}

/** Returns null if the scenario does not check this liveness property. */
export function obligationOf(property: string, { expect }: Scenario): Obligation | null {
  const entries = allLiveness(expect).filter((each) => each.property === property);
  if (entries.length === 0) return null;
  const declared = entries.some(({ position }) => position !== null) ? 'listed' : 'promised';
  const source = expect.implied?.includes(entries[0]!) ? 'implied' : declared;
  return { property, source, hasDeadline: entries.some(hasDeadline) };
}

/** The obligation of a check that is not a liveness property, such as that the tests finish. */
export function promisedObligation(property: string): Obligation {
  return { property, source: 'promised', hasDeadline: false };
}
