import type { FaultEntry, NemesisEntry } from '../../faults/fault.ts';
import { faultOf } from '../../faults/traits.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/** Whether the effect of a fault outlasts the run. */
export function isPermanent(entry: FaultEntry | NemesisEntry, isEndless: boolean): boolean {
  return faultOf(entry).isLasting?.(entry.modifiers) ?? isEndless;
}

/** Whether some run of a scenario can have a permanent fault. */
export function hasPermanentFault(scenario: Scenario): boolean {
  const entries = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])];
  return entries.some((entry) => isPermanent(entry, entry.lasts === 'forever'));
}
