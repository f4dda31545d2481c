// A check can pass although some of its deadlines were waived or not reached. Every report then gives the counts.

import { findLiveness } from '../../checkers/liveness/registry.js';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.js';
import { hasDeadline } from '../../scenario/sections/eventually.js';
import { duration, plural, withCommas } from '../../text/quantities.js';
import type { ExpectationResult, ScenarioResult } from '../result.js';
import type { Fact } from '../verdict/facts.js';
import type { Windows } from './evidence.js';

type Totals = Pick<ScenarioResult, 'scenario' | 'expectations' | 'evidence'>;

export interface CheckedEntry {
  readonly result: ExpectationResult;
  /** Such as `progress within 1 s after crash`. */
  readonly title: string;
  readonly windows: Windows;
}

export function hasUnjudged({ interrupted, unreached }: Windows): boolean {
  return interrupted.waived + unreached > 0;
}

/** Such as `3 of 6 deadlines met, 2 waived, 1 not reached`, for a check that has missed none. */
export function countsInWords({ count, interrupted: { met, waived }, unreached }: Windows): string {
  const allMet = count + met;
  return [
    `${withCommas(allMet)} of ${plural(allMet + waived + unreached, 'deadline')} met`,
    ...(waived > 0 ? [`${withCommas(waived)} waived`] : []),
    ...(unreached > 0 ? [`${withCommas(unreached)} not reached`] : []),
  ].join(', ');
}

/** Pairs the entries of `eventually` with their results. An entry that the report omits has none. */
export function checkedEntriesOf({ scenario, expectations, evidence }: Totals): readonly CheckedEntry[] {
  const unpaired = expectations.filter(({ kind }) => kind === 'eventually');
  return scenario.expect.eventually.flatMap((entry, index) => {
    if (unpaired[0]?.name !== entry.property) return [];
    const result = unpaired.shift()!;
    return { result, title: titleOf(entry, result, scenario), windows: evidence.windows[index]! };
  });
}

function titleOf(entry: EventuallyExpectation, { verdict }: ExpectationResult, { protocol }: Scenario): string {
  const { property, after, withinUs } = entry;
  if (!hasDeadline(entry)) return property;
  if (after.kind === 'anytime') {
    const when = findLiveness(property, protocol)?.isState ? 'at the end of' : 'in';
    return `${property} ${when} each window of ${duration(withinUs)}`;
  }
  const since = after.kind !== 'fault' ? after.kind : `${after.edge === 'end' ? 'the end of ' : ''}${after.verb}`;
  // A seed may have passed only in the part of the deadline that follows the end of the run.
  const graceUs = verdict === 'pass' ? (entry.graceUs ?? 0) : 0;
  return `${property} within ${duration(withinUs + graceUs)} after ${since}`;
}

/** Most reports list only the checks that failed or are inconclusive, so the line of any other check is also a note. */
export function unjudgedDeadlines(totals: Totals): readonly Fact[] {
  return checkedEntriesOf(totals)
    .filter(
      ({ result, windows }) => hasUnjudged(windows) && windows.late.seeds === 0 && result.verdict !== 'inconclusive',
    )
    .map(({ result: { name, line, detail }, title }) => {
      return { kind: 'unjudged-deadlines', check: name, line, message: `${title}: ${detail}` };
    });
}
