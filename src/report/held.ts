// A report shows a check as held only if it could have failed. Its verdict, and so the exit code, do not depend on that.

import { displayLabel } from '../core/base/text/names.ts';
import { plural } from '../core/base/text/quantities.ts';
import type { ExpectationResult, ScenarioResult } from '../core/runner/scenario-result.ts';

const MOST_NAMED = 2;

/** Leaves out the default properties that have passed because the scenario does not use their feature. */
export function usedChecks({ expectations, scenario }: ScenarioResult): readonly ExpectationResult[] {
  const isUnused = ({ kind, name, line, verdict }: ExpectationResult) =>
    kind === 'always' && line === null && verdict === 'pass' && scenario.expect.unused?.includes(name);
  return expectations.filter((each) => !isUnused(each));
}

/** Returns null unless a property has passed although it could not have failed. */
export function whyUnfailable(expectation: ExpectationResult, result: ScenarioResult): string | null {
  const { kind, name, verdict } = expectation;
  if (verdict !== 'pass' || (kind !== 'always' && kind !== 'eventually')) return null;
  return result.evidence.examined.whyIdle(name, 'comparison');
}

/** The checks that the scenario lists come first, and then those of the clients' history. */
export function byInterest(one: ExpectationResult, other: ExpectationResult): number {
  const rank = ({ line, examined = {} }: ExpectationResult) => (line !== null ? 0 : 'events' in examined ? 2 : 1);
  return rank(one) - rank(other);
}

/** Describes the checks that held in at least one scenario, as in `1 liveness property (progress), 2 bounds`. */
export function heldInWords(results: readonly ScenarioResult[]): string {
  const held = results.flatMap((result) =>
    usedChecks(result).filter((each) => each.verdict === 'pass' && whyUnfailable(each, result) === null),
  );
  const ofKinds = (...kinds: ExpectationResult['kind'][]) => held.filter(({ kind }) => kinds.includes(kind));
  return [
    ...propertiesInWords('safety', ofKinds('always')),
    ...propertiesInWords('liveness', ofKinds('eventually')),
    ...counted('bound', ofKinds('metric')),
    ...counted('mark', ofKinds('sometimes', 'never')),
    ...counted('expected violation', ofKinds('violated')),
  ].join(', ');
}

function propertiesInWords(kind: string, held: readonly ExpectationResult[]): readonly string[] {
  const names = [...new Set(held.toSorted(byInterest).map(({ name }) => displayLabel(name)))];
  if (names.length === 0) return [];
  const named = names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED), '…'] : names;
  return [`${plural(names.length, `${kind} property`, `${kind} properties`)} (${named.join(', ')})`];
}

function counted(noun: string, held: readonly ExpectationResult[]): readonly string[] {
  return held.length === 0 ? [] : [plural(held.length, noun)];
}
