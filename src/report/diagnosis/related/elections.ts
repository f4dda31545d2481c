import type { RunViolation } from '../../../core/runner/scenario-result.ts';
import type { Anchors } from '../anchors.ts';
import type { Disturbance } from '../relevant-faults.ts';
import type { Step } from '../step.ts';

/** The election is kept before any fault, but after the steps that the violation refers to. */
const DECISIVE = 1;

/**
 * Returns the elections that explain a conflict. A new leader usually causes the conflict, but a causal chain does not
 * lead to its election if a timer lies between them.
 *
 * @param shown the steps of the causal chain
 */
export function decisiveElections(
  steps: readonly Step[],
  anchors: Anchors,
  shown: ReadonlySet<Step>,
  { kind, nodes }: RunViolation,
  leaderRole: string | null,
): readonly Disturbance[] {
  if (kind !== 'safety' || leaderRole === null || anchors.size < 2) return [];
  const indexes = [...anchors.keys()].map(({ index }) => index);
  const [first, last] = [Math.min(...indexes), Math.max(...indexes)];
  const electionsIn = ({ rows }: Step) =>
    rows.map(({ row }) => row).filter((row) => row.kind === 'role' && row.role === leaderRole);
  const show = (step: Step): Disturbance => ({ step, distance: DECISIVE, focus: electionsIn(step) });
  const elections = steps.filter((step) => step.index <= last && electionsIn(step).length > 0);
  const latest = elections.at(-1);
  if (latest === undefined || shown.has(latest)) return [];
  if (latest.index > first) return [show(latest)];
  // An earlier election matters if it deposed one of the nodes in conflict.
  const deposed = elections.findLast(({ node }) => node !== latest.node);
  const isInConflict = deposed?.node != null && nodes.includes(deposed.node);
  return isInConflict && !shown.has(deposed) ? [show(deposed), show(latest)] : [];
}
