import type { Scenario } from '../../scenario/scenario.ts';
import { isRegression } from '../../scenario/shrunk-name.ts';
import type { Scope } from '../../verdicts/table.ts';

/** The seeds of a scenario that have run. */
export interface Coverage {
  readonly isPartial: boolean;
  readonly limitedBy?: 'seed' | 'time-budget' | undefined;
}

export function scopeOf(scenario: Scenario, { isPartial, limitedBy }: Coverage): Scope {
  if (limitedBy === 'time-budget') return 'out-of-time';
  if (isPartial) return limitedBy === 'seed' ? 'selected-seed' : 'part';
  return isRegression(scenario) ? 'regression' : 'whole';
}

/** Whether the seeds that did not run are left to another command. */
export function isPart(scope: Scope): boolean {
  return scope === 'part' || scope === 'selected-seed';
}
