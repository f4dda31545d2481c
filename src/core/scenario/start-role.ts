import type { Scenario } from './scenario.ts';

/** Returns the role in which a node without a fixed role starts. A node leads only after it has said so. */
export function startRoleOf({ protocol: { heldRoles, leaderRole }, nodes, run }: Scenario): string {
  if (run.startRole !== undefined) return run.startRole;
  // A single node that knows no other role has nobody to compete with.
  const fallback = nodes.length === 1 ? heldRoles[0] : undefined;
  return heldRoles.find((role) => role !== leaderRole) ?? fallback ?? 'node';
}
