import type { ProtocolDefinition } from '../../../protocol/definition.ts';
import type { ServerState, StateFields } from '../../../protocol/examples.ts';
import type { ServerPlan } from '../../cluster-plan.ts';
import type { Scenario } from '../../scenario.ts';
import type { Problems } from '../../text/problem.ts';
import { unknownName } from '../../text/section.ts';
import { type Tree, textOf } from '../../text/tree.ts';
import { readStates } from './states.ts';

/** Reads `explore.reach`, which is a mark or a state in the vocabulary of `given`. */
export function readGoal(
  tree: Tree,
  protocol: ProtocolDefinition,
  servers: readonly ServerPlan[],
  problems: Problems,
): string | readonly ServerState[] {
  const mark = textOf(tree);
  if (mark !== null) {
    const marks = [...Object.keys(protocol.marks), twoLeaders({ protocol }) ?? []].flat();
    if (!marks.includes(mark)) unknownName('mark', mark, tree.span, marks, problems);
    return mark;
  }
  const roles = [...new Set([...protocol.heldRoles, ...Object.keys(protocol.roles ?? {})])];
  const fields: StateFields = { ...protocol.examples?.goalFields, role: roles, down: 'flag' };
  return readStates(tree, 'reach', servers, () => fields, problems);
}

/**
 * Returns the name of the search goal for two simultaneous leaders, such as `two-leaders`, or null if the protocol has
 * no leader.
 */
export function twoLeaders({ protocol }: Pick<Scenario, 'protocol'>): string | null {
  return protocol.leaderRole == null ? null : `two-${protocol.leaderRole}s`;
}
