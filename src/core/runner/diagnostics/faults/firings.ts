// What the rules about faults share. A scenario whose faults did nothing has not tested what its author meant.
import type { FaultEntry } from '../../../faults/fault.ts';
import { ballotsUnder } from '../../checks/decision-watch.ts';
import type { ExaminedTotals } from '../../sweep/examined-totals.ts';
import type { Fired } from '../../sweep/fired.ts';
import { seedCount } from '../../sweep/wording.ts';
import type { Totals } from '../rule.ts';

/** A hunt applies these rules too, to the faults that the user wrote. */
export interface Firings extends Pick<Totals, 'scenario' | 'neverFired' | 'hasVerdict' | 'swept'> {
  readonly seeds: { readonly run: number; readonly failed: number };
  readonly evidence: { readonly fired: Fired; readonly examined?: ExaminedTotals; readonly longestUs?: number };
}

export const MOVE_OR_REMOVE = 'Change its time or target, or remove it';

/** Returns `this seed`, or `any of 20 seeds`. */
export function anySeed(seeds: number): string {
  return seeds === 1 ? 'this seed' : `any of ${seedCount(seeds)}`;
}

/** Returns the scripted faults that followed the only decision of every run. */
export function startedAfterDecision({ scenario, seeds, evidence }: Firings): readonly FaultEntry[] {
  if (seeds.failed > 0) return [];
  return scenario.faults.filter((entry) => evidence.examined?.whyIdle(ballotsUnder(entry), 'fault'));
}
