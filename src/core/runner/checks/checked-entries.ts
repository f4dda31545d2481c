import { duration } from '../../base/text/quantities.ts';
import { eventualStrongAccuracy } from '../../checkers/liveness/eventual-strong-accuracy.ts';
import { findLiveness } from '../../checkers/liveness/registry.ts';
import { losesAtRandom } from '../../scenario/loses-messages.ts';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.ts';
import { hasDeadline } from '../../scenario/sections/eventually.ts';
import type { ExpectationResult } from '../expectation-result.ts';

export interface CheckedEntry {
  /** Its position in `expect.eventually`. */
  readonly index: number;
  /** Such as `progress within 1 s after crash`. */
  readonly title: string;
  readonly result: ExpectationResult;
}

/** Pairs the entries of `eventually` with their results, and names them. An entry that reports omit has no result. */
export function checkedEntriesOf(scenario: Scenario, results: readonly ExpectationResult[]): readonly CheckedEntry[] {
  const unpaired = results.filter(({ kind }) => kind === 'eventually');
  return scenario.expect.eventually.flatMap((entry, index) => {
    if (unpaired[0]?.name !== entry.property) return [];
    const result = unpaired.shift()!;
    return { index, title: titleOf(entry, scenario), result };
  });
}

function titleOf(entry: EventuallyExpectation, scenario: Scenario): string {
  const { property, after, withinUs } = entry;
  // Any detector errs while messages are lost, so the check requires less than the property's name says.
  if (property === eventualStrongAccuracy.name && !entry.hasWrittenLimit && losesAtRandom(scenario))
    return `${property} (under random loss, only retraction)`;
  if (!hasDeadline(entry)) return property;
  if (after.kind === 'anytime') {
    const when = findLiveness(property, scenario.protocol)?.isState ? 'at the end of' : 'in';
    return `${property} ${when} each window of ${duration(withinUs)}`;
  }
  const since = after.kind !== 'fault' ? after.kind : `${after.edge === 'end' ? 'the end of ' : ''}${after.verb}`;
  return `${property} within ${duration(withinUs)} after ${since}`;
}
