// If a scenario distinguishes its nodes, its report says which of them led.
import { hasFailovers } from '../../metrics/leadership/leadership.ts';
import type { Term } from '../../metrics/timeline/timeline.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/** Returns how often each server took over as the leader, or null if the servers do not differ. */
export function leadersIn(scenario: Scenario, terms: readonly Term[]): Readonly<Record<string, number>> | null {
  const { protocol, regions = {}, nodeOptions = {}, nodes } = scenario;
  const nodesDiffer = Object.keys(regions).length > 0 || Object.keys(nodeOptions).length > 0;
  if (!nodesDiffer || !hasFailovers(protocol) || terms.length === 0) return null;
  const counts: Record<string, number> = {};
  for (const [index, { node }] of terms.entries()) {
    // As for `leader-changes`, a re-election does not count.
    if (node === terms[index - 1]?.node) continue;
    const { name } = nodes[node]!;
    counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}
