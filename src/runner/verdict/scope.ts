import type { Scenario } from '../../scenario/scenario.js';
import { countSeeds } from '../../scenario/sections/seeds.js';
import type { Scope } from '../../verdicts/table.js';

/** Ends the name of every scenario that `shrink`, `hunt` or `--keep` has reduced. */
export const SHRUNK_SUFFIX = '-shrunk';

/** The seeds of a scenario that have run. */
export interface Coverage {
  readonly runs: number;
  readonly isPartial: boolean;
  readonly limitedBy?: 'seed' | 'time-budget' | undefined;
}

export function scopeOf({ name, run }: Scenario, { runs, isPartial, limitedBy }: Coverage): Scope {
  if (limitedBy === 'time-budget') return 'out-of-time';
  if (isPartial) return limitedBy === 'seed' ? 'selected-seed' : 'part';
  if (name.endsWith(SHRUNK_SUFFIX) && countSeeds(run.seeds) === 1) return 'regression';
  return runs === 1 ? 'only-seed' : 'whole';
}

/** Whether the seeds that did not run are left to another command. */
export function isPart(scope: Scope): boolean {
  return scope === 'part' || scope === 'selected-seed';
}
