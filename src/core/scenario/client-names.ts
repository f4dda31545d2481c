import type { Scenario } from './scenario.ts';

/** The names of the nodes that are only clients. */
export function clientNames({ clients }: Scenario): readonly string[] {
  if (clients.workload === null || clients.from !== undefined) return [];
  return Array.from({ length: clients.count }, (_, index) => `c${index + 1}`);
}
