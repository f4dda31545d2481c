import type { Registry } from '../../registry.ts';
import { type MapTree, type Tree, valueAt } from '../../text/tree.ts';

/** The nodes that membership changes add or remove. Any entry of `faults` or `nemesis` can target these nodes. */
export interface ChangedNodes {
  readonly joining: readonly string[];
  readonly leaving: readonly string[];
  /** The joining nodes that are added as learners. */
  readonly learners?: readonly string[];
}

export function changedNodes(faults: Tree | null, nemesis: Tree | null, registry: Registry): ChangedNodes {
  const entries = [...entriesOf(faults), ...entriesOf(nemesis)];
  const maps = entries.filter((entry): entry is MapTree => entry.kind === 'map');
  const verbs = registry.faults.filter(({ subject }) => subject === 'membership').map(({ verb }) => verb);
  const changes = maps.flatMap((map) => verbs.map((verb) => valueAt(map, verb)));
  const named = (change: 'add' | 'addLearner' | 'remove') =>
    changes.flatMap((each) => {
      const node = each?.kind === 'map' ? valueAt(each, change) : null;
      return node?.kind === 'scalar' && typeof node.value === 'string' ? [node.text] : [];
    });
  const learners = named('addLearner');
  return { joining: [...named('add'), ...learners], leaving: named('remove'), learners };
}

/** Returns the entries of a list. A nemesis may nest its list under `faults`. */
function entriesOf(section: Tree | null): readonly Tree[] {
  if (section?.kind === 'map') return entriesOf(valueAt(section, 'faults'));
  return section?.kind === 'list' ? section.items : [];
}
