import { plural } from '../../core/base/text/quantities.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { hasFastSyncs } from './goals/outcome-plan.ts';
import type { ExplorationResult } from './result.ts';
import { AN_OUTCOME } from './search/search-goal.ts';

/** Lists the kinds of event that a search allowed, and those that it never tried. */
export function budgetsInWords(
  { plan, coverage, question, start = [] }: ExplorationResult,
  { protocol, nodes }: Scenario,
): { readonly allowed: readonly string[]; readonly never: readonly string[] } {
  const named = Object.entries(plan.timers).filter(([, count]) => count > 0);
  const others = Object.keys(protocol.timers).filter((name) => !Object.hasOwn(plan.timers, name));
  const where = plan.hasNoRivals ? ', on any one server, until it is ahead of all others' : ' across all nodes';
  const allowed = [
    ...(plan.crashes > 0 ? [plural(plan.crashes, 'crash', 'crashes') + (plan.tornWrites ? ', torn writes' : '')] : []),
    ...(plan.pauses > 0 ? [plural(plan.pauses, 'pause')] : []),
    'any message lost or late',
    ...(plan.changes ?? []).map(({ change, node }) => `${change} ${node}`),
    ...(plan.duplicates === Number.POSITIVE_INFINITY ? ['any message duplicated'] : []),
    ...(plan.duplicates > 0 && Number.isFinite(plan.duplicates) ? [plural(plan.duplicates, 'duplicated message')] : []),
    ...(plan.commands.length > 0 && plan.retries > 0 ? [plural(plan.retries, 'retry', 'retries')] : []),
    ...named.map(([name, count]) => `${name} ${count}×${where}`),
    ...(plan.otherTimers > 0 && others.length > 0
      ? [`${named.length > 0 ? 'other timers' : 'each timer'} ${plan.otherTimers}× across all nodes`]
      : []),
  ];
  const down = nodes.filter((_, id) => start[id]?.down).map(({ name }) => name);
  const never = [
    ...coverage.idleTimers.map((name) => `timer ${name}`),
    ...(plan.crashes === 0 ? ['crashes'] : []),
    ...(question.goal === AN_OUTCOME && hasFastSyncs(plan) ? ['slow syncs'] : []),
    ...(down.length === 0 ? [] : [`a restart of ${down.join(', ')}`]),
    ...(plan.pauses === 0 ? ['pauses'] : []),
    ...(plan.duplicates === 0 ? ['duplicated messages'] : []),
  ];
  return { allowed, never };
}
