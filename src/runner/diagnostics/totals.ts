// Derives what several rules need to know about the checks of a sweep.
import { progress } from '../../checkers/liveness/progress.js';
import { total } from '../checks/examined.js';
import type { ExpectationResult } from '../expectation-result.js';
import { isPart } from '../verdict/scope.js';
import type { Totals } from './rule.js';

type GivenTotals = Omit<Totals, 'hasVerdict' | 'idleDefaults'>;

export function sweepTotalsOf(given: GivenTotals): Totals {
  const hasVerdict = given.expectations.some((expectation) => isJudged(expectation, given));
  return { ...given, hasVerdict, idleDefaults: idleDefaultsOf(given) };
}

function isJudged(expectation: ExpectationResult, given: GivenTotals): boolean {
  const { kind, name, verdict } = expectation;
  const isLeftToOtherSeeds = isPart(given.scope) && kind !== 'always' && kind !== 'eventually';
  const isQualified = given.evidence.seedFacts.qualifies(name) && !isOnlyWaived(expectation, given);
  return verdict !== 'not-judged' || isLeftToOtherSeeds || isQualified;
}

/**
 * A waived property that never held is no evidence for a pass. However, `mayStop` may waive just a part of a property,
 * and the evidence for `progress` is the clients' history.
 */
function isOnlyWaived({ name, examined }: ExpectationResult, { scenario, evidence }: GivenTotals): boolean {
  const { mayStop } = scenario.expect;
  const isPartlyWaived = mayStop !== undefined && !mayStop.classes.includes('all');
  if (isPartlyWaived || name === progress.name) return false;
  return evidence.seedFacts.has({ kind: 'may-stop', property: name }) && total(examined) === 0;
}

function idleDefaultsOf({ expectations, evidence }: GivenTotals): Totals['idleDefaults'] {
  return expectations
    .filter(({ verdict, line }) => verdict === 'not-judged' && line === null)
    .filter(({ name }) => !evidence.seedFacts.has({ kind: 'violated-when-shifted', property: name }))
    .filter(({ name }) => !evidence.findings.known.has(name))
    .map(({ name, detail }) => [name, detail]);
}
