import { hasCommands } from '../../../core/workloads/workload.ts';
import { bestPart, findingOf, type Progress } from '../passes/progress.ts';
import type { Setup } from '../passes/setup.ts';
import type { Coverage } from '../result.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import { NEVER } from '../search/budgets.ts';
import { observationsOf } from '../search/observations.ts';
import { evidenceGaps } from './evidence.ts';
import { assumptionsOf, fallbackInWords, gapsInCode } from './method.ts';
import { gapsInScenario } from './unchecked.ts';

/**
 * Derives what an exploration has covered so far. It changes nothing, so it can be called whenever a pass yields.
 * @param changedVariables the user's module variables that have changed
 */
export function coverageOf(setup: Setup, progress: Progress, changedVariables: readonly string[]): Coverage {
  const { main, fallback, replayed } = progress;
  const { search, level } = main;
  const hasFinding = findingOf(progress) !== null;
  // A violation found within smaller budgets is valid for the whole plan, but the coverage of that search does not
  // apply to the whole plan.
  const isWhole = level.runs === null || hasFinding;
  const covered = isWhole ? search.covered : -1;
  const part = bestPart(progress);
  const evidence = evidenceGaps(setup, progress);
  return {
    states: search.states,
    isComplete: isWhole && search.isComplete && !hasFinding,
    covered,
    part: part !== null && (part.isComplete || part.covered > covered) ? part : null,
    idleTimers: idleTimersOf(main),
    unchecked: [...gapsInCode(setup, progress, changedVariables), ...gapsInScenario(setup, progress, evidence)],
    account: evidence.account,
    warnings: evidence.warnings,
    assumptions: assumptionsOf(setup, progress),
    fallback: fallback && fallbackInWords(fallback),
    replayed,
    isUnanswered: isWhole && hasCommands(setup.plan) && !hasResponse(main),
  };
}

function idleTimersOf({ system, budgets }: BoundedSearch): readonly string[] {
  const idle = new Set<string>();
  for (const { node, timers } of system.nodes.all) {
    if (system.simulation.clients.includes(node)) continue;
    for (const timer of timers) if (budgets.ofTimer(timer) === NEVER) idle.add(timer.name);
  }
  return [...idle].sort();
}

function hasResponse(search: BoundedSearch): boolean {
  return observationsOf(search).some(({ kind }) => kind === 'ok' || kind === 'fail');
}
