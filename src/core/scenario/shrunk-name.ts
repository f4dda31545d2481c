import type { Scenario } from './scenario.ts';
import { countSeeds } from './sections/seeds.ts';

/** Ends the name of every scenario that `shrink`, `hunt` or `--keep` has reduced. */
const SHRUNK_SUFFIX = '-shrunk';

export function isShrunkName(name: string): boolean {
  return name.endsWith(SHRUNK_SUFFIX);
}

export function shrunkName(name: string): string {
  return isShrunkName(name) ? name : name + SHRUNK_SUFFIX;
}

/** Whether the scenario is one shrunk run. */
export function isRegression({ name, run }: Scenario): boolean {
  return isShrunkName(name) && countSeeds(run.seeds) === 1;
}
