// Describes the limits of the search's method: what it does not explore in the user's code, and what it assumes.

import { unorderedProperties } from '../passes/order-check.ts';
import { type Fallback, opaqueConstruct, type Progress } from '../passes/progress.ts';
import type { Setup } from '../passes/setup.ts';

export function gapsInCode(setup: Setup, progress: Progress, changedVariables: readonly string[]): readonly string[] {
  const { runner } = progress.main;
  const sampled = [...new Set([...progress.sampled, ...runner.outcomes.sampled])];
  const gaps: string[] = [];
  if (changedVariables.length > 0)
    gaps.push(`module variables (${changedVariables.join(', ')}): state outside of the nodes is not explored`);
  if (sampled.length > 0) gaps.push(`random() in ${sampled.join(', ')}: only some values were tried`);
  if (runner.readsClock && !hasBuiltInClocks(setup)) gaps.push('now() in nodes: only some clock values were tried');
  return gaps;
}

export function assumptionsOf(setup: Setup, progress: Progress): readonly string[] {
  const opaque = progress.isCrossChecked ? null : opaqueConstruct(setup, progress);
  const assumptions: string[] = [];
  if (progress.main.runner.readsClock && hasBuiltInClocks(setup))
    assumptions.push('nodes read their clocks only to test timeouts');
  if (setup.scenario.steps !== undefined && setup.plan.builtIn?.nodes === 'none')
    assumptions.push('the state after the steps does not depend on random()');
  if (opaque !== null)
    assumptions.push(`${opaque} holds no state that affects the run (replays of sampled paths found no such state)`);
  for (const property of unorderedProperties(progress))
    assumptions.push(`${property} does not depend on the order of a Map or a Set`);
  return assumptions;
}

export function fallbackInWords(fallback: Fallback): string {
  if (fallback.kind === 'missed-run') return 'the snapshot-based search missed this run';
  const { kind, message, opaque } = fallback;
  const cause = kind === 'divergence' ? message : `a snapshot failed (${message})`;
  return opaque === null ? cause : `${cause}; snapshots cannot save ${opaque}`;
}

/**
 * Nodes of the built-in protocols use their clocks only to test whether a timeout has expired, and the explorer's
 * stepped clocks exercise both outcomes of that test.
 */
function hasBuiltInClocks({ plan }: Setup): boolean {
  return (plan.builtIn?.nodes ?? 'none') !== 'none';
}
