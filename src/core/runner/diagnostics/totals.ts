// Derives what several rules need to know about the checks of a sweep.
import { progress } from '../../checkers/liveness/progress.ts';
import { isOnlyShown } from '../../metrics/statistics/bounds.ts';
import { total } from '../checks/examined.ts';
import type { ExpectationResult } from '../expectation-result.ts';
import { isPart } from '../facts/scope.ts';
import { isCheckedInOtherDrills } from '../sweep/control-variants.ts';
import { idlePropertiesIn } from '../sweep/drill-checks.ts';
import type { Totals } from './rule.ts';

type GivenTotals = Omit<Totals, 'hasVerdict' | 'idleDefaults' | 'leftToOtherSeeds' | 'isCheckedInOtherDrills'>;

export function sweepTotalsOf(given: GivenTotals): Totals {
  const left = given.expectations.filter((expectation) => isLeftToOtherSeeds(expectation, given));
  // `merge` follows a shard, but nothing follows a selected seed.
  const hasVerdict =
    (given.scope === 'part' && left.length > 0) || given.expectations.some((each) => isJudged(each, given));
  const leftToOtherSeeds = left.map(({ kind, name }) => `'${kind}: ${name}'`);
  return {
    ...given,
    hasVerdict,
    leftToOtherSeeds,
    idleDefaults: idleDefaultsOf(given),
    isCheckedInOtherDrills: isCheckedInOtherDrills(given.scenario, given.evidence, given.swept),
  };
}

function isLeftToOtherSeeds({ kind, name, verdict }: ExpectationResult, { scenario, scope }: GivenTotals): boolean {
  if (!isPart(scope) || verdict !== 'not-judged' || kind === 'always' || kind === 'eventually') return false;
  return kind !== 'metric' || scenario.expect.metrics.some((each) => each.name === name && !isOnlyShown(each));
}

function isJudged(expectation: ExpectationResult, given: GivenTotals): boolean {
  const isQualified = given.evidence.seedFacts.qualifies(expectation.name) && !isOnlyWaived(expectation, given);
  return expectation.verdict !== 'not-judged' || isQualified;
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

function idleDefaultsOf({ scenario, expectations, evidence }: GivenTotals): Totals['idleDefaults'] {
  const leftToOtherDrills = idlePropertiesIn(scenario, evidence);
  return expectations
    .filter(({ verdict, line }) => verdict === 'not-judged' && line === null)
    .filter(({ name }) => !evidence.seedFacts.has({ kind: 'violated-when-shifted', property: name }))
    .filter(({ name }) => !evidence.findings.known.has(name) && !leftToOtherDrills.includes(name))
    .map(({ name, detail }) => [name, detail]);
}
