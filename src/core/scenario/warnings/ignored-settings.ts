// Names the fields that a file writes, but that its runs do not use.

import { workloads } from '../../workloads/registry.ts';
import { keySettingsOf } from '../../workloads/workload.ts';
import type { Scenario } from '../scenario.ts';
import { depthOf, type MapTree, type Span, treeAt } from '../text/tree.ts';

/** A scenario, and the merged file from which it was assembled. */
export interface Expanded {
  readonly scenario: Scenario;
  readonly tree: MapTree;
}

export interface Note {
  readonly at: Span;
  readonly message: string;
  readonly suggestion?: string;
}

/** Finds a key setting that the built-in workload does not use, unless another variant uses the same value. */
export function unusedKeys({ scenario: { clients }, tree }: Expanded, all: readonly Expanded[]): readonly Note[] {
  const workload = workloads.find((each) => each === clients.workload);
  // Maelstrom's clients have a warning of their own.
  if (workload === undefined || clients.maelstrom !== undefined) return [];
  const setting = keySettingsOf(workload).includes('count') ? 'skew' : 'count';
  const path = setting === 'skew' ? 'clients.keys.skew' : 'clients.keys';
  const at = treeAt(tree, path)?.span;
  const users = all.filter(({ scenario }) => keySettingsOf(scenario.clients.workload ?? workload).includes(setting));
  if (at === undefined || users.some((each) => treeAt(each.tree, path)?.span === at)) return [];
  // A file that chooses its own workload cannot remove the keys of its base, which other files may use.
  const choice = treeAt(tree, 'clients.workload') ?? treeAt(tree, 'protocol.use');
  if (choice !== null && depthOf(choice.span.source) < depthOf(at.source)) return [];
  return [{ at, message: `'${path}' has no effect on the workload '${workload.name}'` }];
}
