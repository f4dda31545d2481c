import { isWrittenByUser } from '../../../core/runner/checks/check-traits.ts';
import { entering } from '../../../core/runner/checks/running-property.ts';
import { whyNothingIsChecked } from '../../../core/runner/diagnostics/checks/missing-evidence.ts';
import { listenerMethod } from '../../../core/sim/listening/listener.ts';
import { findingOf, type Progress } from '../passes/progress.ts';
import type { Setup } from '../passes/setup.ts';
import { Observers } from '../properties/property-listeners.ts';
import type { Coverage } from '../result.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import { observationsOf } from '../search/observations.ts';
import { type IdleProperty, uncheckedInSearch } from '../unchecked-properties.ts';

export type EvidenceGaps = Required<Pick<Coverage, 'unchecked' | 'account' | 'warnings'>>;

/**
 * Lists the checks that examined nothing, and warnings about the properties. As in a sweep, a check that examined
 * nothing cannot pass.
 */
export function evidenceGaps({ original, question }: Setup, progress: Progress): EvidenceGaps {
  const { main, firstObservers } = progress;
  if (main.search.states === 0 || question.goal !== null || findingOf(progress) !== null)
    return { unchecked: [], account: [], warnings: [] };
  const observers = main.monitor instanceof Observers ? main.monitor : firstObservers;
  const { idle, problems } = observers.gaps(triggeredCallbacks(main));
  const { expect } = original;
  const isNamed = (name: string) =>
    expect.always.some(({ property, position }) => property === name && position !== null);
  const isIdle = (name: string) => idle.some(({ property }) => property === name);
  const hasCheck =
    expect.never.length + expect.violated.length > 0 || expect.always.some(({ property }) => !isIdle(property));
  return {
    unchecked: [
      ...idle.filter(({ property }) => isNamed(property)).map(inWords),
      ...problems.filter(({ isDecisive }) => isDecisive).map(inWords),
      ...(hasCheck || expect.isUnchecked ? [] : [whyNothingIsChecked(original)]),
    ],
    account: uncheckedInSearch(original, idle),
    warnings: [
      ...idle.filter(({ property }) => !isNamed(property) && isWrittenByUser(property, original)),
      ...problems.filter(({ isDecisive }) => !isDecisive),
    ].map(inWords),
  };
}

function triggeredCallbacks(search: BoundedSearch): readonly string[] {
  return observationsOf(search).flatMap((each) => [
    listenerMethod(each.kind),
    ...('role' in each && each.kind === 'role' ? [entering(String(each.role))] : []),
  ]);
}

function inWords({ property, why }: IdleProperty): string {
  return `${property}: ${why}`;
}
