import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { runSeed } from '../../core/runner/run.ts';
import { loadScenarios } from '../../core/scenario/load.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { packageRoot } from '../../io/package-root.ts';
import { readText } from '../../io/text-file.ts';
import { registryWith } from '../../protocols/registry-with.ts';
import type { Order } from '../../report/page/opening.ts';
import { withoutComments } from '../store/secrets/omissions.ts';

/** The scenario that a planted bug names in `shownBy` exposes it within this many seeds. */
export const DEMONSTRATION_SEEDS = 20;

/**
 * Random runs rarely trigger a planted bug, so a page also includes a run of the bundled scenario that demonstrates
 * it. Returns null if no seed violates the bug's property, or if that scenario is the page's own.
 */
export function demonstrationOf({ bug, protocol }: Pick<Scenario, 'bug' | 'protocol'>, ownText: string): Order | null {
  if (bug?.shownBy === undefined) return null;
  const file = `scenarios/${protocol.name}/${bug.shownBy}.yaml`;
  const path = join(packageRoot(), file);
  if (!existsSync(path)) return null;
  const text = readText(path);
  if (withoutComments(text) === ownText) return null;
  const { scenarios } = loadScenarios({ file: path, text, bug: bug.name, registry: registryWith([protocol]) });
  // The scenario's own seed comes first, because it may have been chosen to follow a figure in a paper.
  const ownSeeds = scenarios.map(({ run }) => run.seeds[0]!.first);
  const otherSeeds = Array.from({ length: DEMONSTRATION_SEEDS }, (_, index) => index + 1);
  for (const seed of new Set([...ownSeeds, ...otherSeeds])) {
    const failing = scenarios.find((scenario) => violates(scenario, seed, bug.caughtBy));
    if (failing !== undefined)
      return {
        file,
        text,
        seed,
        strict: false,
        variant: failing.variant,
        bug: bug.name,
        overrides: [],
        protocol: null,
      };
  }
  return null;
}

function violates(scenario: Scenario, seed: number, name: string): boolean {
  const { violations } = runSeed(scenario, seed, { withoutMetrics: true, stopAtViolation: true }).result;
  return violations.some(({ property, expected }) => property === name && !expected);
}
