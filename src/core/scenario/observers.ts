// A preset models only voting members, so a node that stands for an observer would change the majority.
import type { Scenario } from './scenario.ts';
import type { Problems } from './text/problem.ts';
import { type MapTree, valueAt } from './text/tree.ts';

/** Refuses a scenario that counts the observers of its configuration in `nodes`. */
export function refuseObservers({ preset, presetInput, nodes }: Scenario, root: MapTree, problems: Problems): void {
  const { observers = [], voters = 0 } = presetInput ?? {};
  const written = valueAt(root, 'nodes');
  const count = nodes.filter(({ joins }) => !joins).length;
  if (written === null || count <= voters || count > voters + observers.length) return;
  const message = `preset ${preset} does not model observers (${observers.join(', ')}), so all ${count} nodes would vote`;
  problems.error(written.span, message, {
    suggestion: `Remove 'nodes' to get the ${voters} voters, and leave the observers out of the faults.`,
  });
}
