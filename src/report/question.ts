import type { Scenario } from '../core/scenario/scenario.ts';

/** A given state is a question if it cannot occur, or if the scenario does and expects nothing after it. */
export function asksQuestion({ given, steps, faults, nemesis, clients, expect }: Scenario): boolean {
  if (!given?.hasContents) return false;
  if (given.impossible !== null) return true;
  const hasEvents = steps!.length + faults.length > 0 || nemesis !== null || clients.count > (clients.stepClients ?? 0);
  return !hasEvents && expect.metrics.length + expect.violated.length === 0;
}
